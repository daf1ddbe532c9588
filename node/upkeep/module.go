package upkeep

import (
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/store"
)

// Module declares the progress of upkeep.
func Module() module.Module {
	return module.Module{Name: "upkeep", Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(progressName)),
	}}
}
