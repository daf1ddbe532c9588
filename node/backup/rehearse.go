package backup

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/node/store"
	"motcua/replication/backupserver"
)

// ErrBroken is wrapped by errors for which the backup is to blame, and not the line or this machine.
var ErrBroken = errors.New("the backup does not restore")

func blame(err error) error {
	if isDenial(err, backupserver.NotHere) || errors.Is(err, errAltered) ||
		errors.Is(err, backupserver.ErrMalformed) || errors.Is(err, encrypt.ErrOpen) || errors.Is(err, store.ErrDump) {
		return fmt.Errorf("%w: %w", ErrBroken, err)
	}
	return err
}

// Rehearse restores this node's backup as a new machine would, but with the node's own key in place of the officials'
// answer. It restores the state at a time, or the newest for the zero time. Streaming goes on between its questions.
func (s *Streamer) Rehearse(ctx context.Context, o Opening, at time.Time) (Found, error) {
	r := &recall{s: s}
	b, key, err := r.fetch(ctx, Source{Dir: o.Dir, Self: o.Self, Resolver: o.Resolver, At: at})
	r.hangUp()
	f := Found{Guardian: r.st.Guardian}
	if err == nil {
		f.Segments = len(b.segments)
		f.Until, err = o.open(ctx, key)
	}
	return f, blame(err)
}

// fetch brings records and segments into the folder of a source, and returns the key that opens them.
func (r *recall) fetch(ctx context.Context, from Source) (b *backup, key encrypt.Key, err error) {
	if r.st, err = r.s.loadState(); err != nil {
		return nil, key, err
	}
	if r.st.Head.Number == 0 {
		return nil, key, ErrNoBackup
	}
	if err := r.connect(ctx); err != nil {
		return nil, key, err
	}
	heads, _, err := r.c.Heads(nil)
	if err != nil {
		return nil, key, err
	}
	head, err := from.chooseAmong(r.c, heads)
	switch {
	case err != nil:
		return nil, key, err
	case from.At.IsZero() && head.Made < r.st.Head.Made:
		return nil, key, fmt.Errorf("%w: the backup target has lost what was streamed last", ErrBroken)
	case head.Number == 0:
		return nil, key, ErrTooEarly
	}
	key, ours, err := r.keyOf(head)
	if err == nil && !ours {
		err = errors.New("an earlier machine has made the backup of that time: only the officials can open it")
	}
	if err == nil {
		b, err = r.download(ctx, from, head)
	}
	return b, key, err
}

// download brings the records and segments of a stream into the folder of a source.
func (r *recall) download(ctx context.Context, from Source, head backupserver.Head) (*backup, error) {
	b, err := from.records(r.in(ctx), head)
	if err != nil {
		return nil, err
	}

	// The files and the store made of them lie side by side, and must leave the counter its room.
	sealed := int64(0)
	for _, file := range b.files() {
		sealed += file.Size
	}
	need := uint64(reserve + sealed + 2*max(sealed, r.st.Plain))
	if !r.s.cfg.Store.HasRoom(need) {
		return nil, fmt.Errorf("it needs %d MiB of the disk: free some space", need>>20)
	}
	for _, file := range b.files() {
		if err := from.download(ctx, r.in(ctx), file); err != nil {
			return nil, err
		}
	}
	return b, nil
}

// Papers lists the sealed files that the guardian keeps for this office.
func (s *Streamer) Papers(ctx context.Context) (_ []backupserver.File, err error) {
	r := &recall{s: s}
	defer r.hangUp()
	if r.st, err = s.loadState(); err != nil {
		return nil, err
	}
	return attachments(r.in(ctx))
}

// CheckPaper fetches a sealed file. The error wraps ErrBroken if it is not the one that was streamed.
func (s *Streamer) CheckPaper(ctx context.Context, f backupserver.File) error {
	sum := sha256.New()
	err := s.File(ctx, f.Name, f.Size, sum)
	if err == nil && digest.Digest(sum.Sum(nil)) != f.Name {
		err = fmt.Errorf("file %s %w", f.Name.Short(), errAltered)
	}

	err = blame(err)
	if errors.Is(err, ErrBroken) {
		s.offerAll.Store(true)
	}
	return err
}

// ErrTooEarly is returned for a point in time before the oldest backup that is kept.
var ErrTooEarly = errors.New("no backup that is kept goes back to that time; name a later one")

// chooseAmong returns the last segment that a guardian has, or the last that was cut by s.At. Number is 0 for none.
func (s Source) chooseAmong(c *backupserver.Session, heads []backupserver.Head) (best backupserver.Head, err error) {
	if s.Point != "" {
		return s.headOfPoint(c, heads)
	}
	for _, h := range slices.Backward(heads) {
		if !s.At.IsZero() && h.Made > s.At.Unix() {
			if h, err = headAt(c, h, s.At); err != nil {
				return best, err
			}
		}
		if h.Number > 0 && h.Made >= best.Made {
			best = h
		}
	}
	return best, err
}

// headAt finds by halving where a stream stood at a time. The records are verified when they are fetched.
func headAt(c *backupserver.Session, last backupserver.Head, at time.Time) (h backupserver.Head, _ error) {
	for low, high := uint64(0), last.Number; high-low > 1; {
		middle := low + (high-low)/2
		then, err := headOf(c, last.Stream, middle)
		if err != nil {
			return h, err
		}
		if then.Made > at.Unix() {
			high = middle
		} else {
			low, h = middle, then
		}
	}
	return h, nil
}

// headOf reads where a stream stood after the segment with this number.
func headOf(c *backupserver.Session, stream backupserver.StreamID, number uint64) (backupserver.Head, error) {
	records, err := c.Read(backupserver.Place{Stream: stream, Number: number})
	if err != nil {
		return backupserver.Head{}, err
	}

	segment, err := backupserver.ReadSegment(records[0])
	return segment.After(records[0].ID()), err
}
