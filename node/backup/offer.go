package backup

import (
	"context"
	"slices"
	"time"

	"motcua/crypto/signed"
	"motcua/node/base/sorting"
	"motcua/replication"
	"motcua/replication/job"
)

// guardiansEvery is how often a streamer looks whether the possible guardians have changed.
const guardiansEvery = 30 * time.Second

// offerKey returns the job that notices when the possible guardians change. It offers each the province's key: a
// directory server that has joined, or was restored from an older backup, lacks it. Then it sends the signal.
func (s *Streamer) offerKey(changed *job.Signal) job.Job {
	known := s.sortedGuardians()
	offer := func(ctx context.Context) error {
		if s.Status().MovingTo != "" {
			s.settled.Send()
		}
		names := s.sortedGuardians()
		if slices.Equal(names, known) {
			return nil
		}
		if err := s.visit(ctx); err != nil { // a guardian ends the visit of a round when a second one comes
			return err
		}
		defer s.leave()
		for _, name := range names {
			s.exchangeKey(ctx, name)
		}
		known = names
		changed.Send()
		return nil
	}
	return job.Job{Name: "backup/guardians", Do: offer, Delay: guardiansEvery, Every: guardiansEvery}
}

func (s *Streamer) sortedGuardians() []replication.Name {
	return sorting.Sorted(s.cfg.Guardians())
}

func (s *Streamer) takeKey(theirs *signed.Record) {
	if err := s.cfg.Key.TakeFromPeer(theirs); err != nil {
		s.log.Error("the older key for backups stays in force", "err", err)
	}
}

// exchangeKey leaves both sides with the newer of their keys, and tells whether the other answered.
func (s *Streamer) exchangeKey(ctx context.Context, name replication.Name) bool {
	if name == s.movingTo() { // a second visit would end that of the move
		return false
	}
	c, err := s.route().Dial(ctx, name)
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
