package account

import (
	"context"
	"errors"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/base/atom"
	"motcua/node/store/env"
	"motcua/replication/job"
)

// checks is which copies of accounts are to be looked up again.
type checks struct {
	mu   sync.Mutex
	last map[directory.AccountID]time.Time
	due  []directory.AccountID
	wake job.Signal // an account is due
}

const (
	checkEvery = 10 * time.Minute
	maxChecked = 4096 // accounts remembered
	maxDue     = 64   // accounts that wait to be looked up
)

// want has an account looked up, unless it was within a time. It never waits: with too many in line, its turn comes
// when it is used next.
func (c *checks) want(id directory.AccountID, now time.Time, within time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.Sub(c.last[id]) < within || len(c.due) >= maxDue {
		return
	}
	c.due = append(c.due, id)
	c.wake.Send()
	if c.last == nil || len(c.last) >= maxChecked {
		c.last = map[directory.AccountID]time.Time{}
	}
	c.last[id] = now
}

// next takes the account that has waited longest.
func (c *checks) next() (id directory.AccountID, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.due) == 0 {
		return id, false
	}
	id, c.due = c.due[0], c.due[1:]
	return id, true
}

// RefreshStaff fetches the accounts that have a role here, so that they can sign in with the line cut.
func (ac *Accounts) RefreshStaff(ctx context.Context) {
	if err := ac.refreshStaff(ctx); err != nil {
		ac.Log.Debug("staff not refreshed", "err", err)
	}
}

func (ac *Accounts) refreshStaff(ctx context.Context) error {
	var list client.Roster
	mark := ac.current.mark()
	err := ac.Reach.Insist(ctx, env.CallTime, func(ctx context.Context) (err error) {
		list, err = ac.roster(ctx)
		return err
	})
	if err != nil {
		return err
	}
	if err = ac.Rights.keepStaff(ctx, list); err != nil {
		ac.Log.Error("staff not stored", "err", err)
	} else if !ac.noteCurrent(ctx, mark, list.Accounts...) {
		ac.current.staffDue.Send()
	}
	atom.Store(&ac.lastRoster, &list)
	err = errors.Join(err, ac.followPolicy(ctx, list.Accounts...))
	return errors.Join(err, ac.reportSpent(ctx), ac.refreshAppointments(ctx, list.Accounts))
}

// ShellChanges returns [client.Roster.Shell] as last heard. The caller must not change it.
func (ac *Accounts) ShellChanges() []directory.Operation {
	if last := atom.Load(&ac.lastRoster); last != nil {
		return last.Shell
	}
	return nil
}

func (ac *Accounts) roster(ctx context.Context) (r client.Roster, err error) {
	if ac.Servers.Doors != nil {
		return ac.Servers.Doors.Roster(ctx, ac.Code)
	}
	r.Accounts, err = ac.Servers.Logins.Staff(ctx, ac.Code)
	return r, err
}

// Jobs refresh the accounts of the staff, and those of citizens who are signed in here.
func (ac *Accounts) Jobs() []job.Job {
	staff := job.Job{
		Name: "accounts/staff", Do: ac.refreshStaff, Every: env.RefreshEvery,
		Wake: ac.current.staffDue.Sent, Rest: time.Second / 4, Quiet: true,
	}
	return []job.Job{staff, ac.citizensJob(), ac.erasedJob(), ac.restrictJob()}
}

func (ac *Accounts) citizensJob() job.Job {
	return job.Job{
		Name: "accounts/citizens", Do: ac.refreshDue, Wake: ac.checks.wake.Sent,
		Retry: job.Backoff{First: env.CallRetry}, Patient: true, Quiet: true,
	}
}

// refreshDue looks up the accounts that wait for it, until the directory is out of reach.
func (ac *Accounts) refreshDue(ctx context.Context) error {
	for ctx.Err() == nil {
		id, ok := ac.checks.next()
		if !ok {
			break
		}
		if err := ac.refreshAccount(ctx, id); env.OutOfReach(err) {
			return err
		}
	}
	return nil
}

// refreshAccount looks up one. NotFound is no fault: an account made here may not be at the directory yet.
func (ac *Accounts) refreshAccount(ctx context.Context, id directory.AccountID) error {
	call, cancel := context.WithTimeout(ctx, env.CallTime)
	defer cancel()
	mark := ac.current.mark()
	a, err := ac.fetchAccount(call, id)
	if err == nil {
		ac.noteCurrent(call, mark, a)
	}
	if err != nil && directory.CodeOf(err) != directory.NotFound {
		ac.Log.Debug("account not refreshed", "account", id, "err", err)
		return err
	}
	return nil
}
