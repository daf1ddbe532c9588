package erasure

import (
	"context"
	"maps"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// obeys tells whether a dossier that is here is to be buried now. It defers the order where that may change.
func (b *batch) obeys(t *store.Tx, o order, row store.Row) (bool, error) {
	rivals, entitled, err := b.rivals(t, o, row)
	if err != nil {
		return false, ledger.UnlessDamaged(err)
	}
	var silent directory.OfficeCode
	for _, rival := range rivals {
		has, answered := b.claims[claim{rival, o.Chain}]
		entitled = entitled && !has
		if !answered {
			silent = rival
		}
	}
	switch {
	case !entitled:
		b.Log.Error("a certificate of destruction names a dossier of another office, which is kept",
			"office", o.by.Office, "chain", o.Chain.Short())
		return false, nil
	case o.by.Office == string(b.Code): // its holds were checked when it signed
		return true, nil
	case silent != "":
		return false, b.postpone(t, o, silent)
	}
	held, err := b.Held(t, row)
	if err != nil {
		return false, err
	}
	if held {
		return false, b.postpone(t, o, "")
	}
	return true, nil
}

// rivals tells whether the signer may have a dossier, and which other offices may have it instead. A copy does not
// show to whom a finished dossier was handed, or whether it was.
func (b *batch) rivals(t *store.Tx, o order, row store.Row) (all []directory.OfficeCode, may bool, err error) {
	keeper, err := b.Ledger.KeeperOf(t, row)
	switch {
	case err != nil:
		return nil, false, err
	case keeper == o.by.Office:
		return nil, true, nil
	case keeper == string(b.Code) || !b.Routes.MayHold(o.by.Office, keeper, row.Code):
		return nil, false, nil
	}
	return slices.DeleteFunc(b.Routes.Holders(keeper, row.Code), func(office directory.OfficeCode) bool {
		return office == b.Code || string(office) == o.by.Office || !b.Routes.Receives(string(office))
	}), true, nil
}

// claim is the question whether an office answers for a dossier.
type claim struct {
	office directory.OfficeCode
	chain  digest.Digest
}

const claimsAtOnce = 300 // fit into a question

// askRivals fills in the claims of the offices that answer.
func (b *batch) askRivals(ctx context.Context) error {
	doubts, err := b.doubts()
	if err != nil {
		return err
	}
	b.claims = map[claim]bool{}
	var mu sync.Mutex
	peer.EachOffice(slices.Collect(maps.Keys(doubts)), func(_ int, office directory.OfficeCode) {
		for chains := range slices.Chunk(doubts[office], claimsAtOnce) {
			has, err := peer.Call[[]digest.Digest](ctx, b.Asker, string(office), custody.ClaimsTopic, chains)
			if err != nil {
				return
			}
			mu.Lock()
			for _, chain := range chains {
				b.claims[claim{office, chain}] = slices.Contains(has, chain)
			}
			mu.Unlock()
		}
	})
	return nil
}

// doubts lists the dossiers of the batch by their rivals.
func (b *batch) doubts() (map[directory.OfficeCode][]digest.Digest, error) {
	all := map[directory.OfficeCode][]digest.Digest{}
	return all, b.Store.View(func(t *store.Tx) error {
		for _, o := range b.orders {
			var rivals []directory.OfficeCode
			row, err := t.Rows().Get(o.Chain)
			if err == nil {
				rivals, _, err = b.rivals(t, o, row)
			}
			if ledger.UnlessGone(err) != nil {
				return err
			}
			for _, office := range rivals {
				all[office] = append(all[office], o.Chain)
			}
		}
		return nil
	})
}

func (e *Eraser) serveCodeClaim(ctx context.Context, from, code string) (bool, error) {
	var row store.Row
	err := e.Store.View(func(t *store.Tx) (err error) {
		row, err = t.Rows().ByCode(code)
		return ledger.UnlessNotFound(err)
	})
	if err != nil {
		return false, err
	}

	has, err := e.serveClaims(ctx, from, []digest.Digest{row.Chain})
	return len(has) > 0, err
}

func (e *Eraser) serveClaims(_ context.Context, from string, chains []digest.Digest) (has []digest.Digest, err error) {
	if err := peer.RequireOffice(e.Env, from); err != nil {
		return nil, err
	}
	err = e.Store.View(func(t *store.Tx) error {
		for _, chain := range chains {
			var keeper string
			row, err := t.Rows().Get(chain)
			if err == nil {
				keeper, err = e.Ledger.KeeperOf(t, row)
			}
			if ledger.UnlessNotFound(err) != nil {
				return err
			}
			if keeper == string(e.Code) {
				has = append(has, chain)
			}
		}
		return nil
	})
	return has, err
}
