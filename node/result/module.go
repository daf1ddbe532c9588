package result

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

const heardPrefix = "recalls/"

// Module declares the recalls of results.
func (rc *Recalls) Module() module.Module {
	topics := peer.Topics{keeperTopic: peer.Serving(rc.serveKeeper)}
	return module.Module{Name: "result", Jobs: rc.Jobs, Questions: topics, Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(heardPrefix)),
		{ // Every office fetches those of the others, and deposits its own.
			Place:   store.CorePlace("recalls"),
			Title:   directory.Text{VI: "Kết quả bị thu hồi", EN: "Recalled results"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.Joined("recalls", rc.pack, rc.take),
			Loss:    lifecycle.Deposited(restoreRecall),
		},
	}}
}

func restoreRecall(t *store.Tx, _ string, r store.Recall) error { return store.RecallsOf(t).Put(r) }

// pack reads the recalls for a successor. A recall follows its dossier or entry, unless a loss of data has taken that.
// So an office sends them if it has lost data, or has inherited them.
func (rc *Recalls) pack(t *store.Tx, row store.Row) ([]store.Recall, []dossier.Attachment, error) {
	loss, err := ledger.LastLoss(t)
	if err != nil || !row.Chain.IsZero() {
		return nil, nil, err
	}
	all, err := store.RecallsOf(t).List("")
	stays := func(r store.Recall) bool {
		if r.Office == string(rc.Code) {
			return loss == 0
		}
		return !rc.IsClosed(directory.OfficeCode(r.Office)) || !rc.concerns(r, rc.Code)
	}
	return slices.DeleteFunc(all, stays), nil, err
}

// take keeps a recall of an office that this one stands for.
func (rc *Recalls) take(t *store.Tx, _ digest.Digest, r store.Recall) error {
	if !isWellFormed(r) || r.Office == string(rc.Code) || !rc.concerns(r, rc.Code) {
		return nil
	}
	return store.RecallsOf(t).Issue(r)
}
