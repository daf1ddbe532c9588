package backup

import (
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares a node's notes on its backups.
func Module() module.Module {
	return module.Module{Name: "guardian", Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(notesName)),
		lifecycle.Cache(lifecycle.Book(store.WorkCounts), lifecycle.Book(laterStreams)).FromBackup(),
	}}
}
