package recovery

import (
	"context"
	"errors"
	"iter"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/replication"
)

// Repairs is what package scrub needs of an office when the disk has damaged its records.
type Repairs struct{ regainer *Recoverer }

// RepairsOf returns the repairs of an office.
func RepairsOf(rg *Recoverer) Repairs { return Repairs{rg} }

// Key returns a signing key that an office has or had, false if the edition does not know it.
func (r Repairs) Key(id digest.Digest) (*signed.PublicKey, bool) {
	if own := r.regainer.Key().Public(); own.ID() == id {
		return own, true
	}
	if p, ok := r.regainer.Directory.Signer(id); ok && p.Keys != nil {
		return p.Keys.Sign, true
	}
	return nil, false
}

// Code is the code that the desk knows a chain by, empty if it has no row.
func (r Repairs) Code(t *store.Tx, chain digest.Digest) string {
	row, _ := t.Rows().Get(chain)
	return ledger.LineCode(row)
}

// Copies yields the records that other offices keep of a chain, unverified, office by office. It does not ask those in
// silent, and adds those that do not answer.
func (r Repairs) Copies(
	ctx context.Context, chain digest.Digest, silent map[replication.Name]bool,
) iter.Seq[[]signed.Record] {
	return func(yield func([]signed.Record) bool) {
		for _, from := range r.mayKeep(chain) {
			if silent[from] {
				continue
			}
			a, err := r.regainer.inquireChain(ctx, from, peer.Kept{Chain: chain, Length: message.MaxEvents})
			silent[from] = env.OutOfReach(err)
			if a.Submission != nil {
				a.Chain = append(a.Chain, *a.Submission)
			}
			if !yield(a.Chain) {
				return
			}
		}
	}
}

// mayKeep are the offices that may keep a chain, the likeliest first. The chain itself cannot tell: it is damaged.
func (r Repairs) mayKeep(chain digest.Digest) (out []replication.Name) {
	if r.regainer.Offices == nil {
		return nil
	}
	nodes := r.regainer.Offices()
	err := r.regainer.Store.View(func(t *store.Tx) error {
		row, _ := t.Rows().Get(chain) // a copy has none
		_, near, err := r.regainer.dealings(t)
		for _, name := range slices.Insert(near, 0, replication.Name(row.Root), replication.Name(row.Holder)) {
			if name != r.regainer.Self() && slices.Contains(nodes, name) && !slices.Contains(out, name) {
				out = append(out, name)
			}
		}
		return err
	})
	if err != nil {
		r.regainer.Log.Error("not all offices are known that may keep a damaged chain", "err", err)
	}
	return out
}

// RowsLost is told before Regainer.Run starts that the store has lost rows, nobody knows which. Today's counter may be
// among them, and any chain: so all offices are asked for all that they keep of this one.
func (r Repairs) RowsLost(t *store.Tx) error {
	const ever = 1 // Unix milliseconds
	return errors.Join(ledger.SetRestored(t, r.regainer.Now()), r.regainer.Auditor.setNumbersApart(t),
		askEverybody(t, ever))
}

// Relist writes again what is derived from a chain and was lost: its row, and its hold on its papers.
func (r Repairs) Relist(t *store.Tx, id digest.Digest) error {
	chain, s, err := ledger.ReadChain(t, id)
	if err != nil {
		return ledger.UnlessGone(err)
	}
	for _, a := range ledger.Attachments(chain) {
		held, _ := t.BlobHeld(a.Blob) // a hold that cannot be read is written again
		here, errHere := r.regainer.Blobs.Has(context.Background(), a.Blob)
		err = errors.Join(err, errHere)
		if here && !held {
			err = errors.Join(err, t.HoldBlob(a.Blob, ledger.OwnerOf(id)))
		}
	}
	if row, _ := t.Rows().Get(id); err != nil || row.Updated >= s.At || !ledger.Wrote(chain, string(r.regainer.Code)) {
		return err
	}
	return ledger.UnlessDamaged(r.regainer.Ledger.Relist(t, id))
}
