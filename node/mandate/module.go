package mandate

import (
	"motcua/directory"
	"motcua/node/internal/base/module"
	"motcua/node/internal/records/lifecycle"
)

// Module declares the copies of the directory's mandates.
func Module() module.Module {
	return module.Module{Name: "mandate", Tables: []lifecycle.Table{
		{
			Place: lifecycle.Book(copies),
			Title: directory.Text{VI: "Ủy quyền", EN: "Mandates"},
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "họ tên, số định danh của hai bên, phạm vi ủy quyền",
				EN: "names and identity numbers of both parties, scope",
			}),
			Kept:   lifecycle.UntilReplaced,
			Merger: lifecycle.NotNeeded,
			Loss:   lifecycle.Rebuilt,
		},
	}}
}
