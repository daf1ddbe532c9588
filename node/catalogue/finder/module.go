package finder

import (
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the count of words that were sought in vain.
func (m *Misses) Module() module.Module {
	return module.Module{Name: "finder", Jobs: m.Jobs, Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(soughtSetting)),
	}}
}
