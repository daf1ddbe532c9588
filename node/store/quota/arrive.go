package quota

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// maxDeferred bounds the parcels that are remembered to have had no room.
const maxDeferred = 4096

// Arrive charges what a parcel brings from the portal of another office: its record, and the files that are not here
// yet. The charges are stored with the change. After a *Refusal the parcel waits with its sender.
func (q *Quota) Arrive(ctx context.Context, id digest.Digest, p Payer, ch *ledger.Change) error {
	all := []*charge{{Kind: record, ID: id.String(), Of: ch.Chain, Bytes: recordCost}}
	n := need{Payer: p, bytes: recordCost, text: true, arrives: true}
	for _, f := range ch.Files {
		held, err := q.here.Blobs.Has(ctx, f.Blob)
		if err != nil {
			return err
		}
		if !held {
			all = append(all, &charge{Kind: arrivedFile, ID: f.Blob.String(), Of: f.Blob, Bytes: f.Sealed + fileCost})
			n.bytes, n.text = n.bytes+f.Sealed+fileCost, false
		}
	}
	if err := q.reserveFor(ctx, id, n); err != nil {
		return err
	}
	defer q.release(p, n.bytes)
	for _, c := range all {
		c.Payer, c.At = p, q.here.Now().UnixMilli()
		q.enter(c)
	}
	ch.Also(func(t *store.Tx) (err error) {
		for _, c := range all {
			err = errors.Join(err, book.Put(t, c.name(), *c))
		}
		return err
	})
	return nil
}

// reserveFor is reserve for a parcel, and remembers one that has no room.
func (q *Quota) reserveFor(ctx context.Context, id digest.Digest, n need) error {
	err := q.reserve(ctx, n)
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.deferred) >= maxDeferred {
		clear(q.deferred)
	}
	if delete(q.deferred, id); err != nil {
		q.deferred[id] = n
	}
	return err
}

// StillWaits refuses a parcel that had no room and has none now, so that it does not cross the line again in vain.
func (q *Quota) StillWaits(ctx context.Context, id digest.Digest) error {
	q.mu.Lock()
	n, known := q.deferred[id]
	q.mu.Unlock()
	if !known {
		return nil
	}
	err := q.reserveFor(ctx, id, n)
	if err == nil {
		q.release(n.Payer, n.bytes)
	}
	return err
}
