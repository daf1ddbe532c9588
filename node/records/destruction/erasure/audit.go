package erasure

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// audit searches for what is left of the destroyed dossiers in the scope. Like the erasure, it reads the dossiers'
// tables through once for each batch, and not at all on a day without a destruction.
func (e *Eraser) audit(ctx context.Context, scope consistency.Scope, f *consistency.Findings) error {
	var graves []store.Row
	searchBatch := func() error {
		s := search{Eraser: e, graves: map[string]store.Row{}, found: f}
		err := s.run(ctx, graves)
		graves = nil
		return err
	}
	err := scope.Chains(func(chain digest.Digest) error {
		err := e.Store.View(func(t *store.Tx) error {
			row, err := t.Rows().Get(chain)
			if row.Grave != nil && row.Kind != store.RowChild {
				graves = append(graves, row)
			}
			return ledger.UnlessGone(err)
		})
		if err != nil || len(graves) < itemsAtOnce {
			return err
		}
		return searchBatch()
	})
	if err != nil || len(graves) == 0 {
		return err
	}
	return searchBatch()
}

// search looks for the remains of one batch.
type search struct {
	*Eraser
	graves map[string]store.Row // of the dossiers whose erasure is over, by each code and chain
	found  *consistency.Findings
}

func (s search) run(ctx context.Context, graves []store.Row) error {
	err := s.Store.View(func(t *store.Tx) error { return s.inStore(t, graves) })
	if err != nil || len(s.graves) == 0 {
		return err
	}
	for _, table := range s.LifeCycles.All() {
		if table.Owner.Kind != lifecycle.OwnerDossier {
			continue
		}
		for _, place := range slices.DeleteFunc(table.Places(), store.Place.IsCore) {
			read := func(_ *store.Tx, row store.Stored) error {
				for _, name := range table.Owner.Of(row) {
					s.note(name, "differs.record_kept", place.Name())
				}
				return nil
			}
			if err := lifecycle.InBatches(ctx, s.Store, place, read, func() error { return nil }); err != nil {
				return err
			}
		}
	}
	return nil
}

// note lists a difference if a name is that of a destroyed dossier.
func (s search) note(name, key string, where ...string) {
	if row, destroyed := s.graves[name]; destroyed {
		d := finding.OfDossier(key, row, where...)
		d.Page = "/desk/records/lists"
		finding.Add(s.found, d)
	}
}

// inStore names the dossiers whose erasure is over, and searches the store's own tables and its files.
func (s search) inStore(t *store.Tx, graves []store.Row) error {
	at, _, errHeard := heard.Get(t, "")
	repairs, errRepairs := t.Repairs()
	pending, err := underWay(t)
	if err = errors.Join(errHeard, errRepairs, err); err != nil || repairs != at.Repairs { // then all is erased again
		return err
	}
	for _, row := range graves {
		if pending[row.Chain] {
			continue
		}
		s.found.Compared++
		for _, code := range freeCodes(t, row.Code, row.Alias) {
			s.graves[code] = row
		}
		for _, chain := range append(row.Grave.Below, row.Chain) {
			s.graves[chain.String()] = row
			if err := s.ofChain(t, chain, row.Grave.At); err != nil {
				return err
			}
		}
	}
	return t.FilesHeld(func(_ digest.Digest, owner []byte) {
		if chain, ok := ledger.ChainOfOwner(strings.TrimSuffix(string(owner), "\x00")); ok {
			s.note(chain.String(), "differs.file_kept")
		}
	})
}

// underWay are the dossiers that the job has yet to erase.
func underWay(t *store.Tx) (map[digest.Digest]bool, error) {
	all := map[digest.Digest]bool{}
	errWaiting := waiting.Each(t, "", "", func(_ string, r signed.Record) (bool, error) {
		c, _ := ReadCertificate(r) // one that cannot be read has buried nothing
		for _, item := range c.Items {
			all[item.Chain] = true
		}
		return true, nil
	})
	err := deferred.Each(t, "", "", func(_ string, d Deferred) (bool, error) {
		all[d.Item.Chain] = true
		return true, nil
	})
	return all, errors.Join(errWaiting, err)
}

// ofChain searches what the store keeps by chain. Receipts and book entries outlive their dossier, so the access log
// may go on after its destruction.
func (s search) ofChain(t *store.Tx, chain digest.Digest, destroyed int64) error {
	left := func(place string, is bool) {
		if is {
			s.note(chain.String(), "differs.record_kept", place)
		}
	}
	events, errEvents := t.EventIDs(chain)
	forks, errForks := t.Forks(chain, 1)
	request, errRequest := t.Request(chain)
	left("dossiers", len(events)+len(forks)+len(request) > 0)
	notices, errNotices := t.Notices().Of(chain, 1)
	left("notices", len(notices) > 0)
	rating, _, errRating := t.RatingOf(chain)
	left("ratings", rating.Words != "")
	looks, errLooks := t.Looks(chain, ledger.MaxLooks)
	left("access log", slices.ContainsFunc(looks, func(l overview.Look) bool { return l.At < destroyed }))
	return errors.Join(errEvents, errForks, ledger.UnlessNotFound(errRequest), errNotices, errRating, errLooks)
}
