package ledger

import (
	"time"

	"motcua/node/dossier/status"
	"motcua/node/store"
)

// Bucket is a list of the desk. Append only.
//
// Every page counts by these definitions:
//
//   - open (chưa kết thúc): in any bucket, from the submission to the return of the result;
//   - in progress (đang giải quyết): see [Bucket.InProgress], and any row whose [ClockRuns];
//   - overdue (quá hạn): see [Late];
//   - to do (cần xử lý): see [Bucket.AsksForWork], and any row whose summary gives the turn to desk or signatory.
//
// The statistics of package indicator mean the same by "in progress". They count requests of other offices apart, and
// judge lateness by the date that was promised before any apology.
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
	// the chain has ended, and a certification or result is still to be signed; only among all that is open
	BucketUnsigned Bucket = "unsigned"
)

// Buckets lists the desk's lists in the order of the day.
func Buckets() []Bucket {
	return []Bucket{BucketNew, BucketArrived, BucketWork, BucketAsked, BucketWait, BucketReturn}
}

// bucketOf is the list in which a chain stands that this office holds.
func (l *Ledger) bucketOf(s status.Summary) Bucket {
	switch {
	case s.Phase.Ended() && l.HasClosed():
		return BucketEnded
	case s.Phase.Ended():
		return BucketNone
	case s.Phase.Asked():
		return BucketAsked
	case s.Phase.Filed():
		return BucketNew
	case s.Phase == status.Waiting:
		return BucketWait
	case s.Phase.StepsDone():
		return BucketReturn
	}
	return BucketWork
}

// InProgress tells whether the office has accepted what stands in a list, or was asked for it, and has no result yet.
func (b Bucket) InProgress() bool { return b.HasDue() || b == BucketAsked }

// AsksForWork tells whether the office can do the next act now. A result waits until its applicant comes.
func (b Bucket) AsksForWork() bool { return b == BucketNew || b == BucketArrived || b == BucketWork }

// HasDue tells whether the office can be late with what stands in a list: not before it has accepted, nor while it
// waits for the applicant to complete the dossier or to fetch the result.
func (b Bucket) HasDue() bool { return b == BucketArrived || b == BucketWork || b == BucketWait }

// ClockRuns tells whether the office can be late with a row. A result that nobody has signed stands among those to
// hand over, and its time still runs.
func ClockRuns(r *store.Row) bool {
	b := Bucket(r.Bucket)
	if b != BucketReturn {
		return b.HasDue() || b == BucketUnsigned
	}
	summary := RowSummary(r)
	return summary.Phase.StepsDone() && summary.Clock != status.Over
}

// Late tells whether a row is overdue at a moment: its clock runs, and the date that was last promised has passed.
func Late(r *store.Row, at time.Time) bool {
	return r.Due > 0 && r.Due < at.Unix() && ClockRuns(r)
}

// InProgress returns the open rows, those of the desk's lists and the unsigned, as [store.Store.LiveRows] does.
func (l *Ledger) InProgress() ([]*store.Row, error) {
	names := []string{string(BucketUnsigned)}
	for _, b := range Buckets() {
		names = append(names, string(b))
	}
	return l.Store.LiveRows(names...)
}
