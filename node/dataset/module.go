package dataset

import (
	"motcua/node/internal/module"
	"motcua/node/internal/records/reconcile"
	"motcua/node/internal/records/reconcile/finding"
)

// Module declares the check of the export, which keeps no table.
func (src Source) Module() module.Module {
	check := reconcile.Check{Name: "export", Title: finding.Text("differs.in.export"), Run: src.audit}
	return module.Module{Name: "dataset", Audits: []reconcile.Check{check}}
}
