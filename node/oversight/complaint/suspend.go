package complaint

import (
	"time"

	"motcua/directory"
)

// A complaint that was taken up can be suspended. Its time limit counts on from the day on which it is resumed:
// Decree 124/2020, article 28b, added by Decree 155/2026.

// Suspended tells whether the time limit stands still.
func (c Case) Suspended() bool { return c.Open() && c.Last(Suspend, Resume).Act == Suspend }

// answerLimit is the limit for the answer after some entries, and from when it counts. Suspended days lengthen it.
func answerLimit(entries []Entry, limits Limits) (from Entry, limit directory.Limit) {
	var suspended time.Duration
	var since time.Time
	for _, e := range entries {
		switch e.Act {
		case TakeUp:
			from = e
			limit = limits.Answer
			suspended = 0
		case Extend:
			limit = limits.Extended
		case Suspend:
			since = dayOf(e).Time()
		case Resume:
			suspended += max(0, dayOf(e).Time().Sub(since))
		}
	}
	if limit.Unit == directory.Day {
		limit.Amount += uint16(suspended / (24 * time.Hour))
	} else {
		from.At += suspended.Milliseconds()
	}
	return from, limit
}
