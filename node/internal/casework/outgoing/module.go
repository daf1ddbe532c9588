package outgoing

import (
	"motcua/directory"
	"motcua/node/internal/base/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/internal/records/retention"
	"motcua/node/store"
)

// Module declares the register of outgoing documents.
func (r *Register) Module() module.Module {
	entries, counts, losses := book.Places()
	title := directory.Text{VI: "Sổ văn bản đi", EN: "Register of outgoing documents"}
	settingsTitle := directory.Text{VI: "Thiết lập sổ văn bản đi", EN: "Settings of outgoing documents"}
	stays := lifecycle.Stays(directory.Text{VI: "Xuất sổ và bàn giao.", EN: "Export the register and hand it over."})
	lost := lifecycle.Lost(directory.Text{
		VI: "Đối chiếu sổ với các văn bản đã ban hành.",
		EN: "Compare the register with the documents that were issued.",
	})
	return module.Module{Name: "outgoing", Tables: []lifecycle.Table{
		{
			Place: entries,
			Title: title,
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Người nhận và trích yếu văn bản",
				EN: "The recipient and the subject of a document",
			}, r.documentSearch()),
			Kept:   lifecycle.Scheduled(retention.Outgoing, aged()),
			Merger: stays,
			Loss:   lost,
		},
		{
			Place:   counts,
			Parts:   []store.Place{lifecycle.Book(holders), lifecycle.Book(holds)},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.NotNeeded,
			Loss:    lost,
		},
		lifecycle.Setting(settingsTitle, lifecycle.Book(settings)),
		lifecycle.Cache(losses),
	}}
}
