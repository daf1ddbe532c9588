package statistics

import (
	"cmp"
	"errors"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/attribution"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/indicator"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Course is how the time of a dossier, or of another office's request, was spent.
type Course struct {
	Row       store.Row
	Procedure directory.Procedure
	Item      indicator.Item // zero for what figures leave out
	Legs      []indicator.Leg
	Behind    time.Duration // the working time since it was due, until it was settled or now
	Late      bool
}

// CourseOf tells the time of a chain apart. The caller has checked who asks.
func (ct *Counter) CourseOf(chain digest.Digest) (out Course, err error) {
	err = ct.Store.View(func(t *store.Tx) error { out, err = ct.course(t, chain); return err })
	return out, env.AsNotFound("course", err)
}

func (ct *Counter) course(t *store.Tx, id digest.Digest) (out Course, err error) {
	days, err := ct.Days()
	if err != nil {
		return out, err
	}
	if out.Row, err = ct.rowAtDesk(t, id); err != nil && out.Row.Grave == nil {
		return out, err
	}
	chain, pl, err := ct.chainOf(t, out.Row)
	if err != nil {
		return out, err
	}
	entry, err := attribution.OfPart(t, out.Row.Chain)
	if err != nil {
		return out, err
	}

	now, asked := ct.Now().UnixMilli(), int64(0)
	until := now + 1 // the last leg is that of this very moment
	if i, err := indicator.Unpack(out.Row.Figure); err == nil {
		until = min(until, i.Settled)
		if i.Asked {
			asked = i.Begun
		}
		if whole, err := indicator.Unpack(entry.Figure); err == nil {
			i = whole
		}
		if out.Item, out.Late = i, i.Due < min(now, i.Settled); out.Late {
			out.Behind = days.Left(time.UnixMilli(i.Due), time.UnixMilli(min(now, i.Settled)))
		}
	}
	if out.Procedure = pl.Procedure; out.Row.Grave != nil {
		return out, nil
	}
	if out.Legs, err = indicator.Legs(chain, pl, days, asked, until); err != nil {
		return out, err
	}

	signedAfterItsEnd := out.Item.Begun != 0 && out.Row.Returned != 0 && out.Row.Returned < until
	if signedAfterItsEnd {
		var signing indicator.Leg
		signing, err = ct.signingLeg(t, &out, days, until)
		out.Legs = append(out.Legs, signing)
	}
	return out, err
}

// signingLeg is the time for which a certification has waited for its signers. Its chain has ended before that.
func (ct *Counter) signingLeg(t *store.Tx, x *Course, days *deadline.Calendar, until int64) (indicator.Leg, error) {
	books, err := ct.Ledger.Books.ProgressIn(t, x.Row.Chain)
	l := indicator.Leg{
		From: x.Row.Returned, To: until, Party: indicator.Here,
		By: strings.Join(books.Signers, ", "), Counts: true,
		Time: days.Left(time.UnixMilli(x.Row.Returned), time.UnixMilli(until)),
	}
	for _, step := range x.Procedure.Route {
		if step.Kind == directory.StepDecide {
			l.Step = step.ID
		}
	}
	return l, err
}

// chainOf reads the chain of a row. A request that nobody has taken in hand has none, nor has a destroyed dossier.
func (ct *Counter) chainOf(t *store.Tx, r store.Row) ([]dossier.Signed, dossier.Plan, error) {
	if r.Grave != nil {
		p, _ := ct.Catalogue.Procedure(r.Procedure, r.ProcVersion)
		return nil, dossier.Plan{Procedure: p}, nil
	}
	chain, root, err := ledger.ReadChain(t, cmp.Or(r.Parent, r.Chain))
	if err != nil {
		return nil, dossier.Plan{}, err
	}
	pl, err := ct.Routes.PlanOf(root)
	if err != nil || r.Kind != store.RowChild {
		return chain, pl, err
	}
	chain, child, err := ledger.ReadChain(t, r.Chain)
	if errors.Is(err, store.ErrNotFound) {
		return nil, pl, nil
	}
	return chain, pl.Asked(child), err
}

// Late returns the chains that were late in a period, own dossiers and others' requests alike: first those still in
// progress, the longest overdue first; then the settled ones, the latest first.
func (ct *Counter) Late(actor directory.Account, in Query) (out []digest.Digest, err error) {
	all, err := ct.late(actor, in)
	for _, x := range all {
		out = append(out, x.chain)
	}
	return out, err
}

func (ct *Counter) late(actor directory.Account, in Query) (out []counted, err error) {
	for _, in.Requests = range []bool{false, true} {
		r, err := ct.readingFor(actor, in)
		if err != nil {
			return nil, err
		}
		err = r.each(func(i indicator.Item, s indicator.Cells, of *work, chain digest.Digest) error {
			if s.Has(indicator.Late) || s.Has(indicator.Overdue) {
				row, _ := ct.rowAtDesk(r.tx, chain) // a damaged one is listed all the same
				out = append(out, counted{cmp.Or(row.Chain, chain), i, of})
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	sorting.SortStableFunc(out, func(a, b counted) int {
		return cmp.Or(cmp.Compare(b.item.Settled, a.item.Settled), cmp.Compare(a.item.Due, b.item.Due))
	})
	return out, nil
}

// Delay is a chain that was late, with where most of its time was lost.
type Delay struct {
	Chain digest.Digest
	Field directory.Field // of work
	Cause indicator.Leg   // see [indicator.Cause]; zero where none is known
	Lasts bool            // the chain is still there
}

// Delays returns the chains of [Counter.Late], in its order, each with its cause.
func (ct *Counter) Delays(actor directory.Account, in Query) ([]Delay, error) {
	in.Field, in.Procedure = "", "" // so that the line of each is its field
	all, err := ct.late(actor, in)
	out := make([]Delay, len(all))
	for i, x := range all {
		s := ct.spentBy(x)
		out[i] = Delay{Chain: x.chain, Field: x.of.line, Cause: s.cause, Lasts: s.lasts}
	}
	return out, err
}
