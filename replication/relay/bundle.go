package relay

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/replication"
	"motcua/replication/bundle"
	"motcua/replication/spool"
)

// AddTo adds to a bundle the parcels and receipts that wait here for some offices. They stay here too.
func (r *Relay) AddTo(c *bundle.Contents, offices ...replication.Name) error {
	waits := func(i *item) bool {
		return i.state == Waiting && slices.Contains(offices, i.to) ||
			i.state == Answered && slices.Contains(offices, i.from)
	}
	relayed := map[digest.Digest]bool{}
	for _, i := range r.shelf.list(waits) {
		e, err := r.shelf.read(i.id)
		switch {
		case errors.Is(err, fs.ErrNotExist): // delivered meanwhile
		case err != nil:
			return err
		case e.Parcel != nil:
			p, err := replication.Read(*e.Parcel)
			if err != nil {
				return err
			}
			c.Parcels = append(c.Parcels, p)
			relayed[i.id] = true
		case e.Receipt != nil:
			c.Receipts = append(c.Receipts, *e.Receipt)
		}
	}

	own := c.Chunk
	c.Chunk = func(id digest.Digest, i int) ([]byte, error) {
		if relayed[id] {
			return r.spool.Chunk(id, i)
		}
		return own(id, i)
	}
	return nil
}

// Sink returns what takes the parcels and receipts of a bundle's writer, and brings them to their addressees. It
// passes over all else.
func (r *Relay) Sink() bundle.Sink { return &sink{r: r} }

type sink struct {
	r      *Relay
	writer replication.Name
}

// Index notes the writer.
func (s *sink) Index(i bundle.Index) error {
	s.writer = i.From
	return nil
}

// Edition is of no use to a relay.
func (*sink) Edition(context.Context, []byte) error { return bundle.ErrPassed }

// Parcel keeps a parcel for its recipient.
func (s *sink) Parcel(_ context.Context, p replication.Parcel, chunk func(int) ([]byte, error)) error {
	if _, known := s.r.shelf.get(p.ID()); known || p.Manifest.From != s.writer {
		return bundle.ErrPassed
	}

	return s.r.store(s.writer, p, func(t *spool.Partial) error {
		for i := range p.Manifest.Chunks {
			b, err := chunk(i)
			if err == nil {
				err = t.Put(i, b)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// Receipt keeps a receipt for the parcel's sender. A bundle repeats old receipts, so one for a parcel that is not here
// counts only while it is recent.
func (s *sink) Receipt(_ context.Context, receipt signed.Record) error {
	r := s.r
	v, err := replication.ReadReceipt(receipt)
	if err != nil {
		return err
	}
	now := r.cfg.Now()
	i, known := r.shelf.get(v.Parcel)
	answers := known && i.state == Waiting && i.to == v.From && i.from == v.To
	recent := !known && v.At > now.Add(-longestWait).Unix()
	if v.From != s.writer || !answers && !recent {
		return bundle.ErrPassed
	}

	signer, err := replication.SignerOf(r.cfg.Resolver, v.From, receipt.Signer)
	if err != nil || !signer.Revoked.IsZero() || receipt.Verify(signer.Keys.Sign, replication.ReceiptLabel) != nil {
		return fmt.Errorf("no trusted key of %s has signed a receipt: %w", v.From, replication.ErrReceipt)
	}

	err = r.shelf.write(v.Parcel, entry{From: v.To, To: v.From, Kept: now.Unix(), Receipt: &receipt, Ended: now.Unix()})
	if err != nil {
		return err
	}
	r.tell(v.To)
	return r.spool.Drop(v.Parcel) // after a crash before this, the chunks are swept
}
