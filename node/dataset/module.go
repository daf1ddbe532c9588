package dataset

import (
	"motcua/node/internal/base/bilingual"
	"motcua/node/internal/module"
	"motcua/node/internal/records/reconcile"
)

// Module declares the check of the export, which keeps no table.
func (src Source) Module() module.Module {
	check := reconcile.Check{Name: "export", Title: bilingual.Text("differs.in.export"), Run: src.audit}
	return module.Module{Name: "dataset", Audits: []reconcile.Check{check}}
}
