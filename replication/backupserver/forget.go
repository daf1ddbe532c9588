package backupserver

import (
	"context"
	"errors"
	"fmt"
	"math"

	"motcua/crypto/digest"
	"motcua/replication"
	"motcua/replication/transport"
)

// ForgetProtocol has a guardian delete backups: one [Order] and one [Holding] on a stream. It is a protocol of its
// own, so a guardian that does not know it refuses with [transport.UnknownProtocol].
const ForgetProtocol = "guardian-forget/1"

// Order asks what a guardian has of an office, or has it delete a part of that. An order that names no stream and no
// file, and does not tidy, changes nothing. Repeating an order is harmless. Streams and attachments are only dropped:
// the guardian deletes them after [Grace].
type Order struct {
	Office replication.Name `cbor:"1,keyasint"`
	// Keep is the backup that stays. Nothing is deleted unless the guardian has its stream up to this head. It is nil
	// for a guardian that is to keep nothing.
	Keep *Head `cbor:"2,keyasint,omitempty"`
	// Streams are to go. Nothing is deleted if one of them stands at another head: it has more than the caller knows.
	Streams []Head `cbor:"3,keyasint,omitempty"`
	// Files are at most MaxNames attachments that are to go. They stay while there is another stream than Keep.
	Files []digest.Digest `cbor:"4,keyasint,omitempty"`
	// Tidy deletes the segments that no stream names. If no other stream than Keep is left, it also deletes what broke
	// off or was set aside. Without Keep, it then deletes all attachments.
	Tidy bool `cbor:"5,keyasint,omitempty"`
}

func (o Order) deletes() bool { return o.Tidy || len(o.Streams)+len(o.Files) > 0 }

// Holding is what a guardian has of an office after an order, or why it has refused the order.
type Holding struct {
	No     Denial `cbor:"1,keyasint,omitempty"`
	Heads  []Head `cbor:"2,keyasint,omitempty"` // newest first
	Oldest int64  `cbor:"3,keyasint,omitempty"` // when the oldest stream began, Unix seconds
	Bytes  int64  `cbor:"4,keyasint,omitempty"`
	Quota  int64  `cbor:"5,keyasint,omitempty"` // bytes that the office may have there
	// Disk is how many bytes its disk takes before the reserve, for all offices; nil where that is not known.
	Disk *int64 `cbor:"6,keyasint,omitempty"`
}

// Room is how many more bytes of the office the guardian takes.
func (h Holding) Room() int64 {
	room := max(0, h.Quota-h.Bytes)
	if h.Disk != nil {
		return min(room, *h.Disk)
	}
	return room
}

// Send gives an order to a machine.
func (o Order) Send(ctx context.Context, l *transport.Transport, to replication.Name) (Holding, error) {
	return Route{Link: l}.Send(ctx, to, o)
}

// Send gives an order to a machine or a store. [KeepsVersions] is no error: the caller finds it in the holding.
func (r Route) Send(ctx context.Context, to replication.Name, o Order) (h Holding, err error) {
	s, err := r.open(ctx, to, ForgetProtocol, r.Link.Dial)
	if err != nil {
		return h, err
	}
	defer s.Cancel()
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(commitTime)
	if err := s.Send(o); err != nil {
		return h, err
	}
	if err := s.Receive(&h, maxMessage); err != nil {
		return h, err
	}
	if h.No != "" && h.No != KeepsVersions {
		return h, &Denied{h.No}
	}
	return h, nil
}

func (g *Server) serveOrder(ctx context.Context, from transport.Caller, s *transport.Stream) {
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(commitTime)
	var o Order
	if err := s.Receive(&o, maxRequest); err != nil {
		s.Cancel()
		return
	}
	h, err := g.Obey(ctx, from.Peer.Name, o)
	if denied, ok := errors.AsType[*Denied](err); ok {
		g.log.Info("backup not deleted", "peer", from.Peer.Name, "office", o.Office, "err", err)
		h = Holding{No: denied.Why}
	} else if err != nil {
		g.log.Error("backup not deleted", "peer", from.Peer.Name, "office", o.Office, "err", err)
		h = Holding{No: Failed}
	}
	if s.Send(h) != nil {
		s.Cancel()
	}
}

// Obey carries out an order. An office gives orders about its own backup, also to a guardian that has stopped serving
// it. A successor may ask about the backup of a closed office. It may have that deleted once the closed office's key
// is revoked.
func (g *Server) Obey(ctx context.Context, from replication.Name, o Order) (Holding, error) {
	if err := g.mayOrder(from, o); err != nil {
		return Holding{}, err
	}
	if !g.hasFolder(o.Office) {
		if o.Keep != nil {
			return Holding{}, deny(NotHere, nil)
		}
		return g.withRoom(Holding{}), nil
	}
	if o.deletes() {
		v := &visit{g: g, folder: folderName(o.Office), ended: make(chan struct{})}
		if !g.enter(ctx, v) {
			return Holding{}, ctx.Err()
		}
		defer g.leave(v)
	}
	f, err := g.shelf(ctx, o.Office)
	if err != nil {
		return Holding{}, err
	}
	if o.deletes() {
		if err := forget(f, o, g.cfg.Now().Unix()); err != nil {
			return Holding{}, fmt.Errorf("delete backup of %s: %w", o.Office, err)
		}
		g.log.Info("backup dropped by order", "peer", from, "office", o.Office, "streams", len(o.Streams),
			"files", len(o.Files))
	}
	d, err := f.drops()
	if err != nil {
		return Holding{}, err
	}

	h := g.withRoom(holding(f, d))
	keeps, err := g.KeepsVersions(ctx)
	if keeps {
		h.No = KeepsVersions
	}
	return h, err
}

// KeepsVersions tells whether the guardian is a bucket that may still hold what was deleted in it.
func (g *Server) KeepsVersions(ctx context.Context) (bool, error) {
	if g.bucket == nil {
		return false, nil
	}
	b, err := g.bucket()
	versioned, tells := b.(interface {
		KeepsVersions(context.Context) (bool, error)
	})
	if err != nil || !tells {
		return false, err
	}
	return versioned.KeepsVersions(ctx)
}

func (g *Server) withRoom(h Holding) Holding {
	quota, reserve := g.cfg.Limits()
	h.Quota = quota
	dir := g.cfg.Dir
	if g.bucket != nil {
		b, _ := g.bucket() // without it, the room is not known
		folder, ok := b.(interface{ Disk() (string, uint64) })
		if !ok {
			return h
		}
		dir, reserve = folder.Disk()
	}

	if free, err := g.cfg.Free(dir); err == nil && free <= math.MaxInt64 {
		h.Disk = new(int64(free - min(free, reserve)))
	}
	return h
}

func (g *Server) mayOrder(from replication.Name, o Order) error {
	switch {
	case len(o.Files) > MaxNames:
		return deny(TooNew, nil)
	case from == o.Office:
		return nil
	case g.cfg.Succeeds == nil || !g.cfg.Succeeds(from, o.Office):
		return deny(NotServed, nil)
	}
	if p, err := g.cfg.Resolver.Resolve(o.Office); o.deletes() && err == nil && p.Revoked.IsZero() {
		return deny(InService, nil)
	}
	return nil
}
