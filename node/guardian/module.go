package guardian

import (
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/store"
)

// Module declares a node's notes on its backups.
func Module() module.Module {
	return module.Module{Name: "guardian", Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(notesName)),
		lifecycle.Cache(lifecycle.Book(store.WorkCounts), lifecycle.Book(laterStreams)).FromBackup(),
	}}
}
