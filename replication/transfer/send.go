package transfer

import (
	"context"
	"errors"
	"fmt"
	"os"

	"motcua/replication"
	"motcua/replication/transport"
)

// send brings one transfer to its recipient, and stores the receipt. It offers the transfer first, and then sends only
// the chunks that the recipient lacks. So a transfer that was cut off goes on where it stopped.
func (c *Service) send(ctx context.Context, parcel replication.Parcel) error {
	if parcel.Manifest.To == c.cfg.Self {
		return c.sendSelf(ctx, parcel)
	}

	if parcel.Manifest.Small() {
		defer c.traffic.begin(parcel.Manifest.To)()
	}
	stream, err := c.cfg.Link.BeginBulk(ctx, parcel.Manifest.To, replication.TransferProtocol)
	if err != nil {
		return err
	}
	defer stream.Close()
	defer context.AfterFunc(ctx, stream.Cancel)()

	reply, err := c.offer(stream, parcel)
	if err != nil {
		return err
	}
	if peer, err := c.cfg.Resolver.Resolve(parcel.Manifest.To); err == nil && peer.Keys != nil {
		peer.Keys.Seal.MayShare(true) // a node that answers can open keys that were sealed together
	}

	if reply.Want != nil {
		if reply, err = c.supply(ctx, stream, parcel, reply.Want.Have); err != nil {
			return err
		}
	}

	switch {
	case reply.Receipt != nil:
		return c.settle(ctx, parcel, *reply.Receipt, true)
	case reply.NotNow != "":
		return &replication.NotNow{Obstacle: reply.NotNow}
	}
	return &replication.NotNow{Obstacle: replication.NotGenuine} // it still wants chunks that we have sent
}

// sendSelf delivers a transfer of an office to itself, by the same steps and without a network.
func (c *Service) sendSelf(ctx context.Context, parcel replication.Parcel) error {
	receipt, err := c.Deliver(ctx, parcel, nil)
	if err != nil {
		return err
	}
	return c.settle(ctx, parcel, receipt, true)
}

// offer sends the manifest of a transfer, and returns what the recipient answers.
func (c *Service) offer(stream *transport.Stream, parcel replication.Parcel) (replication.Reply, error) {
	offer, err := c.eager(parcel)
	if err != nil {
		return replication.Reply{}, err
	}

	stream.SetStall(stallTime)
	if err := stream.Send(offer); err != nil {
		return replication.Reply{}, c.lastWord(stream, parcel, err)
	}
	return c.reply(stream, parcel)
}

// eager makes the offer of a transfer. A small one has its chunks inside, which saves a round trip.
func (c *Service) eager(parcel replication.Parcel) (replication.Offer, error) {
	offer := replication.Offer{Record: parcel.Record}
	if !parcel.Manifest.Small() {
		return offer, nil
	}

	offer.Chunks = make([][]byte, len(parcel.Manifest.Chunks))
	for i := range offer.Chunks {
		chunk, err := c.cfg.Spool.Chunk(parcel.ID(), i)
		if err != nil {
			return offer, fmt.Errorf("read chunk %d: %w", i, err)
		}
		offer.Chunks[i] = chunk
	}
	return offer, nil
}

// held is how many bytes of a transfer the recipient has, by its bitmap of chunks.
func held(parcel replication.Parcel, have replication.Bitmap) (n int64) {
	for i, chunk := range parcel.Manifest.Chunks {
		if have.Has(i) {
			n += int64(chunk.Size)
		}
	}
	return n
}

// supply sends the chunks that the recipient lacks.
func (c *Service) supply(
	ctx context.Context, stream *transport.Stream, parcel replication.Parcel, have replication.Bitmap,
) (replication.Reply, error) {
	stream.SetStall(stallTime)
	if !parcel.Manifest.Small() {
		stream.SetPace(func(int) error { return c.traffic.pace(ctx, parcel.Manifest.To) })
	}

	done := held(parcel, have)
	for i, chunk := range parcel.Manifest.Chunks {
		if have.Has(i) {
			continue
		}

		c.board.change(parcel.ID(), func(progress *replication.Progress) { progress.Done = done })
		done += int64(chunk.Size)

		data, err := c.cfg.Spool.Chunk(parcel.ID(), i)
		if err != nil {
			return replication.Reply{}, err
		}
		if err := stream.Send(replication.Piece{Index: uint32(i), Bytes: data}); err != nil {
			return replication.Reply{}, c.lastWord(stream, parcel, err)
		}
	}
	return c.reply(stream, parcel)
}

// lastWord explains a broken stream. A recipient that has stopped reading may have said why in its reply.
func (c *Service) lastWord(stream *transport.Stream, parcel replication.Parcel, broken error) error {
	if errors.Is(broken, os.ErrDeadlineExceeded) || errors.Is(broken, errClosed) {
		return broken // the recipient is silent, or this courier has closed
	}

	reply, err := c.reply(stream, parcel)
	if err == nil && reply.NotNow != "" {
		return &replication.NotNow{Obstacle: reply.NotNow}
	}
	if _, ok := errors.AsType[*transport.Refused](err); ok {
		return err
	}
	return broken
}

// reply waits for the next answer of the recipient, which may have to commit first.
func (c *Service) reply(stream *transport.Stream, parcel replication.Parcel) (replication.Reply, error) {
	stream.SetStall(commitTime)

	var reply replication.Reply
	if err := stream.Receive(&reply, replication.MaxReply); err != nil {
		return reply, err
	}
	return reply, reply.Validate(len(parcel.Manifest.Chunks))
}
