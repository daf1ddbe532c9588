package exposure

import (
	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the log of inquiries.
func Module() module.Module {
	return module.Module{Name: "exposure", Tables: []lifecycle.Table{{
		Place: lifecycle.Book(runs),
		Title: directory.Text{
			VI: "Nhật ký rà soát lộ dữ liệu",
			EN: "Log of inquiries into data breaches",
		},
		Owner: lifecycle.Office,
		Persons: lifecycle.Public(directory.Text{
			VI: "Tài khoản được rà soát",
			EN: "The account that was examined",
		}, lifecycle.Unsearchable(directory.Text{
			VI: "Chỉ ghi tài khoản được rà soát, không ghi những người được tìm thấy.",
			EN: "It has only the account that was examined, not the persons who were found.",
		})),
		Kept:   lifecycle.Permanent,
		Merger: lifecycle.ReadOnly,
		Loss:   lifecycle.LostLog,
	}}}
}
