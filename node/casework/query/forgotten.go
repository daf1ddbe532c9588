package query

import (
	"errors"

	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Forgotten is what an old copy of the data has done to a dossier that is here.
type Forgotten struct {
	ActsLost    bool // the directory knows of later acts than this node has
	CodeDoubled bool // another dossier has the same code
}

func (v *Dossier) readForgotten(t *store.Tx) error {
	own, noted, err := ledger.LostTrack(t, v.Alias)
	if err == nil && noted {
		var whole bool
		whole, err = ledger.HoldsAll(t, own)
		v.ActsLost = !whole
	}
	if err != nil || v.Accepted.IsZero() {
		return err
	}
	rows, err := t.Rows().AllByCode(v.Code, 2)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return err
	}
	other, noted, err := ledger.LostTrack(t, v.Code)
	v.CodeDoubled = len(rows) > 1 || noted && other.Submission() != v.Alias
	return err
}

// SlipCode is the code under which Slip finds this dossier and no other.
func (v Dossier) SlipCode() string {
	if v.CodeDoubled {
		return v.Alias
	}
	return v.Code
}
