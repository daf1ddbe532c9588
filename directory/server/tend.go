package server

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/state"
	"motcua/replication/job"
)

// The times of tending.
const (
	tendEvery   = 250 * time.Millisecond // a change of leader shows in no table
	tendIdle    = 5 * time.Second        // while no duty waits for a leader; a change of the day shows in no table either
	tendRest    = 10 * time.Millisecond  // between looks, however fast the tables change
	calmFor     = 200 * time.Millisecond // without a change to the public tables before an edition is cut
	calmAtMost  = time.Second            // but no longer after the first change
	proposeTime = 10 * time.Second
	fullPause   = time.Minute      // between attempts to cut an edition that is too large
	signTime    = 10 * time.Second // after which a next edition no longer waits for the signatures of the last
)

// duties does what no request asks for: it founds the province, signs editions and, as leader, has them cut.
type duties struct {
	store   *store
	member  *membership
	retirer *retirer
	log     *slog.Logger
	now     func() time.Time

	founded   atomic.Bool // the tables have a genesis, which does not change any more
	full      time.Time   // when an edition was found too large to be cut
	ready     chan struct{}
	readyOnce sync.Once
}

// duty is what the tables say is to be done.
type duty struct {
	founded  bool
	secret   bool // the servers have one
	cut      state.Head
	complete state.Head
	public   uint64
	changed  bool            // since cut
	signed   bool            // this server has signed cut
	step     command.Command // of the migration; nil after the last
	retired  bool            // cut will get no more signatures: the members who would give them have been succeeded
	reforms  state.Duties
	held     bool // a publication is under way: no edition is cut between its parts
}

// isDone tells whether the tables ask for nothing, whichever server leads.
func (d duty) isDone() bool {
	begun := d.founded && d.secret
	published := !d.changed && d.signed
	return begun && published && d.step == nil
}

func (s *duties) duty() (d duty, err error) {
	err = s.store.look(func(r state.Reader) (err error) {
		if d.founded = s.founded.Load(); !d.founded {
			if _, d.founded, err = state.Genesis(r); err != nil {
				return err
			}
			s.founded.Store(d.founded)
		}
		secret, err := state.Secret(r)
		if err != nil {
			return err
		}
		d.secret = len(secret) > 0
		if d.cut, d.changed, err = state.Due(r); err != nil {
			return err
		}
		if d.complete, err = state.Complete(r); err != nil {
			return err
		}
		if d.public, err = state.PublicIndex(r); err != nil {
			return err
		}
		if d.held, err = state.Held(r, s.now().UnixMilli()); err != nil {
			return err
		}
		if d.reforms, err = state.ReformDuties(r); err != nil {
			return err
		}
		if d.step, err = nextMigrationStep(r); err != nil {
			return err
		}
		if d.signed, err = state.Signed(r, d.cut.Number, s.member.self.Name); err != nil ||
			d.signed && d.complete.Number >= d.cut.Number {
			return err
		}
		return s.judgeCut(r, &d)
	})
	return d, err
}

// judgeCut finds out whether this server's signature under the edition cut last is wanted.
func (s *duties) judgeCut(r state.Reader, d *duty) error {
	at, err := state.StandingOf(r)
	if err != nil {
		return err
	}
	me, mine := directory.MemberNamed(at.Members, s.member.self.Name)
	d.retired = d.cut.Size == 0 || d.cut.Epoch != at.Epoch
	d.signed = d.signed || d.retired || !mine || me.Identity.ID() != s.member.identity.Public().ID()
	return nil
}

// calm watches the public tables come to rest.
type calm struct {
	public      uint64
	since, last time.Time
}

// reached notes where the tables are and tells whether an edition is due now, and if not, when to look again.
func (c *calm) reached(public uint64, now time.Time) (bool, time.Duration) {
	if c.since.IsZero() {
		c.since = now
	}
	if public != c.public {
		c.public, c.last = public, now
	}
	wait := min(calmFor-now.Sub(c.last), calmAtMost-now.Sub(c.since))
	return wait <= 0, wait
}

// job does the duties whenever the tables have changed.
func (s *duties) job() job.Job {
	var c calm
	step := func(ctx context.Context) (time.Duration, error) {
		wait, err := s.tendOnce(ctx, &c)
		return max(wait, tendRest), err
	}
	return job.Job{Name: "tables/editions", Step: step, Wake: s.store.moved, Rest: tendRest}
}

// tendOnce does what is to be done now and returns after how long to look again at the latest.
func (s *duties) tendOnce(ctx context.Context, c *calm) (time.Duration, error) {
	d, err := s.duty()
	if err != nil {
		return tendEvery, err
	}
	leader, self := s.store.cluster.Leader()
	if d.founded && leader != "" {
		if d.step == nil {
			s.readyOnce.Do(func() { close(s.ready) })
		}
		if err := errors.Join(s.member.tellPlace(ctx), s.member.tendMembers(ctx)); err != nil {
			return tendEvery, err
		}
	}
	switch {
	case !d.founded || !d.secret:
		if self {
			err = s.found(ctx)
		}
	case d.cut.Number > 0 && !d.signed && leader != "":
		err = s.cosign(ctx, d.cut)
	case d.step != nil && leader != "": // a leader of the release before would not propose it
		err = s.store.propose(ctx, d.step)
	case d.changed && self && !d.held && time.Since(s.full) >= fullPause:
		return s.cut(ctx, c, d)
	case self && d.reforms.Due(directory.DateOf(s.now())):
		err = s.store.propose(ctx, &command.FollowReform{})
	}
	if !d.changed {
		*c = calm{}
	}
	if err == nil && leader != "" && d.isDone() {
		return tendIdle, nil
	}
	return tendEvery, err
}

func (s *duties) found(ctx context.Context) error {
	secret := make([]byte, command.SecretSize)
	rand.Read(secret)
	return s.store.propose(ctx, &command.Found{Genesis: s.member.genesis, Secret: secret})
}

func (s *duties) cosign(ctx context.Context, h state.Head) error {
	r, err := edition.Sign(s.member.identity.Sign, h.Number, h.Digest)
	if err != nil {
		return err
	}
	return s.store.propose(ctx, &command.CosignEdition{Number: h.Number, Member: s.member.self.Name, Record: r})
}

// cut has an edition cut once the tables are calm and the last one is complete.
func (s *duties) cut(ctx context.Context, c *calm, d duty) (time.Duration, error) {
	now := time.Now()
	due, wait := c.reached(d.public, now)
	if !due {
		return wait, nil
	}
	if old := s.now().UnixMilli()-d.cut.Cut > signTime.Milliseconds(); d.complete.Number < d.cut.Number &&
		!d.retired && !old {
		return tendEvery, nil
	}
	if err := s.retirer.retire(ctx); err != nil { // a revocation must not wait for that
		s.log.Warn("old versions stay in this edition", "err", err)
	}

	err := s.store.propose(ctx, &command.CutEdition{Number: d.cut.Number + 1})
	if directory.CodeOf(err) == directory.Exhausted {
		s.full = time.Now()
		s.log.Error("no edition is cut: nodes get no changes, not even revocations; see motcua directory status", "err", err)
		return tendEvery, nil
	}
	return tendEvery, err
}
