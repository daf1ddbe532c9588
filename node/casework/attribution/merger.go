package attribution

import (
	"context"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/incharge"
	"motcua/node/dossier/indicator"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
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
	return s.leaveToOlderNodes(ctx)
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

// uncollected is how long after its result a dossier is looked for among those that a counter hands over.
const uncollected = 90 * 24 * time.Hour

// leaveToOlderNodes stops counting the dossiers whose counter has merged into a node that knows no entries. That node
// counts them by their chains, also after its upgrade.
func (s *Service) leaveToOlderNodes(ctx context.Context) error {
	var moved []Entry
	err := s.Store.View(func(t *store.Tx) error {
		return Each(t, s.Now().Add(-uncollected).UnixMilli(), func(_ []byte, root digest.Digest) error {
			e, err := Of(t, root)
			code, _ := dossier.ParseCode(e.Code)
			if e.Bucket != "" && s.IsClosed(code.Office) {
				moved = append(moved, e)
			}
			return err
		})
	})
	if err != nil {
		return err
	}

	older := map[string]bool{string(s.Code): false}
	for _, e := range moved {
		_, root, err := s.Ledger.ChainHere(e.Chain)
		if err != nil {
			continue // it is still on its way
		}
		heir := s.Routes.HeirFor(root.Answers(), root.Submission, "")
		if _, asked := older[heir]; !asked {
			_, err := peer.Call[bool](ctx, s.Asker, heir, topic, Entry{Chain: e.Chain})
			older[heir] = directory.CodeOf(err) == directory.Newer
		}
		if !older[heir] {
			continue
		}

		e.Office = ""
		e.Made++
		if err := s.Store.Update(ctx, func(t *store.Tx) error { return s.put(t, e) }); err != nil {
			return err
		}
	}
	return nil
}
