package account

import (
	"context"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/store/env"
	"motcua/node/store/tombstone/revocation"
	"motcua/replication/job"
)

// The directory pushes the ids of the accounts that change. So a copy that was compared once stays current until its
// id comes, and no page asks about it. The heartbeats of that stream also tell how the line is.

// NewsSource is the directory as it pushes news of accounts.
type NewsSource interface {
	// FollowAccounts calls heard with each word of a server, and with the time that it took there and back. It returns
	// when that server is silent or refuses.
	FollowAccounts(ctx context.Context, after uint64, heard func(client.AccountNews, time.Duration)) error
}

// maxCurrent bounds the accounts that are known to be current. Beyond it, each is compared once more.
const maxCurrent = 1 << 16

// current are the accounts whose copies need no comparison.
type current struct {
	staffDue job.Signal

	mu      sync.Mutex
	ids     map[directory.AccountID]bool // nil while no news come
	changes uint64                       // counts the news
}

func (c *current) has(id directory.AccountID) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.ids[id]
}

// mark is taken before the directory is asked about accounts, for add.
func (c *current) mark() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.changes
}

// add notes accounts that were compared, unless news came meanwhile.
func (c *current) add(mark uint64, all ...directory.Account) (added bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ids == nil || c.changes != mark {
		return c.ids == nil
	}
	if len(c.ids) >= maxCurrent {
		clear(c.ids)
	}
	for _, a := range all {
		c.ids[a.ID] = true
	}
	return true
}

// take strikes off the accounts that have changed, and all after a gap.
func (c *current) take(n client.AccountNews) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if n.Gap || c.ids == nil {
		c.ids, c.changes = map[directory.AccountID]bool{}, c.changes+1
		c.staffDue.Send()
	}
	for _, id := range n.Changed {
		delete(c.ids, id)
		c.changes++
	}
}

// end is for when the directory answers and sends no news: pages ask it again.
func (c *current) end() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.ids, c.changes = nil, c.changes+1
}

// noteCurrent is current.add. It first asks which sign-outs this node has forgotten, for their pages will not.
func (ac *Accounts) noteCurrent(ctx context.Context, mark uint64, all ...directory.Account) (added bool) {
	_ = ac.SignIns.Revocations.Check(ctx, revocation.Sessions, nil) // without an answer, the next report asks
	return ac.current.add(mark, all...)
}

// NewsJobs follow the news of accounts, and tell [env.Reach] how the line is. AnyOffice tells whether another
// office answers. Without a source there are no jobs.
func (ac *Accounts) NewsJobs(anyOffice func(context.Context) bool) []job.Job {
	source, ok := ac.Servers.Logins.(NewsSource)
	if !ok {
		return nil
	}
	var after uint64
	var anyWord bool // has come in this pass
	heard := func(n client.AccountNews, trip time.Duration) {
		after, anyWord = n.Upto, true
		ac.takeNews(n)
		ac.Reach.NoteTrip(trip)
	}
	down := false
	failed := false // the last pass
	follow := func(ctx context.Context) (_ time.Duration, err error) {
		defer func() { failed = err != nil }()
		stream, end := context.WithCancel(ctx)
		defer end()
		if anyWord = false; !down {
			err = source.FollowAccounts(stream, after, func(n client.AccountNews, trip time.Duration) {
				heard(n, trip)
				if failed { // a pass lasts for days, and the job counts as failing until one has ended well
					end()
				}
			})
		}
		if failed && anyWord {
			return job.AtOnce, nil
		}
		wasDown := down
		if down = !ac.directoryAnswers(ctx); down && ctx.Err() == nil {
			ac.Reach.NoteDown(!anyOffice(ctx))
			return time.Second, err
		}
		if wasDown {
			return job.AtOnce, nil
		}
		if !anyWord {
			ac.current.end()
		}
		return time.Second, err
	}
	return []job.Job{{Name: "accounts/news", Step: follow, Quiet: true}}
}

// directoryAnswers asks all servers a question that costs them nothing.
func (ac *Accounts) directoryAnswers(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	_, err := ac.Servers.Logins.Staff(ctx, "")
	if c := directory.CodeOf(err); c == directory.NoLeader || c == directory.Internal {
		return false
	}
	ac.Reach.HeardFrom(env.TheDirectory)
	return true
}

// takeNews has the copies fetched that have changed. It does not wait: the directory does, for this node's next word.
func (ac *Accounts) takeNews(n client.AccountNews) {
	ac.current.take(n)
	for _, id := range n.Changed {
		switch held, err := ac.Rights.accountHere(id); {
		case err != nil:
		case held.Kind == directory.Staff:
			ac.current.staffDue.Send()
		default:
			ac.checks.want(id, ac.Now(), 0)
		}
	}
}
