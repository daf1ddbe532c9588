package ledger

import (
	"maps"
	"slices"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
)

// Recalled is what the table of recalls says of some results, by reference. It may know more than their chains: the
// event was lost with a disk, or is on its way. Actions go by the chain alone, so a lost one can be repeated.
type Recalled map[string]dossier.Amendment

// RecalledIn reads the recalls of the results in a dossier's chains. Only offices that may hold them count,
// and a former successor only if it has written in that chain.
func RecalledIn(t *store.Tx, here *env.Env, code string, chains ...[]dossier.Signed) (Recalled, error) {
	out := Recalled{}
	events := slices.Concat(chains...)
	for _, e := range events {
		if k := e.Event.Kind; k != action.Decided && k != action.Corrected && k != action.Answered {
			continue
		}
		all, err := store.RecallsOf(t).List(dossier.ResultRef(e.Event.Prev, e.Event.AfterLoss))
		if UnlessDamaged(err) != nil {
			return nil, err
		}
		for _, r := range all {
			wrote := func(x dossier.Signed) bool { return x.Event.Chain == e.Event.Chain && x.Event.Office == r.Office }
			unproven := here.Routes.IsFormerSuccessor(r.Office, e.Event.Office) && !slices.ContainsFunc(events, wrote)
			if here.Routes.MayHold(r.Office, e.Event.Office, code) && !unproven {
				out[r.Ref] = dossier.Amendment{At: r.At, Corrected: r.Corrected || out[r.Ref].Corrected}
			}
		}
	}
	return out, nil
}

// Mark returns the results with the amendments that their chains lack.
func (rc Recalled) Mark(issues []dossier.Issue) []dossier.Issue {
	issues = slices.Clone(issues)
	for i, is := range issues {
		if is.Amended.IsZero() {
			issues[i].Amended = rc[is.Ref]
		}
	}
	return issues
}

// readBelowRoot adds the children, the recalls and the books to a tree that has its root chain.
func (l *Ledger) readBelowRoot(t *store.Tx, d *Tree, brought ...[]dossier.Signed) (err error) {
	d.blobs = l.Blobs
	d.here = string(l.Code)
	if d.books, err = l.progressIn(t, &d.Root); UnlessDamaged(err) != nil {
		return err
	}
	if d.Kids, err = Children(t, d.Root, brought...); err != nil {
		return err
	}
	chains := append(slices.Collect(maps.Values(d.Kids)), d.Chain)
	d.Recalled, err = RecalledIn(t, l.Env, d.Root.Code, chains...)
	return err
}

// afterLoss returns the [dossier.Event.AfterLoss] that gives the next result of a chain a reference which is not
// recalled. While the recalls are not back, any chain from before the loss may have had one.
func (l *Ledger) afterLoss(t *store.Tx, s *dossier.State) (at int64, _ error) {
	loss, err := LastLoss(t)
	if UnlessDamaged(err) != nil {
		return 0, err
	}
	if l.Deposits != nil && s.Dated()/1000 <= loss/1000 { // a loss is noted in whole seconds
		if awaited, err := l.Deposits.Awaited(t); awaited || err != nil {
			at = loss
		}
	}

	for {
		recalls, err := store.RecallsOf(t).List(dossier.ResultRef(s.Head, at))
		if len(recalls) == 0 {
			return at, UnlessDamaged(err)
		}
		at = max(at+1, recalls[0].At)
	}
}
