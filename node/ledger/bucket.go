package ledger

import (
	"time"

	"motcua/node/dossier"
	"motcua/node/store"
)

// Bucket is a list of the desk. Append only.
type Bucket string

// The lists of the desk.
const (
	BucketNew     Bucket = "new"     // submissions to accept or refuse
	BucketArrived Bucket = "arrived" // requests of other offices to take in hand
	BucketWork    Bucket = "work"    // in progress here
	BucketWait    Bucket = "wait"    // with another office
	BucketReturn  Bucket = "return"  // result to hand over
	BucketAsked   Bucket = "asked"   // with the applicant, who is to complete it
	// ended here, to be handed over since the office has closed; no list that the desk shows
	BucketEnded Bucket = "ended"
	BucketNone  Bucket = "" // in no list
)

// Buckets lists the desk's lists in the order of the day.
func Buckets() []Bucket {
	return []Bucket{BucketNew, BucketArrived, BucketWork, BucketAsked, BucketWait, BucketReturn}
}

// bucketOf is the list that a chain of this office stands in.
func (l *Ledger) bucketOf(s dossier.State, pl dossier.Plan) Bucket {
	switch {
	case s.Successor != "":
		return BucketNone
	case s.Ended() && l.HasClosed():
		return BucketEnded
	case s.Ended():
		return BucketNone
	case s.Paused():
		return BucketAsked
	case s.Status == dossier.StatusSubmitted:
		return BucketNew
	case pl.Waits(s):
		return BucketWait
	case pl.StatusIn(s) == dossier.StatusDone:
		return BucketReturn
	}
	return BucketWork
}

// HasDue tells whether the office can be late with what stands in a list: not while it waits for the applicant, nor
// before it has accepted.
func (b Bucket) HasDue() bool {
	return b != BucketNew && b != BucketAsked && b != BucketEnded && b != BucketNone
}

// Late tells whether the office is late with a row at a moment.
func Late(r *store.Row, at time.Time) bool {
	return r.Due > 0 && r.Due < at.Unix() && Bucket(r.Bucket).HasDue()
}

// InProgress returns the rows of all the desk's lists, as [store.Store.LiveRows] does.
func (l *Ledger) InProgress() ([]*store.Row, error) {
	var names []string
	for _, b := range Buckets() {
		names = append(names, string(b))
	}
	return l.Store.LiveRows(names...)
}
