package archive

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the hand-overs to an archive. Their lists outlive the dossiers.
func Module() module.Module {
	return module.Module{Name: "archive", Tables: []lifecycle.Table{{
		Place: lifecycle.Book(handOvers),
		Parts: []store.Place{
			lifecycle.Book(listed), lifecycle.Book(offers), lifecycle.Book(packages),
			lifecycle.Book(marks), lifecycle.Book(records),
		},
		Title:   directory.Text{VI: "Nộp lưu hồ sơ", EN: "Hand-overs to the archive"},
		Owner:   lifecycle.Office,
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.Permanent,
		Merger:  lifecycle.ReadOnly,
		Loss: lifecycle.Lost(directory.Text{
			VI: "Đối chiếu với các gói mà cơ quan lưu trữ đã nhận.",
			EN: "Compare them with the packages that the archive has received.",
		}),
	}, {
		Place:   lifecycle.Book(inheritedMarks),
		Title:   directory.Text{VI: "Hồ sơ", EN: "Dossiers"},
		Owner:   lifecycle.Dossier(lifecycle.ByName),
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.WithOwner,
		Merger:  lifecycle.Joined("archived", packMark, takeMark),
		Loss:    lifecycle.Regained,
	}}}
}
