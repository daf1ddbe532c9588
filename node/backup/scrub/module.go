package scrub

import (
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the progress of upkeep.
func Module() module.Module {
	return module.Module{Name: "upkeep", Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(progressName)),
	}}
}
