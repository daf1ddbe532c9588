package statistics

import (
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/indicator"
)

// Summary is the part of a [Quality] that asks no other system.
type Summary struct {
	Table // without lines and median
	Pace  Pace
	// Interlinked and ByLetter count the dossiers with those marks.
	Interlinked, ByLetter int
}

// Summary counts what an officer may look at.
func (ct *Counter) Summary(actor directory.Account, in Query) (Summary, error) {
	r, err := ct.readingFor(actor, in)
	if err != nil {
		return Summary{}, err
	}
	g := gather(r)
	err = r.each(g.add)
	table := Table{Total: g.count, AsOf: r.now, Whole: !r.hidden}
	return Summary{table, g.all, g.interlinked, g.byLetter}, err
}

// Week counts what was settled from a Monday to a Sunday, or to the end of the period.
type Week struct {
	Query
	Timely, Late int
}

// The bounds of how many weeks are counted. A period that has just begun is seen after the weeks before it.
const (
	leastWeeks = 13
	mostWeeks  = MaxDays / 7
)

// Weeks counts the weeks of a period up to today, from the first on in which something was settled.
func (ct *Counter) Weeks(actor directory.Account, in Query) ([]Week, error) {
	in.To = min(in.To, ct.Today())
	monday := in.To.AddDays(-(int(in.To.Time().Weekday()) + 6) % 7)
	var out []Week
	for len(out) < leastWeeks || len(out) < mostWeeks && out[len(out)-1].From > in.From {
		w := Week{Query: in}
		w.From, w.To = monday, min(in.To, monday.AddDays(6))
		out, monday = append(out, w), monday.AddDays(-7)
	}
	slices.Reverse(out)
	in.From = out[0].From
	r, err := ct.readingFor(actor, in)
	if err != nil {
		return nil, err
	}
	const week = int64(7 * 24 * time.Hour / time.Millisecond) // the zone has no summer time
	err = r.each(func(i indicator.Item, s indicator.Cells, _ *work, _ digest.Digest) error {
		if at := (i.Settled - r.period.From) / week; s.Has(indicator.Timely) {
			out[at].Timely++
		} else if s.Has(indicator.Late) {
			out[at].Late++
		}
		return nil
	})
	for len(out) > 0 && out[0].Timely+out[0].Late == 0 {
		out = out[1:]
	}
	return out, err
}
