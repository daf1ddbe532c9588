package restorecheck

import (
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the reports of drills.
func Module() module.Module {
	return module.Module{Name: "drill", Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(recordName)),
	}}
}
