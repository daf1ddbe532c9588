package recovery

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// regained has the chains that were taken back, until their transfers are sent again. Its names are their ids.
const regained store.Book[digest.Digest] = "regain/chains"

// ErrRecipientClosed keeps a chain for [Recoverer.Resend], however long: the merger may be undone.
var ErrRecipientClosed = errors.New("a recipient has closed, and its node is not revoked yet")

// Resend has send repeat the transfers of each chain that was taken back. The notes of those transfers were lost with
// the chain, and without them a recipient that loses its data too is not sent them anew.
//
// A chain for which send fails is tried again at the next call, while its root or files may still come back.
func (rg *Recoverer) Resend(ctx context.Context, send func(context.Context, digest.Digest) error) error {
	const most = 10_000
	chains, err := lifecycle.List(rg.Store, regained, "", most)
	if err != nil {
		return err
	}
	for _, chain := range chains {
		err := send(ctx, chain)
		if errors.Is(err, ErrRecipientClosed) || err != nil && rg.mayBecomeWhole(chain) {
			rg.Log.Debug("a chain that was taken back is not sent yet", "chain", chain.Short(), "err", err)
			continue
		}
		if err := rg.Store.Update(ctx, func(t *store.Tx) error { return regained.Delete(t, chain.String()) }); err != nil {
			return err
		}
	}
	return nil
}

func (rg *Recoverer) mayBecomeWhole(chain digest.Digest) (may bool) {
	err := rg.Store.View(func(t *store.Tx) error {
		_, destroyed, err := t.Grave(chain)
		if err == nil && !destroyed {
			may, err = rg.Ledger.RestoredLately(t)
		}
		return err
	})
	return may || err != nil
}
