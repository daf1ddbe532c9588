package replacement

import (
	"motcua/directory"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// All are by chain.
const (
	marks       store.Book[ledger.Mark] = "replacement/marks"
	tasks       store.Book[task]        = "replacement/tasks"
	settlements store.Book[settled]     = "replacement/settled"
)

// Module declares the tables and the warnings.
func (sv Service) Module() module.Module {
	title := directory.Text{VI: "Đối chiếu và thay thế kết quả", EN: "Comparison and replacement of results"}
	return module.Module{Name: "replacement", Warnings: []warning.Check{sv.check}, Tables: []lifecycle.Table{
		{
			Place:   lifecycle.Book(tasks),
			Parts:   []store.Place{lifecycle.Book(marks)},
			Title:   title,
			Owner:   lifecycle.Dossier(lifecycle.ByName),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.NotNeeded, // the successor marks the chains that it takes
			Loss:    lifecycle.Rebuilt,
		},
		{
			Place:   lifecycle.Book(settlements),
			Title:   title,
			Owner:   lifecycle.Dossier(lifecycle.ByName),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.ReadOnly,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Ghi nhận lại các kết quả vẫn đúng và các bản thay thế đã trả.",
				EN: "Record again which results stand, and which replacements were handed over.",
			}),
		},
	}}
}
