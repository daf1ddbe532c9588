package outgoing

import (
	"motcua/directory"
	"motcua/node/dossier/warning"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/retention"
)

// Module declares the register of outgoing documents.
func (r *Register) Module() module.Module {
	entries, counts, losses := book.Places()
	title := directory.Text{VI: "Sổ văn bản đi", EN: "Register of outgoing documents"}
	settingsTitle := directory.Text{VI: "Thiết lập sổ văn bản đi", EN: "Settings of outgoing documents"}
	lost := lifecycle.Lost(directory.Text{
		VI: "Đối chiếu sổ với các văn bản đã ban hành.",
		EN: "Compare the register with the documents that were issued.",
	})
	warnings := []warning.Check{r.checkJump}
	return module.Module{Name: "outgoing", Warnings: warnings, Audits: r.audits(), Tables: []lifecycle.Table{
		{
			Place: entries,
			Title: title,
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Người nhận và trích yếu văn bản",
				EN: "The recipient and the subject of a document",
			}, r.documentSearch()),
			Kept:   lifecycle.Scheduled(retention.Outgoing, aged()),
			Merger: lifecycle.ReadOnly,
			Rejoin: book.Rejoin,
			Loss:   lost,
		},
		{
			Place:   counts,
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.ReadOnly,
			Rejoin:  book.Rejoin,
			Loss:    lost,
		},
		{
			Place:   lifecycle.Book(holders),
			Indexes: []lifecycle.Index{lifecycle.IndexOf(holders, indexHolder, lifecycle.Book(holds))},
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
