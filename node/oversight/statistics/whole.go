package statistics

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/indicator"
)

// These count for the figures that an office publishes: all its dossiers, whoever asks.

// Each calls fn with every dossier that counts in some days, as they stand at a moment.
func (ct *Counter) Each(
	from, to directory.Date, at time.Time, fn func(digest.Digest, indicator.Item, indicator.Cells),
) error {
	r := ct.wholeReading(from, to, at)
	r.byChains = true
	return r.each(func(i indicator.Item, s indicator.Cells, _ *work, chain digest.Digest) error {
		fn(chain, i, s)
		return nil
	})
}

// EachReported is [Counter.Each] as of now, without the dossiers that reports count in the row of another system.
func (ct *Counter) EachReported(
	from, to directory.Date, fn func(digest.Digest, indicator.Item, indicator.Cells),
) error {
	r := ct.wholeReading(from, to, ct.Now())
	return r.each(func(i indicator.Item, s indicator.Cells, _ *work, chain digest.Digest) error {
		fn(chain, i, s)
		return nil
	})
}

// EachRequest is [Counter.Each] for the work that other offices have asked for.
func (ct *Counter) EachRequest(from, to directory.Date, at time.Time, fn func(digest.Digest, indicator.Item)) error {
	r := ct.wholeReading(from, to, at)
	r.in.Requests = true
	return r.each(func(i indicator.Item, _ indicator.Cells, _ *work, chain digest.Digest) error {
		fn(chain, i)
		return nil
	})
}

// Pace is that of [Quality] for the whole office.
func (ct *Counter) Pace(from, to directory.Date, at time.Time) (_ Pace, err error) {
	g := gather(ct.wholeReading(from, to, at))
	if g.reading.days, err = ct.Days(); err == nil {
		err = g.reading.each(g.add)
	}
	return g.all, err
}

func (ct *Counter) wholeReading(from, to directory.Date, at time.Time) *reading {
	r := ct.reading(Query{From: from, To: to})
	r.all, r.now, r.period = true, at, indicator.Days(from, to, at)
	return r
}
