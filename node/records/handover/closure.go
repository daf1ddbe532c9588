package handover

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/replication"
)

// Closure is what the directory says of the end of this office, and how far its hand-over has come.
type Closure struct {
	Closed   directory.Date // its last day
	Decision string
	Past     bool           // that day is over
	To       []overview.Ref // who may take over
	Ordered  overview.Ref   // who does, once an admin has said so; zero before
	Keeper   overview.Ref   // who keeps the books; zero if nobody takes over
	Planned  bool           // a plan says who gets what, so no order is needed
	Counted  bool           // all that has ended is among the numbers below
	// Left is what is to be handed over still, Submissions those among it that nobody has accepted or refused,
	// UnderWay what was handed over and is not acknowledged, Taken what is.
	Left, Submissions, UnderWay, Taken int
	// Ended is what has ended here and the other office has not acknowledged, EndedTaken what it has.
	Ended, EndedTaken int
	// Hindrance is why some of it could not be handed over when that was last tried, "" if nothing was in the way. It
	// is for who looks after the machine.
	Hindrance string
}

// Closure tells how the end of this office stands; false where the directory knows of none.
func (g *Giver) Closure() (c Closure, closes bool, err error) {
	f, ok := g.Directory.Office(g.Code)
	if !ok || f.Valid.To == "" {
		return c, false, nil
	}
	c.Closed, c.Past, c.Decision = f.Valid.To, g.Today() > f.Valid.To, closedBy(f)
	if why := atom.Load(&g.hindered); why != nil {
		c.Hindrance = *why
	}
	day := max(g.Today(), c.Closed.AddDays(1))
	for _, code := range g.heirs(f) {
		c.To = append(c.To, g.Ref(string(code), day))
	}
	if keeper := custody.On(g.Env, g.Code, day).Keeper(); keeper != g.Code {
		c.Keeper = g.Ref(string(keeper), day)
	}
	err = g.Store.View(func(t *store.Tx) error {
		v, err := readOrder(t)
		c.Planned, c.Counted = g.planned() && len(c.To) > 0, v.Listed
		if c.UnderWay, c.Taken = v.Sent-v.Taken, v.Taken; v.To != "" {
			c.Ordered = g.Ref(string(v.To), g.Today())
		}
		ended, errEnded := countIn(t, ledger.BucketEnded)
		c.Ended, c.EndedTaken, err = ended+v.Ended-v.EndedTaken, v.EndedTaken, errors.Join(err, errEnded)
		for _, b := range handedOn() {
			n, errCount := countIn(t, b)
			if err, c.Left = errors.Join(err, errCount), c.Left+n; b == ledger.BucketNew {
				c.Submissions = n
			}
		}
		return err
	})
	return c, true, err
}

func countIn(t *store.Tx, b ledger.Bucket) (int, error) {
	return t.Rows().Count(store.List{Names: []string{string(b)}})
}

// closedBy is the decision by which an office closes.
func closedBy(f directory.Office) string {
	for _, a := range slices.Backward(f.Acts) {
		if a.Kind == directory.ActClose && a.Decision != "" {
			return a.Decision
		}
	}
	return "no decision in the directory"
}

// heirs are the offices that stand for one on the day after its last, or today.
func (g *Giver) heirs(f directory.Office) []directory.OfficeCode {
	return directory.Standing(f.Code, max(g.Today(), f.Valid.To.AddDays(1)), g.Directory.Office)
}

// mayHandOver is the closing in favour of an office, or why nothing can be handed over to it.
func (g *Giver) mayHandOver(to directory.OfficeCode) (dossier.Closing, error) {
	f, ok := g.Directory.Office(g.Code)
	if !ok || f.Valid.To == "" || g.Today() <= f.Valid.To || !slices.Contains(g.heirs(f), to) {
		return dossier.Closing{}, directory.Errorf("hand over", directory.Conflict,
			"edition %d of the directory does not say that office %s has closed and %s takes over from it: "+
				"look at it with motcua office show", g.Directory.Number(), g.Code, to)
	}

	c := dossier.Closing{Office: string(g.Code), To: string(to), Decision: closedBy(f), Closed: f.Valid.To}
	if p, err := g.Directory.Resolve(replication.Name(to)); err != nil || p.Keys == nil {
		return c, directory.Errorf("hand over", directory.NotFound,
			"office %s has no enrolled node in edition %d, so nothing can be encrypted to it; ask the province",
			to, g.Directory.Number())
	}
	return c, nil
}
