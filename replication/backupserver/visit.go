package backupserver

import (
	"context"
	"errors"
	"io"
	"time"

	"motcua/crypto/signed"
	"motcua/replication"
	"motcua/replication/storage/disk"
	"motcua/replication/transport"
)

// The times of a transfer.
const (
	stallTime  = 20 * time.Second
	commitTime = 2 * time.Minute
)

// passingReserve is how many bytes of its disk a server leaves free while a file passes to a store.
const passingReserve = 1 << 30

// visit is one machine's conversation with its guardian.
type visit struct {
	g      *Server
	office replication.Name
	f      shelf // zero: it is not served, but may ask for the key
	s      *transport.Stream
	ended  chan struct{}

	folder      string
	drops       drops // as they were when the request came
	readDrops   bool  // in this visit
	seesDropped bool
	seen        *sighting // the lease of a store, as it was when the machine called
}

// enter lets one machine of an office in at a time: the newest, as an earlier visit may be over without our having
// heard of it.
func (g *Server) enter(ctx context.Context, v *visit) bool {
	for {
		g.mu.Lock()
		old := g.visits[v.folder]
		if old == nil {
			g.visits[v.folder] = v
			g.mu.Unlock()
			return true
		}
		g.mu.Unlock()
		if old.s != nil { // an order is carried out to its end
			old.s.Cancel()
		}
		select {
		case <-old.ended:
		case <-ctx.Done():
			return false
		}
	}
}

func (g *Server) leave(v *visit) {
	g.mu.Lock()
	delete(g.visits, v.folder)
	g.mu.Unlock()
	close(v.ended)
}

// alone does the guardian's own work on a folder, as a visit that no machine ends.
func (g *Server) alone(ctx context.Context, folder string, do func(*visit) error) (err error) {
	v := &visit{g: g, folder: folder, ended: make(chan struct{})}
	if !g.enter(ctx, v) {
		return ctx.Err()
	}
	defer g.leave(v)

	if v.f, err = g.shelfIn(ctx, folder, nil); err != nil {
		return err
	}
	return do(v)
}

// open makes the shelf ready for a request.
func (v *visit) open(ctx context.Context, q Request) (err error) {
	if v.f.tally == nil {
		if v.f, err = v.g.shelfIn(ctx, v.folder, v.seen); err != nil {
			return err
		}
	}
	if q.Start != nil || q.Put != nil || q.Append != nil {
		if err := v.f.hold(); err != nil {
			return err
		}
	}

	// A server of 0.5 changes the drops without taking the lease. Only a plain round can do without knowing that.
	plainRound := q.Heads || q.Append != nil || q.Put != nil && q.Put.Segment
	if v.f.recentDrops == nil || !plainRound && !v.readDrops {
		d, err := v.f.drops()
		if err != nil {
			return err
		}
		v.f.recentDrops = &d
		v.readDrops = true
	}
	v.drops = *v.f.recentDrops
	return nil
}

func (g *Server) serve(ctx context.Context, from transport.Caller, s *transport.Stream) {
	g.converse(ctx, from, s, nil)
}

func (g *Server) converse(ctx context.Context, from transport.Caller, s *transport.Stream, seen *sighting) {
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(commitTime)
	v := &visit{
		g: g, office: from.Peer.Name, folder: folderName(from.Peer.Name), s: s, ended: make(chan struct{}), seen: seen,
	}
	if !g.enter(ctx, v) {
		return
	}
	defer g.leave(v)
	for {
		var q Request
		if err := s.Receive(&q, maxRequest); err != nil {
			s.Cancel()
			return
		}
		r, err := v.answer(ctx, q)
		if errors.Is(err, disk.ErrFull) {
			err = deny(Full, err)
		}
		if err != nil {
			denied, ok := errors.AsType[*Denied](err)
			if !ok {
				g.log.Error("backup not served", "peer", v.office, "err", err)
				denied = &Denied{Failed}
			} else {
				g.log.Info("backup refused", "peer", v.office, "err", err)
			}
			r = Reply{No: denied.Why}
		}
		if s.Send(r) != nil || err != nil && q.Put != nil { // bytes that nobody wants may be under way
			return
		}
		if err == nil && q.Get != nil && v.give(*q.Get, r.Size) != nil {
			s.Cancel()
			return
		}
	}
}

func (v *visit) answer(ctx context.Context, q Request) (r Reply, err error) {
	if k := v.g.cfg.Key; k != nil && (q.Heads || q.Key != nil) {
		if err := k.TakeFromPeer(q.Key); err != nil {
			v.g.log.Error("the older key for backups stays in force", "err", err)
		}
		if own := k.Record(); own != nil && (q.Key == nil || q.Key.ID() != own.ID()) {
			r.Key = own
		}
	}
	if !v.g.serves(v.office) {
		if q.Heads || q.Key != nil {
			return r, nil
		}
		return r, deny(NotServed, nil)
	}
	if err := v.open(ctx, q); err != nil {
		return r, err
	}
	switch {
	case q.Heads:
		v.seesDropped = v.seesDropped || q.Dropped
		r.Heads = v.f.live(v.hidden())
	case q.Start != nil:
		err = v.start(*q.Start)
	case q.Append != nil:
		err = v.append(*q.Append)
	case len(q.Missing) > 0 && len(q.Missing) <= MaxNames:
		if err := v.revive(q.Missing...); err != nil {
			return r, err
		}
		r.Missing, err = missing(v.f, q.Missing)
	case q.Put != nil:
		return v.take(*q.Put)
	case q.Read != nil:
		if q.Read.Number == 0 {
			v.g.checkSoon(v.office)
		}
		r.Records, err = readFrom(v.f, *q.Read)
	case q.Files != nil:
		r.Files, err = v.files(*q.Files)
	case q.Get != nil:
		var ok bool
		r.Size, ok, err = v.f.has(q.Get.Name, q.Get.Segment)
		if err == nil && (!ok || q.Get.From < 0 || q.Get.From > r.Size) {
			err = deny(NotHere, nil)
		}
	case q.Key == nil:
		err = deny(TooNew, nil)
	}
	return r, err
}

// genuine checks that the office has signed a record, by a key that is trusted now.
func (v *visit) genuine(r signed.Record, label string) error {
	signer, err := replication.SignerOf(v.g.cfg.Resolver, v.office, r.Signer)
	if err == nil && (signer.Keys == nil || !signer.Revoked.IsZero()) {
		err = replication.ErrUnknown
	}
	if err == nil {
		err = r.Verify(signer.Keys.Sign, label)
	}
	if err != nil {
		return deny(NotGenuine, err)
	}
	return nil
}

func (v *visit) space(bytes int64) error {
	_, reserve := v.g.cfg.Limits()
	if v.g.bucket != nil {
		reserve = min(reserve, passingReserve)
	}
	if err := disk.Room(v.g.cfg.Dir, reserve+uint64(max(0, bytes)), v.g.cfg.Free); err != nil {
		return deny(Full, err)
	}
	return nil
}

func (v *visit) start(r signed.Record) error {
	s, err := ReadStart(r)
	if err != nil || s.Office != v.office {
		return deny(NotGenuine, err)
	}
	if err := errors.Join(v.genuine(r, StartLabel), v.space(0), v.admit(Place{s.Stream, 0})); err != nil {
		return err
	}
	v.f.Lock()
	defer v.f.Unlock()
	if _, begun := v.f.head(s.Stream); begun {
		old, err := v.f.read(Place{s.Stream, 0})
		if err == nil && old.ID() != r.ID() {
			err = deny(OutOfTurn, nil)
		}
		return err // nil: said before
	}
	if err := v.trim(); err != nil {
		return err
	}
	if err := v.f.put(Place{s.Stream, 0}, r, s.Head(r.ID())); err != nil {
		return err
	}
	v.g.log.Info("backup begun", "peer", v.office)
	return nil
}

func (v *visit) append(r signed.Record) error {
	s, err := ReadSegment(r)
	if err != nil {
		return deny(NotGenuine, err)
	}
	if err := v.genuine(r, SegmentLabel); err != nil {
		return err
	}
	v.f.Lock()
	defer v.f.Unlock()
	h, ok := v.f.head(s.Stream)
	switch size, held, err := v.f.has(s.File, true); {
	case err != nil:
		return err
	case ok && h.ID == r.ID():
		return nil // said before
	case !ok || !s.Follows(v.office, h):
		return deny(OutOfTurn, nil)
	case !held || size != s.Size:
		return deny(NotHere, nil)
	}
	if err := v.admit(Place{s.Stream, s.Number}); err != nil {
		return err
	}
	return v.f.put(Place{s.Stream, s.Number}, r, s.After(r.ID()))
}

// take takes a file in. Its reply is sent twice: where to go on, and that it is done.
func (v *visit) take(file File) (Reply, error) {
	if err := v.revive(file.Name); err != nil {
		return Reply{}, err
	}
	// A store hardly ever has a segment already, so a small one is taken without the request that would tell.
	if unasked := v.f.store != nil && file.Segment && file.Size <= smallFile; !unasked {
		if size, ok, err := v.f.has(file.Name, file.Segment); ok || err != nil {
			return Reply{Have: true, Size: size}, err
		}
	}
	quota, _ := v.g.cfg.Limits()
	from := min(v.f.parts.begun(file.Name), file.Size)
	if err := errors.Join(v.space(file.Size-from), v.f.parts.room(file, quota-v.f.bytes())); err != nil {
		return Reply{}, err
	}
	if err := v.s.Send(Reply{From: from}); err != nil {
		return Reply{}, err
	}
	v.s.SetStall(stallTime)
	err := v.f.fill(file, from, v.s)
	v.s.SetStall(commitTime)
	return Reply{Have: true, Size: file.Size}, err
}

// give sends the bytes of a file.
func (v *visit) give(q Range, size int64) error {
	if q.From == size {
		return nil
	}
	f, err := v.f.open(q)
	if err != nil {
		return err
	}
	defer f.Close()
	v.s.SetStall(stallTime)
	defer v.s.SetStall(commitTime)
	if _, err = io.CopyN(v.s, f, size-q.From); err == nil {
		_, err = io.Copy(io.Discard, f) // a store checks the file at its end
	}
	return err
}
