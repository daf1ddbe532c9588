package drill

import (
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/store"
)

// Module declares the reports of drills.
func Module() module.Module {
	return module.Module{Name: "drill", Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(recordName)),
	}}
}
