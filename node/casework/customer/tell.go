package customer

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/job"
)

// The confirmations of this office's desk are numbered from 0, and the store keeps how many each other office has
// taken. They are no parcels: most offices have no use for one, and no outbox should fill with them.

const (
	madeName    = "persons/made"
	firstWait   = 5 * time.Minute
	longestWait = time.Hour
	tellers     = 8 // offices that are told at the same time
)

func queuedName(n uint64) string              { return madeName + "/" + strconv.FormatUint(n, 10) }
func toldName(office replication.Name) string { return toldPrefix + string(office) }

func enqueue(t *store.Tx, c confirmation) error {
	n, err := get[uint64](t, madeName)
	return errors.Join(err, put(t, queuedName(n), c), put(t, madeName, n+1))
}

// Wake makes the job ask at once what [Links.Expect] has noted.
func (lk *Links) Wake() { lk.toAsk.Send() }

// Jobs tell other offices of confirmations, and ask for theirs.
func (lk *Links) Jobs() []job.Job {
	if lk.Offices == nil {
		return nil
	}
	tell := func(ctx context.Context) error { return lk.tellAll(ctx, lk.Offices()) }
	return []job.Job{slowing("persons/ask", &lk.toAsk, lk.inquireAll), slowing("persons/tell", &lk.toTell, tell)}
}

// slowing returns a job that runs when it is woken, and then after ever longer waits: each round costs a handshake
// with every office that is off.
func slowing(name string, wake *job.Signal, do func(context.Context) error) job.Job {
	return job.Job{
		Name: name, Do: do, Delay: firstWait, Every: firstWait, Slowest: longestWait, Wake: wake.Sent, Quiet: true,
	}
}

// Tell brings offices the hints that they lack. One that is out of reach gets them later.
func (lk *Links) Tell(ctx context.Context, offices ...replication.Name) {
	if err := lk.tellAll(ctx, offices); err != nil {
		lk.Log.Debug("confirmed accounts not told yet", "err", err)
	}
}

func (lk *Links) tellAll(ctx context.Context, offices []replication.Name) error {
	var group sync.WaitGroup
	turns, errs := make(chan struct{}, tellers), make([]error, len(offices))
	for i, to := range offices {
		turns <- struct{}{}
		group.Go(func() {
			defer func() { <-turns }()
			for more := to != lk.Self(); more; {
				var err error
				if more, err = lk.tellNext(ctx, to); err != nil {
					errs[i] = fmt.Errorf("office %s: %w", to, err)
				}
			}
		})
	}
	group.Wait()
	return errors.Join(errs...)
}

// tellNext tells an office the hint of one confirmation, and returns whether it took it.
func (lk *Links) tellNext(ctx context.Context, to replication.Name) (bool, error) {
	n, c, err := lk.untold(to)
	if err != nil || c.Account == "" {
		return false, err
	}
	if _, err = lk.ask(ctx, to, peer.Question{Kind: peer.AskLink, After: ledger.Hint(c.Person)}); err == nil {
		// A crash before this commit has it told again, which changes nothing.
		err = lk.Store.Update(ctx, func(t *store.Tx) error { return put(t, toldName(to), n+1) })
	}
	return err == nil, err
}

// untold is the next confirmation for an office. It is zero if there is none, and while its account waits for the
// directory: no other office could look that account up.
func (lk *Links) untold(to replication.Name) (n uint64, c confirmation, err error) {
	err = lk.Store.View(func(t *store.Tx) (err error) {
		if n, err = get[uint64](t, toldName(to)); err != nil {
			return err
		}
		if n, c, err = nextQueued(t, n); err != nil || c.Account == "" {
			return err
		}
		_, provisional, errAccount := t.Accounts().ByID(c.Account)
		refused, errRefused := t.Accounts().Refused(c.Account)
		if provisional && !refused {
			c = confirmation{}
		}
		return errors.Join(errAccount, errRefused)
	})
	return n, c, err
}

// nextQueued is the first confirmation from a number on. Those of closed accounts have no person.
func nextQueued(t *store.Tx, n uint64) (uint64, confirmation, error) {
	made, err := get[uint64](t, madeName)
	for ; n < made; n++ {
		if c, err := get[confirmation](t, queuedName(n)); err != nil || !c.Person.IsZero() {
			return n, c, err
		}
	}
	return n, confirmation{}, err
}

// queuedDeletions empties the confirmations of an account, and of those that were closed before. A row keeps the id
// that the tombstone has too, because release 0.3 tells nothing behind a gap.
func queuedDeletions(t *store.Tx, id directory.AccountID) (all []lifecycle.Deletion, _ error) {
	made, err := get[uint64](t, madeName)
	for n := range made {
		c, err := get[confirmation](t, queuedName(n))
		if ledger.UnlessDamaged(err) != nil {
			return nil, err
		}
		if c.Person.IsZero() {
			continue
		}
		a, _, err := t.Accounts().ByID(c.Account)
		if ledger.UnlessGone(err) != nil {
			return nil, err
		}
		if c.Account == id || a.Erased() {
			empty := confirmation{Account: c.Account}
			all = append(all, func(t *store.Tx) error { return put(t, queuedName(n), empty) })
		}
	}
	return all, err
}

func (lk *Links) ask(ctx context.Context, to replication.Name, q peer.Question) (peer.Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, env.CallTime)
	defer cancel()
	q.Version = 1
	a, body, err := lk.Peers.Ask(ctx, to, q)
	if body != nil {
		body.Close()
	}
	return a, errors.Join(err, a.Fault())
}
