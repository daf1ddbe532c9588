package statistics

import (
	"cmp"
	"context"
	"math"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/attribution"
	"motcua/node/dossier/indicator"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// Definitions are the forms and the index for a period that ends on a day.
func (ct *Counter) Definitions(on directory.Date) indicator.Definitions {
	return env.AnnexOn[indicator.Definitions](ct.Env, indicator.Annex, on, indicator.Builtin())
}

// Quality is how well an office has served in a period.
type Quality struct {
	Numbers indicator.Numbers // that the index is scored by
	Paces   []Pace            // by procedure, the slowest against its legal time first
	Pace    Pace              // of all
	Whole   bool              // as in Table
}

// Pace is the working time that some dossiers took until their result, and that the law gave them.
type Pace struct {
	Procedure   string
	Name        directory.Text
	N           int
	Took, Legal float64 // minutes, of all together
}

func (p *Pace) add(took, legal time.Duration) {
	p.N, p.Took, p.Legal = p.N+1, p.Took+took.Minutes(), p.Legal+legal.Minutes()
}

// Shorter is by how many percent they were quicker than the law asks; negative where they were slower.
func (p Pace) Shorter() int { return int(math.Floor(100*(p.Legal-p.Took)/max(1, p.Legal) + 1e-9)) }

// Quality counts what an officer may look at.
func (ct *Counter) Quality(ctx context.Context, actor directory.Account, in Query) (out Quality, err error) {
	r, err := ct.readingFor(actor, in)
	if err != nil {
		return out, err
	}
	said, err := ct.Complaints.Count(in.From, in.To)
	if err != nil {
		return out, err
	}
	disliked, err := ct.disliked(r.period, said.Dossiers)
	if err != nil {
		return out, err
	}
	g := gather(r)
	g.disliked = disliked
	g.isSynced = ct.Nation.Synced(ctx)
	if err := r.each(g.add); err != nil {
		return out, err
	}
	out = Quality{Numbers: g.numbers(), Pace: g.all, Whole: !r.hidden}
	for _, p := range g.paces {
		out.Paces = append(out.Paces, *p)
	}
	sorting.SortFunc(out.Paces, func(a, b Pace) int {
		return cmp.Or(cmp.Compare(a.Shorter(), b.Shorter()), cmp.Compare(a.Procedure, b.Procedure))
	})
	out.Numbers[indicator.Feedback] = said.Settled + said.Overdue
	out.Numbers[indicator.FeedbackInTime], out.Numbers[indicator.FeedbackGood] = said.InTime, said.Good
	return out, ct.countCopies(in, out.Numbers)
}

func (ct *Counter) countCopies(in Query, n indicator.Numbers) error {
	if ct.Copies == nil {
		return nil
	}
	signed, certifies, err := ct.Copies.SignedECopies(in.From, in.To)
	if signed {
		n[indicator.ElectronicCopies] = 1
	} else if certifies {
		n[indicator.ElectronicCopies] = 0
	}
	return err
}

// disliked are the dossiers that were complained of, or rated badly in a period, even if the rating was replaced.
func (ct *Counter) disliked(p indicator.Period, complainedOf []string) (map[digest.Digest]bool, error) {
	out := map[digest.Digest]bool{}
	return out, ct.Store.View(func(t *store.Tx) error {
		all, err := t.Ratings(p.From, p.Until, math.MaxInt)
		for _, r := range all {
			out[r.Chain] = peer.Grade(max(r.Grade, r.Before)) == peer.Dissatisfied
		}
		for _, code := range complainedOf {
			row, errRow := t.Rows().ByCode(code)
			if errRow == nil {
				out[row.Chain] = true
			}
			err = cmp.Or(err, ledger.UnlessGone(errRow))
		}
		return err
	})
}

// gathered is a Quality in the making.
type gathered struct {
	reading    *reading
	disliked   map[digest.Digest]bool
	dislikes   int
	isSynced   func(digest.Digest, int64) bool // may be nil
	synced     int
	count      indicator.Count
	paidOnline map[string]bool // has the procedures in which something was to pay
	paces      map[string]*Pace
	all        Pace

	sentByOthers          int // to the National Portal, by the counter that received
	interlinked, byLetter int
}

func gather(r *reading) gathered {
	return gathered{reading: r, paces: map[string]*Pace{}, paidOnline: map[string]bool{}}
}

func (g *gathered) add(i indicator.Item, s indicator.Cells, of *work, chain digest.Digest) error {
	g.count.Add(s)
	if g.disliked[chain] {
		g.dislikes++
	}
	if i.Marks&indicator.Interlinked != 0 {
		g.interlinked++
	}
	if i.Marks&indicator.ByLetter != 0 {
		g.byLetter++
	}
	if s.Has(indicator.Begun) && g.isSynced != nil {
		if g.isSynced(chain, i.Begun) {
			g.synced++
		} else if e, _ := attribution.Of(g.reading.tx, chain); e.Office != "" {
			g.sentByOthers++
		}
	}
	if s.Has(indicator.WithFee) {
		g.paidOnline[i.Procedure] = g.paidOnline[i.Procedure] || s.Has(indicator.PaidOnline)
	}
	if !s.Has(indicator.Decided) {
		return nil
	}
	legal, err := i.Allowed(of.procedure.Limit, g.reading.days)
	if err != nil {
		return nil // this node does not know its procedure, and so not its legal time
	}
	if g.paces[i.Procedure] == nil {
		name := g.reading.counter.Routes.Cards().Name(of.procedure)
		g.paces[i.Procedure] = &Pace{Procedure: i.Procedure, Name: name}
	}
	g.paces[i.Procedure].add(i.Worked, legal)
	g.all.add(i.Worked, legal)
	return nil
}

func (g *gathered) numbers() indicator.Numbers {
	n := g.count.Numbers()
	n[indicator.Content] = max(0, g.count[indicator.Punctual]-g.dislikes)
	if g.isSynced != nil {
		n[indicator.ToSync], n[indicator.Synced] = g.count[indicator.Begun]-g.sentByOthers, g.synced
	}
	for _, online := range g.paidOnline {
		if n[indicator.FeeProcedures]++; online {
			n[indicator.OnlineProcedures]++
		}
	}
	return n
}
