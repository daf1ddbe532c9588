package store

import (
	"fmt"
	"math"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// Recall is an office's word that a result does not hold. It names no person and no dossier.
type Recall struct {
	Ref       string `cbor:"1,keyasint"` // see dossier.RefAfter
	Office    string `cbor:"2,keyasint"`
	At        int64  `cbor:"3,keyasint"` // Unix milliseconds
	Corrected bool   `cbor:"4,keyasint,omitempty"`
}

// Recalls are those of the chains in the store, and those that other offices have told. None is ever removed.
type Recalls struct{ tx *Tx }

// RecallsOf returns that table in a transaction.
func RecallsOf(t *Tx) Recalls { return Recalls{t} }

// Put adds a recall. Of two about one result the earlier time counts, and a correction.
func (rs Recalls) Put(r Recall) error {
	k := tRecall.named(r.Ref).text(r.Office)
	old, known, err := load[Recall](rs.tx, k)
	if known {
		r.At, r.Corrected = min(r.At, old.At), r.Corrected || old.Corrected
	}
	if err != nil || r == old {
		return rs.tx.fail(err)
	}
	return rs.tx.put(k, r)
}

// Issue adds a recall that this office makes, and deposits it.
func (rs Recalls) Issue(r Recall) error {
	if err := rs.Put(r); err != nil {
		return err
	}
	name := fmt.Sprintf("%s/%s/%d/%t", r.Ref, r.Office, r.At, r.Corrected) // none replaces another: Put joins them
	return CorePlace("recalls").Deposit(rs.tx.Inherited(""), name, r.At, r)
}

// withRecall calls add with the recall that an event makes, if it makes one.
func withRecall(e dossier.Event, add func(Recall) error) error {
	if !e.Kind.Amends() && (!e.Kind.Undoes() || dossier.FactsOf(e).Amends == "") {
		return nil
	}
	r := Recall{dossier.FactsOf(e).Amends, e.Office, e.At, e.Kind == action.Corrected}
	if err := add(r); err != nil || e.KeptFor == "" {
		return err
	}
	r.Office = e.KeptFor // which is asked about its results again if its closing is undone
	return add(r)
}

// List returns the recalls of a reference, and all for "".
func (rs Recalls) List(ref string) ([]Recall, error) {
	if ref == "" {
		return collect[Recall](rs.tx, tRecall.key(), nil, math.MaxInt)
	}
	return collect[Recall](rs.tx, tRecall.named(ref), nil, math.MaxInt)
}
