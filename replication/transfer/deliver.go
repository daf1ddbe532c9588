package transfer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
	"motcua/replication"
	"motcua/replication/spool"
	"motcua/replication/transport"
)

// Deliver takes in a parcel and returns its receipt. It asks for the chunks it lacks, in order, one at a time; none
// for a parcel to ourselves. An error
// that is or wraps a *replication.NotNow settles nothing and leaves no effect, though chunks that came are kept
// for the next time; so does an error of chunk or of the context.
func (c *Service) Deliver(
	ctx context.Context, p replication.Parcel, chunk func(i int) ([]byte, error),
) (signed.Record, error) {
	return c.deliver(ctx, p, func(t *spool.Partial) error {
		have := t.Have()
		for i := range p.Manifest.Chunks {
			if have.Has(i) {
				continue
			}
			b, err := chunk(i)
			if err != nil {
				return fmt.Errorf("chunk %d of parcel %s: %w", i, p.ID().Short(), err)
			}
			if err := put(t, i, b); err != nil {
				return err
			}
		}
		return nil
	})
}

func putAll(t *spool.Partial, chunks [][]byte) error {
	for i, b := range chunks {
		if err := put(t, i, b); err != nil {
			return err
		}
	}
	return nil
}

func put(t *spool.Partial, i int, b []byte) error {
	err := t.Put(i, b)
	switch {
	case errors.Is(err, spool.ErrNoRoom):
		return notNow(replication.NoRoom, err)
	case errors.Is(err, replication.ErrMalformed):
		return notNow(replication.NotGenuine, err)
	}
	return err
}

// deliver is every parcel's way in. fill brings the chunks that a partial lacks.
func (c *Service) deliver(
	ctx context.Context, p replication.Parcel, fill func(*spool.Partial) error,
) (signed.Record, error) {
	id := p.ID()
	if p.Manifest.To != c.cfg.Self {
		return signed.Record{}, &replication.NotNow{Obstacle: replication.WrongHouse}
	}
	release, err := c.claim(ctx, id)
	if err != nil {
		return signed.Record{}, err
	}
	defer release()
	if r, ok, err := c.cfg.Inbox.Taken(ctx, id); err != nil {
		return r, failed(err)
	} else if ok {
		return c.renew(r)
	}
	key, err := c.judge(p)
	if err != nil {
		return signed.Record{}, err
	}
	if p.Manifest.From != c.cfg.Self { // our own chunks are in the spool
		if err := c.stage(p, fill); err != nil {
			return signed.Record{}, err
		}
	}
	return c.take(ctx, p, key)
}

func (c *Service) stage(p replication.Parcel, fill func(*spool.Partial) error) error {
	t, err := c.cfg.Spool.Receive(p)
	if err != nil {
		return failed(err)
	}
	if err := fill(t); err != nil {
		c.abandon(p)
		return err
	}
	return nil
}

// claim waits until nobody else delivers the same parcel.
func (c *Service) claim(ctx context.Context, id digest.Digest) (release func(), err error) {
	for {
		c.mu.Lock()
		other := c.busy[id]
		if other == nil {
			mine := make(chan struct{})
			c.busy[id] = mine
			c.mu.Unlock()
			return func() {
				c.mu.Lock()
				delete(c.busy, id)
				c.mu.Unlock()
				close(mine)
			}, nil
		}
		c.mu.Unlock()
		select {
		case <-other:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// renew signs a receipt given under a former key of ours anew: its words stay, and its sender need not know that key.
func (c *Service) renew(r signed.Record) (signed.Record, error) {
	key := c.cfg.Ring.Now().Sign
	if r.Signer == key.Public().ID() {
		return r, nil
	}
	again, err := signed.SignOne(key, replication.ReceiptLabel, r.Body)
	return again, failed(err)
}

// judge checks from the manifest who sent the parcel and whether it can be opened here, and returns its data key.
// Nothing of it is a refusal, which would be final: a newer edition may know the sender, and the id does not cover the
// signature, so that the genuine parcel may yet come under the same id.
func (c *Service) judge(p replication.Parcel) (key encrypt.Key, err error) {
	sender, err := replication.SignerOf(c.cfg.Resolver, p.Manifest.From, p.Record.Signer)
	if err == nil {
		err = p.Verify(sender)
	}
	switch {
	case errors.Is(err, replication.ErrUnknown):
		return key, notNow(replication.SenderUnknown, err)
	case err != nil:
		return key, notNow(replication.NotGenuine, err)
	case !sender.Revoked.IsZero() || !sender.Trusted(time.Unix(p.Manifest.Created, 0)):
		return key, &replication.NotNow{Obstacle: replication.SenderRevoked}
	}
	return c.open(p)
}

// open opens the data key with that of our keys which the parcel is sealed to: a sender that did not know yet may have
// used a former one.
func (c *Service) open(p replication.Parcel) (key encrypt.Key, err error) {
	var bad error
	for _, id := range c.cfg.Ring.All() {
		if key, err = spool.OpenKey(p, id.Seal); err == nil {
			return key, nil
		}
		bad = cmp.Or(bad, err)
	}
	return key, notNow(replication.OtherKey, bad)
}

func notNow(o replication.Obstacle, err error) error {
	return fmt.Errorf("%w: %w", &replication.NotNow{Obstacle: o}, err)
}

// take opens a parcel whose chunks are all here and has the inbox commit it.
func (c *Service) take(ctx context.Context, p replication.Parcel, key encrypt.Key) (signed.Record, error) {
	content, err := c.cfg.Spool.Unpack(p, key)
	var r signed.Record
	if err == nil {
		r, err = c.cfg.Inbox.Take(ctx, p, content)
	}
	switch {
	case errors.Is(err, replication.ErrTooNew):
		c.abandon(p)
		return r, notNow(replication.TooNew, err)
	case errors.Is(err, spool.ErrUnreadable):
		c.log.Warn("parcel cannot be read", "peer", p.Manifest.From, "parcel", p.ID().Short(), "err", err)
		return c.refuse(ctx, p, replication.Unreadable, "")
	case errors.Is(err, spool.ErrNoRoom): // its chunks would take the very room that is lacking
		c.drop(p)
		return r, failed(err)
	case err != nil:
		c.abandon(p)
		return r, failed(err)
	}
	c.drop(p) // a crash before this leaves chunks that are pruned, or dropped with the next repeat
	return r, nil
}

func (c *Service) refuse(
	ctx context.Context, p replication.Parcel, why replication.Refusal, note string,
) (signed.Record, error) {
	r, err := c.cfg.Inbox.Refuse(ctx, p, why, note)
	if err != nil {
		return r, failed(err)
	}
	c.log.Warn("parcel refused", "peer", p.Manifest.From, "parcel", p.ID().Short(), "why", why)
	c.drop(p)
	return r, nil
}

// failed marks an error of this machine's own.
func failed(err error) error {
	if err == nil {
		return nil
	}
	if errors.Is(err, spool.ErrNoRoom) {
		return notNow(replication.NoRoom, err)
	}
	return notNow(replication.InboxFailed, err)
}

// abandon lets go of a parcel that could not be taken. What is on disk stays for the next attempt.
func (c *Service) abandon(p replication.Parcel) {
	if err := c.cfg.Spool.Release(p.ID()); err != nil {
		c.log.Error("chunks of a parcel could not be kept", "parcel", p.ID().Short(), "err", err)
	}
}

// drop removes the chunks of a parcel that was taken; a parcel to ourselves is dropped when it is settled.
func (c *Service) drop(p replication.Parcel) {
	if p.Manifest.From == c.cfg.Self {
		return
	}
	if err := c.cfg.Spool.Drop(p.ID()); err != nil {
		c.log.Error("chunks of a parcel could not be removed", "parcel", p.ID().Short(), "err", err)
	}
}

// answer serves the receiving end of a transfer.
func (c *Service) answer(ctx context.Context, from transport.Caller, s *transport.Stream) {
	var o replication.Offer
	s.SetStall(stallTime)
	if err := s.Receive(&o, replication.MaxOffer); err != nil {
		s.Cancel()
		return
	}
	var reply replication.Reply
	r, err := c.takeOffer(ctx, from.Peer.Name, s, o)
	var notNow *replication.NotNow
	switch {
	case err == nil:
		reply.Receipt = &r
	case errors.As(err, &notNow):
		reply.NotNow = notNow.Obstacle
	default: // the stream broke, or its words made no sense
		s.Cancel()
	}
	if err != nil {
		c.log.Info("parcel not taken", "peer", from.Peer.Name, "err", err)
	}
	s.Send(reply)
}

func (c *Service) takeOffer(
	ctx context.Context, from replication.Name, s *transport.Stream, o replication.Offer,
) (signed.Record, error) {
	p, err := replication.Read(o.Record)
	if errors.Is(err, replication.ErrTooNew) {
		return signed.Record{}, notNow(replication.TooNew, err)
	}
	if err != nil {
		return signed.Record{}, notNow(replication.NotGenuine, err)
	}
	if !c.room.enter(from) {
		return signed.Record{}, &replication.NotNow{Obstacle: replication.TooBusy}
	}
	defer c.room.leave(from)
	return c.deliver(ctx, p, func(t *spool.Partial) error {
		if sent := o.Sent(); len(sent) == len(p.Manifest.Chunks) {
			return putAll(t, sent)
		}
		return c.collect(s, t, len(p.Manifest.Chunks))
	})
}

// collect tells the sender what is here already and receives the rest.
func (c *Service) collect(s *transport.Stream, t *spool.Partial, chunks int) error {
	have := t.Have()
	if have.Count() < chunks {
		if err := s.Send(replication.Reply{Want: &replication.Want{Have: have}}); err != nil {
			return err
		}
	}
	for n := have.Count(); n < chunks; n++ {
		var piece replication.Piece
		if err := s.Receive(&piece, replication.MaxPiece); err != nil {
			return err
		}
		if err := put(t, int(piece.Index), piece.Bytes); err != nil {
			return err
		}
	}
	if !t.Complete() {
		return &replication.NotNow{Obstacle: replication.NotGenuine}
	}
	return nil
}
