package settingscopy

import (
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the copy, which [Keep] makes again from the files.
func Module() module.Module {
	return module.Module{Name: "settingscopy", Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(indexName), store.SettingPlace(indexName+"/")),
	}}
}
