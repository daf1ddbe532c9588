package signinlog

import (
	"time"

	"motcua/crypto/job"
	"motcua/directory"
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
)

// Module declares the sign-in log.
func (l Log) Module() module.Module {
	return module.Module{Name: "signinlog", Jobs: l.jobs, Tables: []lifecycle.Table{{
		Place: lifecycle.Book(entries),
		Title: directory.Text{VI: "Nhật ký đăng nhập", EN: "Sign-in log"},
		Owner: lifecycle.Account(lifecycle.ByName),
		Persons: lifecycle.Public(directory.Text{
			VI: "thời điểm, trình duyệt, địa chỉ mạng",
			EN: "time, browser, network address",
		}, lifecycle.WithAccount),
		Kept:   lifecycle.Expiring(directory.Text{VI: "90 ngày", EN: "90 days"}),
		Merger: lifecycle.NotNeeded,
		Loss: lifecycle.Lost(directory.Text{
			VI: "Ghi khoảng thời gian bị thiếu vào biên bản sự cố.",
			EN: "Note the missing period in the incident report.",
		}),
	}}}
}

func (l Log) jobs() []job.Job {
	return []job.Job{{Name: "signinlog/sweep", Do: l.sweep, Delay: time.Hour, Every: 24 * time.Hour}}
}
