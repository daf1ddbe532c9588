package backup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/sorting"
	"motcua/node/store/blob"
	"motcua/replication/backupserver"
)

// offer is what remains of a list of sealed files that is being handed over. All papers of ten years take many rounds,
// and must not begin again with each.
type offer struct {
	stream backupserver.StreamID
	listed time.Time
	rest   []blob.Entry // the small ones first
}

// confirmed are the recent files that the guardian of a stream has, with the time at which each was written. A round
// lists the files of the last hour, and a bucket would be asked about each of them again.
type confirmed struct {
	stream  backupserver.StreamID
	written map[digest.Digest]time.Time
}

func (c confirmed) has(f blob.Entry) bool {
	at, ok := c.written[f.Name]
	return ok && at.Equal(f.Modified)
}

// files hands over the sealed files that were written since they were last, the small ones first. Once a week it
// offers all: the guardian may have found some damaged. It does so too after the time has gone back.
func (s *Streamer) files(ctx context.Context, c *backupserver.Session, st *state) error {
	o := &s.offer
	if err := s.renewOffer(ctx, st); err != nil {
		return err
	}
	for yield := s.yielding(ctx, st); len(o.rest) > 0; {
		part := o.rest[:min(batch, len(o.rest))]
		err := s.some(ctx, c, part, yield)
		if err != nil {
			return err
		}
		for _, f := range part {
			if o.listed.Sub(f.Modified) <= slack {
				s.confirmed.written[f.Name] = f.Modified
			}
		}
		if o.rest = o.rest[len(part):]; len(o.rest) > 0 {
			err = yield()
		}
		if err != nil {
			return err
		}
	}
	st.Files, *o = o.listed.Unix(), offer{}
	return st.saveProgress(s.cfg.Dir)
}

// renewOffer adds the files that were written since the offer was listed, or begins one.
func (s *Streamer) renewOffer(ctx context.Context, st *state) error {
	o, now, week := &s.offer, s.cfg.Now(), int64(backupserver.CheckEvery/time.Second)
	goesOn, since := len(o.rest) > 0 && o.stream == st.Head.Stream, time.Unix(st.Files, 0)
	if goesOn {
		since = o.listed
	}
	all := s.offerAll.Swap(false) || !goesOn && st.Files/week != now.Unix()/week
	if since = since.Add(-slack); all || since.After(now) {
		since = time.Unix(0, 0)
	}
	if since.Unix() == 0 || s.confirmed.stream != st.Head.Stream || s.confirmed.written == nil {
		s.confirmed = confirmed{st.Head.Stream, map[digest.Digest]time.Time{}}
	}
	maps.DeleteFunc(s.confirmed.written, func(_ digest.Digest, at time.Time) bool { return at.Before(since) })

	list, err := s.cfg.Blobs.Since(ctx, since)
	if err != nil {
		s.offerAll.CompareAndSwap(false, all)
		return err
	}
	list = slices.DeleteFunc(list, s.confirmed.has)
	if goesOn {
		list = append(list, o.rest...)
	}
	sorting.SortFunc(list, func(a, b blob.Entry) int {
		return cmp.Or(cmp.Compare(a.Size, b.Size), bytes.Compare(a.Name[:], b.Name[:]))
	})
	*o = offer{st.Head.Stream, now, slices.CompactFunc(list, func(a, b blob.Entry) bool { return a.Name == b.Name })}
	return nil
}

// yielding makes a function to be called while files are handed over: each minute, or sooner after work, it cuts the
// next segment, and returns errNewer if there was something for one.
func (s *Streamer) yielding(ctx context.Context, st *state) func() error {
	last, sending := time.Now(), s.sending()
	return func() error {
		if err := sending(); err != nil {
			return err
		}

		now := time.Now()
		if s.urgent.Load() > 0 {
			return errNewer
		}
		workWaits := now.Sub(last) >= fileTurn && s.unsent.Swap(false)
		if !workWaits && now.Sub(last) < every {
			return nil
		}
		last = now
		if s.unwanted != nil && s.unwanted() {
			return errUnwanted
		}
		more, err := s.cut(ctx, st)
		if err == nil && more {
			err = errNewer
		}
		return err
	}
}

// yielder is a file that is read as long as nothing goes before it.
type yielder struct {
	io.ReadSeekCloser
	yield func() error
	moved func(n int) // gives way to the desk
}

func (y yielder) Read(p []byte) (int, error) {
	if err := y.yield(); err != nil {
		return 0, err
	}
	n, err := y.ReadSeekCloser.Read(p)
	y.moved(n)
	return n, err
}

func (s *Streamer) some(ctx context.Context, c *backupserver.Session, part []blob.Entry, yield func() error) error {
	var names []digest.Digest
	for _, f := range part {
		names = append(names, f.Name)
	}
	missing, err := c.Missing(names)
	if err != nil {
		return err
	}
	moved := s.cfg.Blobs.Heavy.Stream(ctx)
	for _, f := range part {
		if !slices.Contains(missing, f.Name) {
			continue
		}
		r, err := s.cfg.Blobs.Raw(ctx, f.Name)
		if errors.Is(err, blob.ErrNotFound) { // swept meanwhile
			continue
		}
		if err == nil {
			err = c.Put(backupserver.File{Name: f.Name, Size: f.Size}, yielder{r, yield, moved})
		}
		if err != nil {
			return err
		}
	}
	return nil
}
