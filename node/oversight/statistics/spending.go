package statistics

import (
	"bytes"
	"cmp"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier/indicator"
)

// counted is a chain that a period counts.
type counted struct {
	chain digest.Digest
	item  indicator.Item
	of    *work
}

// spent is what charts need to know of a [Course].
type spent struct {
	indicator.Spending
	cause indicator.Leg
	lasts bool

	item indicator.Item // of which it was worked out
	at   time.Time
}

// spentCache spares the replay of chains. An entry holds while the item of its chain is the same; that of a chain in
// progress holds for openFor at most. Another edition may have another calendar, and empties the cache.
type spentCache struct {
	mu      sync.Mutex
	edition uint64
	byChain map[digest.Digest]spent
}

const (
	maxSpent = 10_000 // entries, of about 400 bytes
	openFor  = 5 * time.Minute
)

func (c *spentCache) get(edition uint64, x counted, now time.Time) (spent, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byChain == nil || c.edition != edition {
		c.edition, c.byChain = edition, map[digest.Digest]spent{}
	}
	s, known := c.byChain[x.chain]
	return s, known && s.item == x.item && (x.item.Settled != indicator.Never || now.Sub(s.at).Abs() < openFor)
}

func (c *spentCache) put(chain digest.Digest, s spent) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for other := range c.byChain {
		if len(c.byChain) < maxSpent {
			break
		}
		delete(c.byChain, other)
	}
	c.byChain[chain] = s
}

// spentBy is zero for a chain that cannot be read: one damaged dossier must not take the page away.
func (ct *Counter) spentBy(x counted) spent {
	now := ct.Now()
	if s, known := ct.spent.get(ct.Directory.Number(), x, now); known {
		return s
	}
	course, err := ct.CourseOf(x.chain)
	if err != nil {
		ct.Log.Error("the time of a dossier is not known", "chain", x.chain.Short(), "err", err)
		return spent{}
	}
	if course.Row.Grave != nil {
		return spent{}
	}
	s := spent{Spending: indicator.Spend(course.Legs, course.Procedure), item: x.item, at: now}
	s.Late, s.Behind = course.Late, course.Behind
	s.cause, _ = indicator.Cause(course.Legs)
	s.lasts = x.item.Settled == indicator.Never && s.cause.To > now.UnixMilli()
	ct.spent.put(x.chain, s)
	return s
}

// MaxSample is how many dossiers of a period are replayed to see where their time went.
const MaxSample = 500

// Spendings tell where the time went, of the dossiers that were decided in a period and not finished at the counter.
type Spendings struct {
	Of     int             // how many there are
	Chains []digest.Digest // that were replayed: all, or MaxSample of them
	Each   []indicator.Spending
	scale  float64 // the working time of all, by that of those replayed
}

// Spendings replays the dossiers of a period. Where there are too many, it takes those with the lowest digests: a
// digest knows nothing of procedure or time, and the sample stays nearly the same from one look to the next.
func (ct *Counter) Spendings(actor directory.Account, in Query) (out Spendings, err error) {
	r, err := ct.readingFor(actor, in)
	if err != nil {
		return out, err
	}
	var all []counted
	var whole, sample float64
	err = r.each(func(i indicator.Item, s indicator.Cells, of *work, chain digest.Digest) error {
		if s.Has(indicator.Decided) && i.Marks&indicator.Served == 0 {
			all, whole = append(all, counted{chain, i, of}), whole+i.Worked.Minutes()
		}
		return nil
	})
	sorting.SortFunc(all, func(a, b counted) int { return bytes.Compare(a.chain[:], b.chain[:]) })
	for _, x := range all[:min(len(all), MaxSample)] {
		if s := ct.spentBy(x); !s.at.IsZero() {
			out.Chains, out.Each = append(out.Chains, x.chain), append(out.Each, s.Spending)
			sample += x.item.Worked.Minutes()
		}
	}
	out.Of, out.scale = len(all), whole/max(1, sample)
	return out, err
}

// At returns how many of the dossiers were at a stage, and for how long in all.
func (s Spendings) At(stage indicator.Stage) (n int, sum time.Duration) {
	for _, x := range s.Each {
		if x.Times[stage] > 0 {
			n, sum = n+1, sum+x.Times[stage]
		}
	}
	return n, sum
}

// Gain is what a quicker stage would have brought: see [indicator.Quicker].
type Gain struct {
	Stage  indicator.Stage
	Pace   Pace // of the period, had the stage been quicker
	InTime int  // late dossiers that would have been in time, of those replayed
}

// Gains returns those of the office's own stages that would raise the pace of the period or save a dossier, the
// greatest first.
func (s Spendings) Gains(pace Pace) (out []Gain) {
	for stage := range indicator.Stages {
		if !stage.Own() {
			continue
		}
		saved, inTime := indicator.Quicker(s.Each, stage)
		g := Gain{stage, pace, inTime}
		if g.Pace.Took = max(0, pace.Took-saved.Minutes()*s.scale); g.Pace.Shorter() > pace.Shorter() || inTime > 0 {
			out = append(out, g)
		}
	}
	sorting.SortStableFunc(out, func(a, b Gain) int { return cmp.Compare(a.Pace.Took, b.Pace.Took) })
	return out
}
