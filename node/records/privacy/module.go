package privacy

import (
	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/retention"
)

// Module declares the requests for a person's own data.
func (s *Service) Module() module.Module {
	return module.Module{Name: "personal", Questions: s.Topics(), Tables: []lifecycle.Table{{
		Place: lifecycle.Book(Visits),
		Title: directory.Text{
			VI: "Yêu cầu về dữ liệu cá nhân tại quầy",
			EN: "Requests for personal data at the desk",
		},
		Owner: lifecycle.Office,
		Persons: lifecycle.Public(directory.Text{
			VI: "Họ tên và số định danh",
			EN: "Name and identity number",
		}, visitSearch()),
		Kept:   lifecycle.Scheduled(retention.Looks, agedVisits()),
		Merger: lifecycle.ReadOnly,
		Loss:   lifecycle.LostLog,
	}}}
}
