package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/node/store"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/transport"
)

// compare asks the guardian at once whether this folder is an old copy: acts wait for what follows from it, for some
// seconds only. Where there is no answer, the next round finds out.
func (s *Streamer) compare(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, compareTime)
	defer cancel()
	st, err := s.loadState()
	if err != nil {
		return err
	}
	c, _, err := s.meet(ctx, &st)
	if err == nil {
		c.Close()
	}
	return err
}

// meet finds the guardian and hears what it has of this machine.
func (s *Streamer) meet(ctx context.Context, st *state) (*backupserver.Session, []backupserver.Head, error) {
	c, err := s.dial(ctx, st)
	if err != nil {
		return nil, nil, err
	}
	heads, key, err := c.Heads(s.cfg.Key.Record())
	if err == nil {
		s.takeKey(key)
	}
	if err == nil && s.cfg.Admit != nil {
		err = s.cfg.Admit(ctx)
	}
	if err == nil {
		err = s.recognise(ctx, c, st, heads)
	}
	if err == nil {
		err = s.tellIfCurrent(ctx)
	}
	if err != nil {
		c.Close()
		return nil, nil, err
	}
	return c, heads, nil
}

// recognise finds out whether the guardian has records that this folder does not remember.
func (s *Streamer) recognise(
	ctx context.Context, c *backupserver.Session, st *state, heads []backupserver.Head,
) error {
	if s.present != nil {
		return s.present.recognised(heads)
	}

	i := slices.IndexFunc(heads, st.forgot)
	if i < 0 {
		return nil
	}

	known, err := s.isKnown(*st, heads[i])
	if err == nil && !known {
		err = s.tellPutBack(ctx, *st)
	}
	if err == nil && !known {
		err = s.noteLater(ctx, c, *st, heads)
	}
	if err != nil {
		return err
	}

	// A crash before the state is saved has it told again.
	st.Newest = max(st.newest(), heads[i].Made)
	return nil
}

// isKnown tells whether the folder was restored from a backup, or has noted it as a later one.
func (s *Streamer) isKnown(st state, h backupserver.Head) (known bool, err error) {
	if slices.ContainsFunc(st.Lineage.Left, func(own ownStream) bool { return own.Head.ID == h.ID }) {
		return true, nil
	}

	err = s.cfg.Store.View(func(t *store.Tx) (err error) {
		_, known, err = laterStreams.Get(t, pointOf(h))
		return err
	})
	return known, err
}

func (s *Streamer) tellPutBack(ctx context.Context, st state) error {
	until := time.Time{}
	if known := st.newest(); known > 0 {
		until = time.Unix(known, 0)
	}

	s.log.Warn("this folder is an old copy: the guardian has a newer backup than it remembers", "guardian",
		st.Guardian, "until", until)
	if s.cfg.PutBack == nil {
		return nil
	}
	return s.cfg.PutBack(ctx, until)
}

// dial finds the guardian: the one we have, or the first that answers.
func (s *Streamer) dial(ctx context.Context, st *state) (*backupserver.Session, error) {
	target := s.movingTo() // the move talks with that one
	taken := func(n replication.Name) bool { return n == target && n != st.Guardian }
	names := slices.DeleteFunc(slices.Clone(s.cfg.Guardians()), taken)
	if s.cfg.Wanted != nil && st.guarded() && !slices.Contains(names, st.Guardian) {
		names = append(names, st.Guardian) // it serves until the backup has moved
	}

	if i := slices.Index(names, st.Guardian); i >= 0 && st.guarded() {
		if s.patient() {
			names = names[i : i+1]
		} else {
			names = append(slices.Delete(names, i, i+1), st.Guardian) // it may be the only one
		}
	}
	if len(names) == 0 {
		return nil, errNoGuardian
	}

	var errs []error
	for _, n := range names {
		c, err := s.route().Dial(ctx, n)
		if (errors.Is(err, transport.ErrRevoked) || errors.Is(err, replication.ErrUnknown)) && len(names) == 1 &&
			s.patient() {
			s.losePatience() // it will not come back
			return s.dial(ctx, st)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", n, err))
			continue
		}

		if n != st.Guardian && st.guarded() {
			*st = state{Version: 1, Newest: st.newest(), Lineage: st.leaving(), Former: append(st.Former, st.Guardian)}
		}
		st.Guardian = n
		st.letGo()
		return c, nil
	}
	return nil, errors.Join(errs...)
}

func (s *Streamer) route() backupserver.Route {
	return backupserver.Route{Link: s.cfg.Link, Via: s.cfg.Via}
}

// keepPatience notes that the guardian does its work.
func (s *Streamer) keepPatience() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.well = time.Now()
}

func (s *Streamer) losePatience() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.well = time.Now().Add(-patience)
}

func (s *Streamer) patient() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return time.Since(s.well) < patience
}
