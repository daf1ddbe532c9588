package guardian

import (
	"context"
	"slices"
	"time"

	"motcua/crypto/record"
	"motcua/replication"
	"motcua/replication/guardian"
)

// guardiansEvery is how often a streamer that waits looks whether the possible guardians have changed.
const guardiansEvery = 30 * time.Second

// pause waits between two rounds, and returns the possible guardians in order of their names. It ends early when they
// are not the known ones, and then offers each the province's key: a directory server that has joined, or was restored
// from an older backup, lacks it.
func (s *Streamer) pause(ctx context.Context, wait time.Duration, known []replication.Name) []replication.Name {
	for ; wait > 0; wait -= guardiansEvery {
		select {
		case <-ctx.Done():
			return known
		case <-time.After(min(wait, guardiansEvery)):
		}
		if names := s.sortedGuardians(); !slices.Equal(names, known) {
			for _, name := range names {
				s.exchangeKey(ctx, name)
			}
			return names
		}
	}
	return known
}

func (s *Streamer) sortedGuardians() []replication.Name {
	return slices.Sorted(slices.Values(s.cfg.Guardians()))
}

func (s *Streamer) takeKey(theirs *record.Record) {
	if err := s.cfg.Key.TakeFromPeer(theirs); err != nil {
		s.log.Error("the older key for backups stays in force", "err", err)
	}
}

// exchangeKey leaves both sides with the newer of their keys, and tells whether the other answered.
func (s *Streamer) exchangeKey(ctx context.Context, name replication.Name) bool {
	c, err := guardian.Dial(ctx, s.cfg.Link, name)
	if err != nil {
		return false
	}
	defer c.Close()
	_, key, err := c.Heads(s.cfg.Key.Record())
	if err == nil {
		s.takeKey(key)
	}
	return err == nil
}
