package ledger

import (
	"reflect"

	"motcua/node/store"
)

// Mislisted tells whether a stored row or its track differs in any byte from what [Ledger.Relist] makes of the chain.
// It passes over a chain that another office keeps, for its copy may grow unlisted.
func (l *Ledger) Mislisted(t *store.Tx, stored store.Row) (bool, error) {
	if l.HasClosed() && hasEnded(&stored) { // it is about to leave, and the closing has ended its bill without an event
		return false, nil
	}

	want, err := l.listingOf(t, stored, following)
	if err != nil || want.carried || keeperIn(&want.Row) != string(l.Code) || isRerouted(&stored, &want.Row) {
		return false, UnlessDamaged(err) // the chain has its own check
	}

	want.Handling = stored.Handling
	want.Respelt = stored.Respelt
	if want.Kind == store.RowChild { // these follow from the copy of the root
		want.Root = stored.Root
		want.Account = stored.Account
	}
	if differs := !reflect.DeepEqual(want.Row, stored); differs || want.track == nil {
		return differs, nil
	}

	told, err := storedTrack(t, want.track.Code)
	if want.lacksBooks { // books that have left were right when they were here
		want.track.State = told.State
	}
	isAhead := told.AsOf > want.track.AsOf // a track is never set back
	return err == nil && !isAhead && !reflect.DeepEqual(&told, want.track), UnlessDamaged(err)
}

// isRerouted tells whether a later edition has given the step at hand to another office, or to this one. The row
// follows at the dossier's next action.
func isRerouted(was, is *store.Row) bool {
	moved := was.Bucket != is.Bucket || was.Elsewhere != is.Elsewhere
	return moved && isWorkOrWait(was) && isWorkOrWait(is)
}

func isWorkOrWait(r *store.Row) bool {
	return r.Bucket == string(BucketWork) || r.Bucket == string(BucketWait)
}
