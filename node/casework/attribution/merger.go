package attribution

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/incharge"
	"motcua/node/dossier/indicator"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// followMergers renews the entries of open dossiers whose office in charge has closed.
func (s *Service) followMergers(ctx context.Context) error {
	rows, err := s.Ledger.InProgress()
	if err != nil {
		return err
	}

	for _, row := range rows {
		e, err := lifecycle.View(s.Store, func(t *store.Tx) (Entry, error) { return Of(t, row.Chain) })
		orphaned := e.Office != "" && e.item().Settled == indicator.Never && s.IsClosed(e.Office)
		if orphaned {
			err = s.Store.Update(ctx, func(t *store.Tx) error { return Renew(t, row.Chain, s.Now()) })
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// mayHaveCounted returns the offices that may count a dossier by an earlier entry. A closed counter hands over no
// entries, and a restored one may have lost some. Either must reckon with each closed office that has been in charge.
func (s *Service) mayHaveCounted(tree ledger.Tree, before Entry) (all []directory.OfficeCode) {
	if !isLatest(before, tree.Chain) {
		isOpen := func(office directory.OfficeCode) bool { return !s.IsClosed(office) }
		all = slices.DeleteFunc(s.Routes.Holders(incharge.Named(tree.Root), tree.Root.Code), isOpen)
	}

	if before.Office != "" && !slices.Contains(all, before.Office) {
		all = append(all, before.Office)
	}
	return all
}

// isLatest tells whether no other office has made an entry since this one. A successor may have an old one from a time
// when it was in charge.
func isLatest(e Entry, chain []dossier.Signed) bool {
	takenSince := func(x dossier.Signed) bool { return x.Event.Kind == action.Taken && x.Event.At > e.Made }
	return e.Code != "" && !slices.ContainsFunc(chain, takenSince)
}
