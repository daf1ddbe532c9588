package notify

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/retention"
)

// Module declares the notices to applicants.
func (nt *Notifier) Module() module.Module {
	return module.Module{Name: "notify", Jobs: nt.Jobs, Tables: []lifecycle.Table{
		{
			Place:   store.CorePlace("notices"),
			Title:   directory.Text{VI: "Thông báo cho người nộp", EN: "Notices to applicants"},
			Owner:   lifecycle.Dossier(nil),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.Scheduled(retention.Notices, store.WalkNotices),
			Merger: lifecycle.Stays(directory.Text{
				VI: "Chờ gửi hết thông báo rồi mới tắt máy.",
				EN: "Keep the node running until all are sent.",
			}),
			Loss: lifecycle.Rebuilt,
		},
		{
			Place: lifecycle.Book(ofAccounts),
			Title: directory.Text{VI: "Địa chỉ nhận thông báo", EN: "Addresses for notices"},
			Owner: lifecycle.Account(lifecycle.BySegment(0)),
			Persons: lifecycle.Public(directory.Text{
				VI: "dấu nhận biết số điện thoại, thư điện tử",
				EN: "hashes of phone numbers and e-mail addresses",
			}, lifecycle.WithAccount),
			Kept:   lifecycle.WithOwner,
			Merger: lifecycle.NotNeeded,
			Loss:   lifecycle.Rebuilt,
		},
	}}
}
