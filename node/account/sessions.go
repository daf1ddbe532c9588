package account

import (
	"context"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
	"motcua/node/store/env"
	"motcua/replication/ratelimit"
)

// Sessions prolongs the sessions that are in use, and learns which were ended at other offices. It is safe for
// concurrent use.
type Sessions struct {
	accounts *Accounts
	asked    ratelimit.Limiter

	mu    sync.Mutex
	pause time.Time // until when no page waits for the directory
	slow  time.Time // until when no page of the desk does
	late  int       // answers in a row that took more than deskTime
}

// NewSessions makes the sessions of an office's accounts.
func NewSessions(ac *Accounts) *Sessions { return &Sessions{accounts: ac} }

const (
	// versionTime bounds how long a page waits to hear whether its account has changed.
	versionTime = 500 * time.Millisecond
	// The desk's speed must not depend on the line. After slowAfter answers that took more than deskTime, its pages
	// do not ask for slowFor.
	deskTime  = 50 * time.Millisecond
	slowAfter = 3
	slowFor   = 10 * time.Minute
	// prolongEvery bounds how often a session in use costs a write.
	prolongEvery = 10 * time.Minute
)

// versionPace leaves an office more than half of what it may ask the directory.
var versionPace = &ratelimit.Rate{Burst: 200, Every: 50 * time.Millisecond}

// Refresh brings this node's copy of an account up to date before a page is served, so that a change of the password
// or a disabling at another office holds here at once. It asks nothing about a copy that the directory's news keep
// current. Where the line is slow or silent, or too many pages ask, the copy serves, and a job looks it up.
func (s *Sessions) Refresh(ctx context.Context, id directory.AccountID) {
	o := s.accounts
	if o.current.has(id) {
		return
	}
	held, err := o.Rights.accountHere(id)
	if err != nil || o.Servers.Doors == nil {
		return
	}
	// the roster brings the staff
	if (!s.mayAsk(held.Kind == directory.Staff) || !s.compare(ctx, held)) && held.Kind != directory.Staff {
		o.checks.want(id, o.Now(), env.RefreshEvery)
	}
}

func (s *Sessions) mayAsk(desk bool) bool {
	now := s.accounts.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	if desk && now.Before(s.slow) {
		return false
	}
	return !now.Before(s.pause) && s.accounts.Reach.IsQuick() && !s.accounts.Reach.IsSilent(env.TheDirectory) &&
		s.asked.Allow(now, versionPace.Of(""))
}

// compare fetches an account if the directory has a newer version, and tells whether the directory has answered.
func (s *Sessions) compare(ctx context.Context, held directory.Account) (answered bool) {
	o := s.accounts
	short, cancel := context.WithTimeout(ctx, versionTime)
	defer cancel()
	asked, mark := o.Now(), o.current.mark()
	version, err := o.Servers.Own.AccountVersion(short, held.ID)
	s.noteSpeed(asked, o.Now())
	if err == nil && version > held.Version {
		err = o.Reach.Consult(ctx, func(ctx context.Context) error { return s.fetch(ctx, held) })
	}
	if err == nil {
		o.noteCurrent(ctx, mark, held)
	}
	if err == nil || directory.CodeOf(err) == directory.NotFound { // one that was made here may not be there yet
		return true
	}
	if ctx.Err() == nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.pause = o.Now().Add(env.Silence)
	}
	return false
}

// noteSpeed learns from one question how the line is. One late answer is no slow line: it takes slowAfter in a row.
func (s *Sessions) noteSpeed(asked, answered time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.late++; answered.Sub(asked) <= deskTime {
		s.late, s.slow = 0, time.Time{}
	} else if s.late >= slowAfter {
		s.slow = answered.Add(slowFor)
	}
}

func (s *Sessions) fetch(ctx context.Context, held directory.Account) error {
	if held.Kind != directory.Staff {
		_, err := s.accounts.fetchAccount(ctx, held.ID)
		return err
	}
	list, err := s.accounts.roster(ctx) // it has the verifiers, for a sign-in with the line cut
	if err != nil {
		return err
	}
	return s.accounts.Rights.keepStaff(ctx, list)
}

// Account returns this node's copy of the account of a session, else what the session says. It asks nobody.
func (s *Sessions) Account(in session.Session) directory.Account {
	if a, err := s.accounts.Rights.accountHere(in.Account); err == nil {
		return a.SeenAt(s.accounts.Code, s.accounts.Now())
	}
	return directory.Account{ID: in.Account, Kind: in.Kind, Name: in.Name}
}

// Prolong notes that a session which is not over was used, and tells whether it lasts longer for it. The token stays
// as it is: if it were signed anew, it would outlive a change of the password that this node has not heard of yet.
func (s *Sessions) Prolong(ctx context.Context, in session.Session, from Origin) (bool, error) {
	o, until := s.accounts, in.UsedAt(s.accounts.Now()).Unix()
	st, err := o.SignIns.standing(in.Account)
	if err != nil || until-st.of(in).Until < int64(prolongEvery/time.Second) {
		return false, err
	}
	return o.SignIns.changeStanding(ctx, in.Account, func(st *standing) bool {
		x := st.of(in)
		x.Until, x.Agent, x.Place = until, from.agent(), from.Place
		st.put(x, o.Now())
		return true
	})
}

// End ends a session at this node, wherever it was signed.
func (s *Sessions) End(ctx context.Context, in session.Session) error {
	a, now := s.Account(in), s.accounts.Now()
	return s.accounts.SignIns.end(ctx, in.Account, func(st *standing) bool {
		x := st.of(in)
		if !x.holds(a, now) {
			return false
		}
		x.Ended = true
		st.put(x, now)
		return true
	})
}

// EndAll ends all sessions of an account at this node, and tells whether the directory has ended the others too.
func (s *Sessions) EndAll(ctx context.Context, a directory.Account) (everywhere bool, err error) {
	o := s.accounts
	if err := o.SignIns.EndAll(ctx, a.ID); err != nil {
		return false, err
	}
	// A crash here leaves the sessions at other offices, and nobody was told that they have ended.
	err = o.change(ctx, a, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return o.Servers.Own.EndSessions(ctx, by)
	})
	if err != nil {
		o.Log.Info("sessions at other offices not ended", "account", a.ID, "code", directory.CodeOf(err))
	}
	return err == nil, nil
}
