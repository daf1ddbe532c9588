package figures

import "motcua/node/internal/module"

// Module declares the counting of statistics.
func (ct *Counter) Module() module.Module {
	return module.Module{Name: "figures", Jobs: ct.Jobs, Audits: ct.audits()}
}
