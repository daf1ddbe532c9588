package standby

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory/input"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/replication/storage/disk"
	"motcua/replication/transport"
)

const maxHello = 1 << 10

var errUnknown = errors.New("the office does not know this machine: it was dropped, or another was invited")

// serve answers one stream of a follower.
func (p *Primary) serve(ctx context.Context, from transport.Caller, s *transport.Stream) {
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(answerTime)
	var h hello
	if s.Receive(&h, maxHello) != nil {
		return
	}
	key := machinekey.TLSID(from.TLSPoint)
	if err := p.change(func(st *primaryState) error { return st.admit(key, h) }); err != nil {
		_ = s.Send(welcome{Refusal: err.Error()})
		return
	}
	w := p.welcome()
	err := s.Send(w)
	switch {
	case err != nil:
	case h.Purpose == toJoin:
		p.node.Log.Warn("a machine has used the invitation, and may fetch the office", "addr", from.Addr)
	case h.Purpose == toBeat:
		err = p.beat(ctx, s)
	case h.Purpose == toFollow && w.Left == 0:
		err = (&feeder{p: p, s: s, key: key, listed: map[string]file{}}).feed(ctx)
	}
	if err != nil && ctx.Err() == nil {
		p.node.Log.Debug("a stream of the standby has ended", "err", err)
	}
}

// admit judges a hello, and notes what follows from it.
func (s *primaryState) admit(key digest.Digest, h hello) error {
	switch {
	case s.Forced:
		return errLeft
	case key != s.Key && h.Purpose != toJoin:
		return errUnknown
	case key != s.Key && (s.Secret != digest.Of(h.Secret) || time.Now().After(s.Expires)):
		return errors.New("the invitation is used, replaced or over 24 hours old; make another at the office")
	case h.Purpose == toJoin:
		s.Key, s.Addr, s.Secret, s.Expires = key, input.Line(h.Addr), digest.Digest{}, time.Time{}
	case h.Purpose == toFollow:
		s.Leased = !s.Move
	case h.Purpose == toConfirm:
		s.Told = !s.Left.IsZero()
	}
	return nil
}

func (p *Primary) welcome() welcome {
	s := p.now()
	if s.Left.IsZero() {
		return welcome{Term: s.Term}
	}
	return welcome{Term: s.Term, Left: s.Left.Unix()}
}

// beat sends heartbeats. Each answer renews the lease from the time of the question.
func (p *Primary) beat(ctx context.Context, s *transport.Stream) error {
	for {
		asked := time.Now()
		var l lag
		if err := s.Send(heartbeat{Signed: signedIn(p.node.Store), Key: p.key()}); err != nil {
			return err
		}
		if err := s.Receive(&l, maxHello); err != nil {
			return err
		}
		p.renew(asked)
		p.mu.Lock()
		p.heard, p.lag = time.Now(), l
		p.mu.Unlock()
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(every):
		}
	}
}

// feeder answers the requests of one stream.
type feeder struct {
	p      *Primary
	s      *transport.Stream
	key    digest.Digest   // of the follower
	listed map[string]file // what it has been told
	unpin  func()          // of the version that it has been sent
	resume func()          // nil unless the office is paused for it
}

func (f *feeder) feed(ctx context.Context) error {
	f.unpin = func() {}
	defer func() {
		if f.unpin(); f.resume != nil {
			f.resume()
		}
	}()
	for {
		var q request
		f.s.SetStall(0) // the follower may be busy with what it has got
		if err := f.s.Receive(&q, maxMessage); err != nil {
			return err
		}
		f.s.SetStall(stallTime)
		if err := f.answer(ctx, q); err != nil {
			f.s.Cancel() // a body that breaks off must not pass for a whole one
			return err
		}
	}
}

func (f *feeder) answer(ctx context.Context, q request) (err error) {
	if f.p.now().Key != f.key { // another invitation has replaced it since its hello
		return errUnknown
	}
	switch q.Want {
	case wantRows:
		return f.rows(ctx, q)
	case wantList:
		return f.list(q.Thorough)
	case wantFiles:
		for i := 0; i < len(q.Files) && err == nil; i++ {
			err = f.file(q.Files[i])
		}
		return err
	case wantPapers:
		for i := 0; i < len(q.Papers) && err == nil; i++ {
			err = f.paper(ctx, q.Papers[i])
		}
		return err
	case wantPause:
		return f.pause(ctx)
	case wantOffice:
		return f.leave()
	}
	return fmt.Errorf("request of kind %d: run the same version on both machines", q.Want)
}

// generation changes whenever changes since an earlier version would not tell everything.
func generation(s *store.Store) (string, error) {
	place, err := s.Place()
	if err != nil {
		return "", err
	}
	var rewrites, repairs uint64
	err = s.View(func(t *store.Tx) (err error) {
		if _, rewrites, err = t.Rewrites(); err == nil {
			repairs, err = t.Repairs()
		}
		return err
	})
	return fmt.Sprint(place, "/", rewrites, "/", repairs), err
}

func (f *feeder) rows(ctx context.Context, q request) error {
	rows, last := f.p.node.Store, part{Last: true}
	now, err := generation(rows)
	if err != nil {
		return err
	}
	since := q.From.Version
	if q.From.Generation != now {
		since = 0
	}
	if !q.Thorough && rows.Unchanged(since) {
		return f.s.Send(rowsHead{Unchanged: true})
	}
	defer f.unpin()
	f.unpin = rows.Pin()
	if err := f.s.Send(rowsHead{Whole: since == 0}); err != nil {
		return err
	}
	w := bufio.NewWriterSize(bodyWriter{f.s}, partSize)
	if q.Thorough {
		last.Until.Version, last.Rows, err = rows.DumpAndCount(ctx, w, since)
	} else {
		last.Until.Version, _, err = rows.Dump(ctx, w, since)
	}
	if err := errors.Join(err, w.Flush()); err != nil {
		return err
	}
	if last.Until.Generation, err = generation(rows); err != nil || last.Until.Generation != now {
		return errors.Join(err, errors.New("the database was written anew meanwhile"))
	}
	if last.Until.Version < since { // the folder was put back to an earlier state
		last.Rows = -1
	}
	return f.s.Send(last)
}

func (f *feeder) list(thorough bool) error {
	now, err := list(f.p.dir, thorough)
	if err != nil {
		f.p.node.Log.Error("the data folder cannot be copied to the other machine", "err", err)
		return err
	}
	for some := range slices.Chunk(changes(f.listed, now, thorough), atOnce) {
		if err := f.s.Send(part{Files: some}); err != nil {
			return err
		}
	}
	return f.s.Send(part{Last: true})
}

func (f *feeder) file(name string) error {
	if _, ok := f.listed[name]; !ok {
		return fmt.Errorf("file %q was not listed", name)
	}
	r, err := disk.Open(filepath.Join(f.p.dir, name))
	if errors.Is(err, fs.ErrNotExist) {
		return f.s.Send(part{Last: true, Missing: true})
	}
	if err != nil {
		f.p.node.Log.Error("a file cannot be copied to the other machine", "err", err)
		return err
	}
	defer r.Close()
	return f.send(r)
}

func (f *feeder) paper(ctx context.Context, name digest.Digest) error {
	r, err := f.p.node.Blobs.Raw(ctx, name)
	if errors.Is(err, blob.ErrNotFound) {
		return f.s.Send(part{Last: true, Missing: true})
	}
	if err != nil {
		return err
	}
	defer r.Close()
	size, errEnd := r.Seek(0, io.SeekEnd)
	_, errStart := r.Seek(0, io.SeekStart)
	if err := errors.Join(errEnd, errStart, f.s.Send(part{Size: size})); err != nil {
		return err
	}
	return f.send(r)
}

func (f *feeder) send(r io.Reader) error {
	if _, err := io.Copy(bodyWriter{f.s}, r); err != nil {
		return err
	}
	return f.s.Send(part{Last: true})
}

// pause begins a hand-over. Whatever was acknowledged before it is in the next dump.
func (f *feeder) pause(ctx context.Context) error {
	if f.resume == nil {
		resume, limit := f.p.pause(), time.AfterFunc(pauseTime, f.s.Cancel)
		f.resume = func() { limit.Stop(); resume() }
	}
	// Updates under way must be in that dump too: the courier may send what they commit, though nobody is answered.
	if err := f.p.node.Store.Probe(ctx); err != nil {
		return err
	}
	return f.s.Send(f.p.welcome())
}

// leave ends a hand-over.
func (f *feeder) leave() error {
	// A crash before this lets the office go on here. After it, the next start only tells the follower.
	err := f.p.change(func(s *primaryState) error {
		if f.resume == nil || s.Key != f.key || s.Forced {
			return errUnknown
		}
		s.Left = time.Now()
		return nil
	})
	if err != nil {
		return err
	}
	return f.s.Send(f.p.welcome())
}
