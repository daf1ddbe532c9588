package store

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/base/sorting"
	"motcua/replication"
)

// Outgoing is the state of a parcel in the outbox. It is overwritten when the receipt comes, never deleted.
type Outgoing struct {
	To      replication.Name    `cbor:"1,keyasint"`
	Created int64               `cbor:"2,keyasint"` // Unix seconds
	Expires int64               `cbor:"3,keyasint"`
	About   digest.Digest       `cbor:"4,keyasint,omitzero"` // chain it is about, zero if none
	Outcome replication.Outcome `cbor:"5,keyasint,omitempty"`
	Refusal replication.Refusal `cbor:"6,keyasint,omitempty"`
	Settled int64               `cbor:"7,keyasint,omitempty"` // Unix seconds of the recipient's clock
	Kind    string              `cbor:"8,keyasint,omitempty"` // the caller's word for what it carries
	// Anew is the parcel that carries the same in the place of this one, which cannot arrive; zero if none does.
	Anew digest.Digest `cbor:"12,keyasint,omitzero"`
	Last bool          `cbor:"13,keyasint,omitempty"` // it goes behind all others for the same recipient
}

// Waits tells whether no receipt has come yet, and the parcel is still to be sent.
func (o Outgoing) Waits() bool { return o.Outcome == 0 && o.Anew == digest.Digest{} }

// PutOutgoing puts a parcel in the outbox, in the update of the act that sends it. Its chunks must be durable in the
// spool. About and kind are for lists.
func (ps Parcels) PutOutgoing(p replication.Parcel, about digest.Digest, kind string) error {
	return ps.putOutgoing(p, Outgoing{About: about, Kind: kind})
}

// PutLast is PutOutgoing for a parcel that nobody waits for: it is sent when nothing else waits for the same
// recipient.
func (ps Parcels) PutLast(p replication.Parcel, about digest.Digest, kind string) error {
	return ps.putOutgoing(p, Outgoing{About: about, Kind: kind, Last: true})
}

func (ps Parcels) putOutgoing(p replication.Parcel, o Outgoing) error {
	id, m := p.ID(), p.Manifest
	if _, ok, err := ps.tx.get(tOutgoing.of(id)); err != nil || ok {
		return err
	}
	if err := ps.tx.put(tParcel.of(id), p.Record); err != nil {
		return err
	}
	o.To, o.Created, o.Expires = m.To, m.Created, m.Expires
	ps.tx.then(func(s *Store) { s.queue.put(p, o) })
	return ps.tx.put(tOutgoing.of(id), o)
}

// Outgoing returns the state of a parcel this node has sent or will send, ErrNotFound if it never did.
func (ps Parcels) Outgoing(id digest.Digest) (Outgoing, error) {
	o, ok, err := load[Outgoing](ps.tx, tOutgoing.of(id))
	if err == nil && !ok {
		err = fmt.Errorf("parcel %s: %w", id.Short(), ErrNotFound)
	}
	return o, err
}

// Settle stores the verified receipt of a parcel and takes it off the outbox. It returns false, and changes nothing,
// for a parcel that is settled or was never sent.
func (ps Parcels) Settle(receipt signed.Record, r replication.Receipt) (bool, error) {
	o, ok, err := load[Outgoing](ps.tx, tOutgoing.of(r.Parcel))
	if err != nil || !ok || !o.Waits() || r.Outcome == 0 {
		return false, err
	}
	ps.tx.then(func(s *Store) { s.queue.remove(o.To, o.Created, r.Parcel) })
	o.Outcome, o.Refusal, o.Settled = r.Outcome, r.Refusal, r.At
	err = errors.Join(ps.tx.put(tSettlement.of(r.Parcel), receipt), ps.tx.put(tOutgoing.of(r.Parcel), o))
	return err == nil, err
}

// Supersede takes a parcel off the outbox because another there carries the same. It changes nothing for one that does
// not wait.
func (ps Parcels) Supersede(id, anew digest.Digest) error {
	o, ok, err := load[Outgoing](ps.tx, tOutgoing.of(id))
	if err != nil || !ok || !o.Waits() {
		return ps.tx.fail(err)
	}
	ps.tx.then(func(s *Store) { s.queue.remove(o.To, o.Created, id) })
	o.Anew = anew
	return ps.tx.put(tOutgoing.of(id), o)
}

// Extend gives a parcel that waits another end of its lifetime, Unix seconds. One that is settled stays as it is.
func (ps Parcels) Extend(id digest.Digest, until int64) error {
	o, err := ps.Outgoing(id)
	if err != nil || !o.Waits() {
		return err
	}
	o.Expires = until
	return ps.tx.put(tOutgoing.of(id), o)
}

// Settlement returns the receipt that came for a parcel of ours, false if none did.
func (ps Parcels) Settlement(id digest.Digest) (signed.Record, bool, error) {
	return load[signed.Record](ps.tx, tSettlement.of(id))
}

// Waiting is a parcel in the outbox with its state.
type Waiting struct {
	ID digest.Digest
	Outgoing
}

// WaitingFor returns at most n parcels that wait for a peer, oldest first; for every peer when to is "".
func (ps Parcels) WaitingFor(to replication.Name, n int) ([]Waiting, error) {
	var out []Waiting
	err := ps.EachWaiting(to, func(w Waiting) bool {
		if len(out) < n {
			out = append(out, w)
		}
		return len(out) < n
	})
	return out, err
}

// EachWaiting calls fn with the parcels that wait for a peer, or for any when to is "", oldest first, until it returns
// false.
func (ps Parcels) EachWaiting(to replication.Name, fn func(Waiting) (more bool)) error {
	visit := func(k key) (bool, error) {
		o, ok, err := load[Outgoing](ps.tx, tOutgoing.of(tail(k)))
		return err == nil && (!ok || !o.Waits() || fn(Waiting{tail(k), o})), err
	}
	if to != "" {
		return ps.tx.scan(tWaiting.named(string(to)), nil, visit)
	}
	var ends []key // time and id: the index is in the order of recipients
	err := ps.tx.scan(tWaiting.key(), nil, func(k key) (bool, error) {
		ends = append(ends, slices.Clone(k[len(k)-8-digest.Size:]))
		return true, nil
	})
	sorting.SortFunc(ends, slices.Compare)
	for more := true; err == nil && more && len(ends) > 0; ends = ends[1:] {
		more, err = visit(ends[0])
	}
	return err
}

// Waiting returns at most n parcels that wait for a peer, oldest first.
func (ps Parcels) Waiting(to replication.Name, n int) ([]replication.Parcel, error) {
	ws, err := ps.WaitingFor(to, n)
	if err != nil {
		return nil, err
	}
	var out []replication.Parcel
	for _, w := range ws {
		p, err := ps.Get(w.ID)
		if errors.Is(err, ErrDamaged) {
			continue // the others go without it
		}
		if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	return out, nil
}

// Get returns a parcel this node has put in its outbox, ErrNotFound if it never did.
func (ps Parcels) Get(id digest.Digest) (replication.Parcel, error) {
	r, ok, err := load[signed.Record](ps.tx, tParcel.of(id))
	if err != nil {
		return replication.Parcel{}, err
	}
	if !ok {
		if _, sent, _ := ps.tx.get(tOutgoing.of(id)); sent {
			return replication.Parcel{}, fmt.Errorf("parcel %s: %w", id.Short(), ErrDamaged)
		}
		return replication.Parcel{}, fmt.Errorf("parcel %s: %w", id.Short(), ErrNotFound)
	}
	return replication.Read(r)
}

// OutgoingPeers returns the names with parcels that wait.
func (ps Parcels) OutgoingPeers() ([]replication.Name, error) {
	var out []replication.Name
	start := tWaiting.key()
	for start != nil {
		var name replication.Name
		err := ps.tx.scan(tWaiting.key(), start, func(k key) (bool, error) {
			o, ok, err := load[Outgoing](ps.tx, tOutgoing.of(tail(k)))
			if ok && o.Waits() {
				name = o.To
			}
			return name == "", err
		})
		if err != nil || name == "" {
			return out, err
		}
		out = append(out, name)
		start = end(tWaiting.named(string(name)))
	}
	return out, nil
}

// PutReceipt stores the receipt this node gives for a parcel, in the update in which the parcel takes effect. A second
// receipt for one parcel fails with ErrTaken: give the first again.
func (ps Parcels) PutReceipt(receipt signed.Record, r replication.Receipt) error {
	if _, ok, err := ps.tx.get(tReceipt.of(r.Parcel)); err != nil || ok {
		if ok {
			err = fmt.Errorf("receipt of parcel %s: %w", r.Parcel.Short(), ErrTaken)
		}
		return ps.tx.fail(err)
	}
	if err := ps.tx.put(tReceipt.of(r.Parcel), receipt); err != nil {
		return err
	}
	if err := ps.tx.addToLog(receipt.ID()); err != nil {
		return err
	}
	return ps.tx.set(tReceiptTo.named(string(r.To)).late(r.At).id(r.Parcel), mark)
}

// Receipt returns the receipt this node gave for a parcel, false if it gave none.
func (ps Parcels) Receipt(parcel digest.Digest) (signed.Record, bool, error) {
	return load[signed.Record](ps.tx, tReceipt.of(parcel))
}

// ReceiptsTo returns at most n receipts given to a peer, newest first: a bundle carries them too.
func (ps Parcels) ReceiptsTo(to replication.Name, n int) ([]signed.Record, error) {
	var out []signed.Record
	err := ps.tx.scan(tReceiptTo.named(string(to)), nil, func(k key) (bool, error) {
		if len(out) >= n {
			return false, nil
		}
		r, ok, err := ps.Receipt(tail(k))
		if errors.Is(err, ErrDamaged) {
			return true, nil // the others go without it
		}
		if ok {
			out = append(out, r)
		}
		return true, err
	})
	return out, err
}

// ReceiptPeers returns the names of all that this node has given a receipt to.
func (ps Parcels) ReceiptPeers() (out []replication.Name, err error) {
	err = ps.tx.skipScan(tReceiptTo.key(), func(k key) key {
		name, _, _ := strings.Cut(string(k[1:]), "\x00")
		if name == "" {
			return nil
		}
		out = append(out, replication.Name(name))
		return end(tReceiptTo.named(name))
	})
	return out, err
}

// Outbox returns the outbox as the courier uses it. Package office may wrap Settle to act on refusals.
func (s *Store) Outbox() *Outbox { return &Outbox{s} }

// Outbox is a replication.Outbox on a Store.
type Outbox struct{ s *Store }

var _ replication.Outbox = (*Outbox)(nil)

// Settle stores the verified receipt and takes the parcel off the outbox, durably.
func (o *Outbox) Settle(
	ctx context.Context, p replication.Parcel, receipt signed.Record, r replication.Receipt,
) error {
	if r.Parcel != p.ID() {
		return fmt.Errorf("settle parcel %s: the receipt is for %s: %w", p.ID().Short(), r.Parcel.Short(),
			replication.ErrMalformed)
	}
	err := o.s.Update(ctx, func(t *Tx) error { _, err := t.Parcels().Settle(receipt, r); return err })
	if err == nil {
		o.s.forget(r.Parcel)
	}
	return err
}
