package finder

import (
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/store"
)

// Module declares the count of words that were sought in vain.
func (m *Misses) Module() module.Module {
	return module.Module{Name: "finder", Jobs: m.Jobs, Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(soughtSetting)),
	}}
}
