package result

import (
	"motcua/directory"
	"motcua/node/internal/base/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/store"
)

const heardPrefix = "recalls/"

// Module declares the recalls of results.
func (rc *Recalls) Module() module.Module {
	return module.Module{Name: "result", Jobs: rc.Jobs, Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(heardPrefix)),
		{ // Every office fetches those of the others, and deposits its own.
			Place:   store.CorePlace("recalls"),
			Title:   directory.Text{VI: "Kết quả bị thu hồi", EN: "Recalled results"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.Follows,
			Loss:    lifecycle.Deposited(restoreRecall),
		},
	}}
}

func restoreRecall(t *store.Tx, _ string, r store.Recall) error { return store.RecallsOf(t).Put(r) }
