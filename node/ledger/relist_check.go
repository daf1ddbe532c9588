package ledger

import (
	"reflect"
	"slices"

	"motcua/directory"
	"motcua/node/internal/casework/status"
	"motcua/node/store"
)

// Mislisted names the first field in which a stored row, its figure or its track differs from what [Ledger.Relist]
// makes of the chain, "" for none. It passes over a chain that another office keeps: its copy may grow unlisted.
func (l *Ledger) Mislisted(t *store.Tx, stored store.Row) (field string, _ error) {
	want, err := l.listingOf(t, stored, following)
	if err != nil || keeperIn(&want.Row) != string(l.Code) {
		return "", UnlessDamaged(err) // the chain has its own check
	}

	// A later edition may give the step at hand to another office, or to this one.
	byEdition := stored.Bucket != want.Bucket && isWorkOrWait(&stored) && isWorkOrWait(&want.Row)
	if field := differingField(lasting(stored, byEdition), lasting(want.Row, byEdition)); field != "" {
		return field, nil
	}
	if want.track == nil {
		return "", nil
	}

	told, err := storedTrack(t, want.track.Code)
	if err != nil || told.AsOf > want.track.AsOf { // a track is never set back
		return "", UnlessDamaged(err)
	}
	anyState := byEdition || want.lacksBooks // books that have left were right when they were here
	if field := differingField(lastingTrack(told, anyState), lastingTrack(*want.track, anyState)); field != "" {
		return "track's " + field, nil
	}
	return "", nil
}

func isWorkOrWait(r *store.Row) bool {
	return r.Bucket == string(BucketWork) || r.Bucket == string(BucketWait)
}

// lastingRow is a row without what an earlier release or an earlier edition has rightly written otherwise.
type lastingRow struct {
	store.Row
	Phase   status.Phase
	Subject string
	Waits   bool // for a signature, by its terms
}

func lasting(r store.Row, byEdition bool) lastingRow {
	out := lastingRow{Row: r, Subject: SubjectOf(r), Waits: slices.Contains(r.Terms, unsignedTerm)}
	if !hasEnded(&r) && !byEdition {
		out.Phase = RowSummary(&r).Phase
	}

	out.Terms = nil // each release has added terms and extras
	out.Extra = nil
	out.Respelt = false
	out.Handling = store.Handling{}
	out.Elsewhere = false // the edition decides

	if byEdition {
		out.Status = ""
		out.Bucket = ""
	}
	if hasEnded(&r) { // a successor of an earlier release has listed it without its plan
		out.Entered = false
		out.Holder = keeperIn(&r)
	}
	if r.Kind == store.RowChild { // the copy of the root may grow unlisted
		out.Root = ""
		out.Account = ""
	}
	return out
}

func lastingTrack(tr directory.Track, anyState bool) directory.Track {
	tr.Checks = nil // later releases have more
	if anyState {
		tr.State = ""
	}
	return tr
}

// differingField compares two structs of one type.
func differingField(a, b any) string {
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	for _, f := range reflect.VisibleFields(x.Type()) {
		if !f.Anonymous && !reflect.DeepEqual(x.FieldByIndex(f.Index).Interface(), y.FieldByIndex(f.Index).Interface()) {
			return f.Name
		}
	}
	return ""
}
