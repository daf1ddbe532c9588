package guardian

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"motcua/replication/guardian"
)

// Round brings the guardian up to date: what was cut before, what was written since, and the sealed files.
// Sealed files may take days on a slow line: what is written meanwhile goes before them.
func (s *Streamer) Round(ctx context.Context) error {
	if s.cfg.Before != nil {
		s.cfg.Before(ctx)
	}
	st, err := s.loadState()
	if err == nil {
		err = s.round(ctx, &st)
	}
	for errors.Is(err, errNewer) {
		err = s.round(ctx, &st)
	}
	s.note(st, err)
	if err == nil {
		s.keepPatience()
		if s.next != nil {
			s.measure(ctx, st.Guardian)
		}
		s.streamed.Send()
		s.settled.Send()
	}
	return err
}

func (s *Streamer) round(ctx context.Context, st *state) error {
	if err := s.visit(ctx); err != nil {
		return err
	}
	defer s.leave()

	now, err := s.loadState() // a move may have ended meanwhile
	if err != nil {
		return err
	}
	*st = now
	if err := s.outdated(st); err != nil && !errors.Is(err, errNewer) { // also while the guardian is out of reach
		return err
	}

	s.met = time.Time{}
	saved := st.sum()
	c, heads, err := s.meet(ctx, st)
	if err != nil {
		return err
	}
	defer c.Close()

	if err := s.agree(c, st, heads); err != nil {
		return err
	}
	if st.sum() != saved {
		if err := st.save(s.cfg.Dir); err != nil {
			return err
		}
	}
	s.spare(ctx, st, heads)
	if err := s.push(c, st); err != nil {
		return err
	}

	more, err := s.cut(ctx, st)
	if err == nil && more {
		err = s.push(c, st)
	}
	if err != nil {
		return err
	}

	if err := s.files(ctx, c, st); err != nil {
		return err
	}
	s.met = s.cfg.Now()
	return nil
}

// goesOn tells whether the stream of a state may get further segments, after so many rewrites of the store.
func (s *Streamer) goesOn(st state, rewrites uint64) bool {
	_, sealing, known := s.cfg.Key.Now()
	sameKeys := known && st.Recovery == sealing.ID() && st.Signer == s.cfg.Ring.Now().Sign.Public().ID()
	return sameKeys && st.Start != nil && st.Head.Number < compactAt && st.Rewrites == rewrites
}

// agree makes sure that the guardian's stream is ours, as far as we know it; otherwise another begins.
func (s *Streamer) agree(c *guardian.Session, st *state, heads []guardian.Head) error {
	if _, _, known := s.cfg.Key.Now(); !known {
		return ErrNoKey
	}
	done, err := s.rewrites()
	if err != nil {
		return err
	}

	i := slices.IndexFunc(heads, func(h guardian.Head) bool { return h.Stream == st.Head.Stream })
	if st.Rewrites != done && st.Head.Number == 0 && (i < 0 || heads[i].Number == 0) {
		// A stream without a segment serves again: each further one pushes an older one out, which may be whole.
		st.Rewrites, st.Next = done, nil
	}

	if !s.anew.Swap(false) && s.goesOn(*st, done) {
		switch {
		case i >= 0 && heads[i].ID == st.Head.ID:
			return nil
		case i >= 0 && st.Next != nil && heads[i].ID == st.Next.ID():
			return s.advance(st)
		case i < 0 && st.Head.Number == 0: // it was made, and not handed over yet
			return c.Start(*st.Start)
		}
		s.log.Warn("the guardian has another backup than this folder remembers: a new one begins", "guardian", st.Guardian)
	}

	if err := s.roomForStream(heads); err != nil {
		return err
	}
	if err := s.begin(st); err != nil {
		return err
	}
	return c.Start(*st.Start)
}

// push hands over the segment that was cut, if there is one.
func (s *Streamer) push(c *guardian.Session, st *state) error {
	if st.Next == nil {
		return nil
	}
	f, err := os.OpenFile(filepath.Join(s.cfg.Dir, segmentFile), os.O_CREATE|os.O_RDONLY, 0o600)
	if err != nil {
		return err
	}
	if err := whole(f, st.NextFile); err != nil {
		s.log.Warn("a segment that waited is damaged: it is cut again", "path", f.Name())
		st.Next = nil
		return errors.Join(f.Close(), st.save(s.cfg.Dir))
	}
	if err := c.Put(st.NextFile, f); err != nil {
		return err
	}
	if err := c.Append(*st.Next); err != nil {
		return err
	}
	// A crash here: the guardian's head is the segment that we remember as the next.
	return s.advance(st)
}

func (s *Streamer) advance(st *state) error {
	if err := st.confirmNext(); err != nil {
		return err
	}
	if err := st.saveProgress(s.cfg.Dir); err != nil {
		return err
	}
	s.note(*st, nil) // the files that follow may take long
	return os.WriteFile(filepath.Join(s.cfg.Dir, segmentFile), nil, 0o600)
}
