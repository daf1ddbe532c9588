package backup

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"time"

	"motcua/replication/backupserver"
)

// Round brings the guardian up to date: what was cut before, what was written since, and the sealed files.
// Sealed files may take days on a slow line: what is written meanwhile goes before them.
func (s *Streamer) Round(ctx context.Context) error {
	if s.cfg.Before != nil {
		s.cfg.Before(ctx)
	}
	st, err := s.loadState()
	for again := err == nil; again; again = errors.Is(err, errNewer) {
		err = s.round(ctx, &st)
		if errors.Is(err, errLongCut) {
			err = s.cutAside(ctx, &st)
		}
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

// cutAside cuts a segment of the second stream between two visits, so that the present one goes on meanwhile.
func (s *Streamer) cutAside(ctx context.Context, st *state) error {
	more, err := s.cut(ctx, st)
	if err == nil && !more && st.Head.Number == 0 { // the store is empty
		return errNotYet
	}
	return cmp.Or(err, errNewer)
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
	if err := s.dropWaiting(*st); err != nil { // also while the guardian is out of reach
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
	if s.present == nil {
		s.spare(ctx, st, heads)
	}
	if err := s.push(c, st); err != nil {
		return err
	}

	if s.next == nil && s.beginning(*st) {
		return errLongCut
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

// agree makes sure that the guardian's stream is ours, as far as we know it; otherwise another begins.
func (s *Streamer) agree(c *backupserver.Session, st *state, heads []backupserver.Head) error {
	if _, _, known := s.cfg.Key.Now(); !known {
		return ErrNoKey
	}
	goesOn, err := s.goesOn(*st)
	if err != nil {
		return err
	}

	if goesOn {
		switch i := slices.IndexFunc(heads, func(h backupserver.Head) bool { return h.Stream == st.Head.Stream }); {
		case i >= 0 && heads[i].ID == st.Head.ID:
			return nil
		case i >= 0 && st.Next != nil && heads[i].ID == st.Next.ID():
			return s.advance(st)
		case i < 0 && st.Head.Number == 0: // it was made, and not handed over yet
			return s.start(c, *st)
		}
		s.log.Warn("the guardian has another backup than this folder remembers: a new one begins", "guardian", st.Guardian)
	}

	if err := s.roomForStream(heads); err != nil {
		return err
	}
	if err := s.begin(st); err != nil {
		return err
	}
	return s.start(c, *st)
}

func (s *Streamer) start(c *backupserver.Session, st state) error {
	if err := s.announce(st); err != nil {
		return err
	}
	return c.Start(*st.Start)
}

// push hands over the segment that was cut, if there is one. It goes on where it broke off.
func (s *Streamer) push(c *backupserver.Session, st *state) error {
	if st.Next == nil {
		return nil
	}
	if !s.seemsWhole(st.NextFile) || st.Next.Signer != s.signer() {
		st.Next = nil // it is cut again
		return st.save(s.cfg.Dir)
	}

	if err := s.put(c, st.NextFile); err != nil {
		return err
	}
	if err := s.announce(*st); err != nil {
		return err
	}
	if err := c.Append(*st.Next); err != nil {
		return err
	}
	// A crash here: the guardian's head is the segment that we remember as the next.
	return s.advance(st)
}

// seemsWhole checks the file of the segment that waits. Reading a large one for each turn would hold up the rounds.
func (s *Streamer) seemsWhole(file backupserver.File) bool {
	f, err := os.Open(s.path(segmentFile))
	if err != nil {
		return false
	}
	defer f.Close()

	if file.Size <= largeFile {
		return whole(f, file) == nil
	}
	info, err := f.Stat()
	return err == nil && info.Size() == file.Size
}

// put sends the file of the segment that waits. One that the guardian finds damaged is cut again.
func (s *Streamer) put(c *backupserver.Session, file backupserver.File) error {
	f, err := os.Open(s.path(segmentFile))
	if err != nil {
		return err
	}
	err = c.Put(file, yielder{f, s.sending(), func(int) {}})
	if isDenial(err, backupserver.NotGenuine) {
		return errors.Join(err, s.remove(segmentFile))
	}
	return err
}

// sending makes a function to be called while anything is handed over. The second stream gives way to the present one.
func (s *Streamer) sending() func() error {
	giveWay := s.visiting.givingWay()
	return func() error {
		s.keepPatience()
		if s.present == nil {
			return nil
		}
		return giveWay()
	}
}

func isDenial(err error, why backupserver.Denial) bool {
	denied, ok := errors.AsType[*backupserver.Denied](err)
	return ok && denied.Why == why
}

func (s *Streamer) advance(st *state) (err error) {
	if st.Head.Number == 0 {
		err = errors.Join(os.MkdirAll(s.scratch(""), 0o700), renameIfThere(s.path(segmentFile), s.scratch(firstFile)))
	} else {
		err = errors.Join(os.WriteFile(s.path(segmentFile), nil, 0o600), s.dropFirst())
	}
	if err != nil {
		return err
	}

	if err := st.confirmNext(); err != nil {
		return err
	}
	s.note(*st, nil) // the files that follow may take long
	return st.saveProgress(s.cfg.Dir)
}
