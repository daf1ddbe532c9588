package dataset

import (
	"motcua/node/base/i18n"
	"motcua/node/store/consistency"
	"motcua/node/store/module"
)

// Module declares the check of the export, which keeps no table.
func (src Source) Module() module.Module {
	check := consistency.Check{Name: "export", Title: i18n.Both("differs.in.export"), Run: src.audit}
	return module.Module{Name: "dataset", Audits: []consistency.Check{check}}
}
