package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
	"motcua/replication/backupserver"
)

// A running node reads its own backup when its disk has damaged a part of the store. It needs no officials for that:
// it has the keys. Nobody else has them, so what opens under them is what this node has written.

// errSending postpones a reading: the backup is about to have more.
var errSending = errors.New("a segment is on its way to the backup target")

// Replay calls each with the dumps of the present stream, oldest first. Together they are the store as it was at the
// version until. It fails with ErrNoBackup where nothing was streamed.
func (s *Streamer) Replay(ctx context.Context, each func(dump io.Reader, until uint64) error) error {
	r := &recall{s: s}
	defer r.hangUp()
	if err := r.begin(ctx); err != nil {
		return err
	}
	if done, err := s.rewrites(); err != nil || done != r.st.Rewrites {
		return errors.Join(err, errSending) // the stream has rows that were destroyed since
	}
	segments, err := r.segments(ctx, r.st.Head)
	for i := 0; i < len(segments) && err == nil; i++ {
		err = r.read(ctx, r.st.Key, segments[i], func(dump io.Reader) error { return each(dump, r.st.Until) })
	}
	return err
}

// Search calls each with the dumps of all streams that this machine can open, newest first, until it has enough. It
// fails with ErrNoBackup where nothing was streamed.
func (s *Streamer) Search(ctx context.Context, each func(dump io.Reader) error, enough func() bool) error {
	r := &recall{s: s}
	defer r.hangUp()
	if err := r.begin(ctx); err != nil {
		return err
	}
	heads, _, err := r.c.Heads(nil)
	if err != nil {
		return err
	}
	for _, h := range heads {
		if err := r.search(ctx, h, each, enough); err != nil || enough() {
			return err
		}
	}
	return nil
}

// recall is one reading of the backup.
type recall struct {
	s       *Streamer
	st      state
	c       *backupserver.Session // nil between visits
	giveWay func() error          // of this visit
}

// reader is a [backupserver.Session], or a recall's [visits].
type reader interface {
	Read(backupserver.Place) ([]signed.Record, error)
	Files(after digest.Digest) ([]backupserver.File, error)
	Get(f backupserver.File, from int64, w io.Writer) error
}

// visits reads the backup in as many visits as it takes to let each round in.
type visits struct {
	r   *recall
	ctx context.Context
}

func (r *recall) in(ctx context.Context) visits { return visits{r, ctx} }

func (v visits) Read(p backupserver.Place) ([]signed.Record, error) {
	if err := v.r.connect(v.ctx); err != nil {
		return nil, err
	}
	return v.r.c.Read(p)
}

func (v visits) Files(after digest.Digest) ([]backupserver.File, error) {
	if err := v.r.connect(v.ctx); err != nil {
		return nil, err
	}
	return v.r.c.Files(after)
}

func (v visits) Get(f backupserver.File, from int64, w io.Writer) error {
	if f.Size > largeFile { // the caller reads it through next
		defer v.r.hangUp()
	}

	for {
		if err := v.r.connect(v.ctx); err != nil {
			return err
		}
		got := &counter{w: w, then: v.r.giveWay}
		if err := v.r.c.Get(f, from, got); !errors.Is(err, errNewer) {
			return err
		}

		from += got.n
		v.r.hangUp()
	}
}

func (r *recall) begin(ctx context.Context) (err error) {
	if r.st, err = r.s.loadState(); err != nil {
		return err
	}
	switch {
	case r.st.Start == nil:
		return ErrNoBackup
	case r.st.Next != nil:
		return errSending
	}
	return r.connect(ctx)
}

// connect makes ready for one more question.
func (r *recall) connect(ctx context.Context) error {
	if r.c != nil && r.giveWay() == nil {
		return nil
	}
	r.hangUp()
	if err := r.s.visit(ctx); err != nil {
		return err
	}
	c, err := r.s.route().Dial(ctx, r.st.Guardian)
	if err != nil {
		r.s.leave()
		return fmt.Errorf("read backup at %s: %w", r.st.Guardian, err)
	}
	r.c, r.giveWay = c, r.s.visiting.givingWay()
	return nil
}

func (r *recall) hangUp() {
	if r.c != nil {
		r.c.Close()
		r.c = nil
		r.s.leave()
	}
}

func (r *recall) search(
	ctx context.Context, h backupserver.Head, each func(io.Reader) error, enough func() bool,
) error {
	if err := r.connect(ctx); err != nil {
		return err
	}
	key, ours, err := r.keyOf(h)
	if err != nil || !ours {
		return err
	}
	segments, err := r.segments(ctx, h)
	for _, seg := range slices.Backward(segments) {
		if err = r.read(ctx, key, seg, each); errors.Is(err, encrypt.ErrOpen) {
			r.s.log.Error("a segment of the backup is damaged at the backup target", "guardian", r.st.Guardian)
			err = nil
		}
		if err != nil || enough() {
			break
		}
	}
	return err
}

// keyOf returns the data key of a stream that this machine has begun with keys that it still has.
func (r *recall) keyOf(h backupserver.Head) (key encrypt.Key, ours bool, err error) {
	if h.Stream == r.st.Head.Stream {
		return r.st.Key, true, nil
	}
	records, err := r.c.Read(backupserver.Place{Stream: h.Stream})
	if err != nil || len(records) == 0 {
		return key, false, err
	}
	start, err := backupserver.ReadStart(records[0])
	for _, id := range r.s.cfg.Ring.All() {
		if err == nil && records[0].Verify(id.Sign.Public(), backupserver.StartLabel) == nil {
			key, err = id.Seal.OpenKey(backupserver.Purpose, start.Own)
			return key, err == nil, err
		}
	}
	return key, false, err
}

// segments lists a stream up to a head. Each record names the one before, so the head vouches for all.
func (r *recall) segments(ctx context.Context, h backupserver.Head) (out []backupserver.Segment, err error) {
	var last backupserver.Head
	for last.Number < min(h.Number, 2*maxSegments) {
		records, err := r.in(ctx).Read(backupserver.Place{Stream: h.Stream, Number: last.Number + 1})
		if err != nil {
			return nil, err
		}
		for _, rec := range records[:min(uint64(len(records)), h.Number-last.Number)] {
			seg, err := backupserver.ReadSegment(rec)
			if err != nil || seg.Number != last.Number+1 || last.Number > 0 && seg.Prev != last.ID {
				return nil, fmt.Errorf("record %d of the backup: %w", last.Number+1, backupserver.ErrMalformed)
			}
			last, out = seg.After(rec.ID()), append(out, seg)
		}
	}
	if h.Number > 0 && last.ID != h.ID {
		return nil, fmt.Errorf("the backup does not end with its head: %w", backupserver.ErrMalformed)
	}
	return out, nil
}

// read fetches a segment and opens it on the way: nothing of it is written to the disk.
func (r *recall) read(
	ctx context.Context, stream encrypt.Key, seg backupserver.Segment, each func(io.Reader) error,
) error {
	key, err := segmentKey(stream, seg.Salt, seg.Number)
	if err != nil {
		return err
	}
	sealed, w := io.Pipe()
	go func() { w.CloseWithError(r.in(ctx).Get(fileOf(seg), 0, w)) }()
	rows, err := openRows(key, sealed)
	if err == nil {
		err = each(rows)
	}
	if _, broken := io.Copy(io.Discard, sealed); broken != nil { // the next answer follows the whole file
		return broken
	}
	return err
}
