package account

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// A recovered directory has lost its latest changes, and gives all accounts higher versions than any copy has. So a
// node queues what its copies forbid before they are replaced, and files that with the directory.

// restrictor is a directory that takes restrictions.
type restrictor interface {
	RestrictAgain(context.Context, []command.Restriction) (waiting []directory.AccountID, err error)
}

var _ restrictor = (*client.Client)(nil)

// recoveries are the epochs of the last recoveries for which a step is done.
type recoveries struct {
	Queued   uint64 `cbor:"1,keyasint,omitempty"`
	Answered uint64 `cbor:"2,keyasint,omitempty"`
}

const (
	restrictions = store.Book[command.Restriction]("people/restrictions") // that wait, by account
	recovered    = store.Book[recoveries]("people/recovered")
)

// restrictionBytes is after how many bytes a request ends.
const restrictionBytes = 64 << 10

func epochOf(a directory.Account) uint64 { return a.Version / command.VersionsAnEpoch }

// putCopy stores an account that the directory has sent. It refuses one that this node knows to be erased.
func putCopy(t *store.Tx, a directory.Account) error {
	held, provisional, err := t.Accounts().ByID(a.ID)
	if err != nil || provisional || epochOf(held) >= epochOf(a) {
		return t.Accounts().Put(a)
	}
	if held.Erased() {
		return errWrong()
	}
	done, _, err := recovered.Get(t, "")
	if ledger.UnlessDamaged(err) != nil {
		return err
	}
	if done.Queued < epochOf(a) {
		if err := queueRestriction(t, held); err != nil {
			return err
		}
	}
	asRestored := a.Version%command.VersionsAnEpoch == 0 && a.Version > held.Version+1
	if asRestored && done.Answered < epochOf(a) && (held.Kind == directory.Staff || held.Since > a.Since) {
		return nil // the copy may be the later one, and serves until the directory has heard of it
	}
	return t.Accounts().Put(a)
}

func queueRestriction(t *store.Tx, held directory.Account) error {
	if held.Kind != directory.Staff && held.Since == 0 {
		return nil
	}
	_, queued, err := restrictions.Get(t, string(held.ID))
	if ledger.UnlessDamaged(err) != nil || queued && !held.Erased() {
		return err
	}
	return restrictions.Put(t, string(held.ID), command.RestrictionOf(held))
}

func (ac *Accounts) restrictJob() job.Job {
	return job.Job{
		Name: "accounts/restrict", Do: ac.restrictAgain, Every: time.Minute,
		Retry: job.Backoff{First: time.Minute, Max: 10 * time.Minute}, Quiet: true,
	}
}

// restrictAgain has a recovered directory take away the access that had ended in the lost period.
func (ac *Accounts) restrictAgain(ctx context.Context) error {
	epoch := ac.Reach.Recovery()
	servers, ok := ac.Servers.Logins.(restrictor)
	if !ok || epoch == 0 {
		return nil
	}
	done, err := lifecycle.Get(ac.Store, recovered, "")
	if ledger.UnlessDamaged(err) != nil {
		return err
	}
	if done.Queued < epoch {
		if err := ac.queueRestrictions(ctx, epoch); err != nil {
			return err
		}
	}
	waiting, err := ac.fileRestrictions(ctx, servers)
	switch {
	case err != nil:
		return err
	case waiting > 0:
		err = fmt.Errorf("%d closed accounts wait: this office has erased as many as it may in a day", waiting)
	}
	if done.Answered >= epoch {
		return err
	}
	defer ac.current.staffDue.Send()
	return errors.Join(err, ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		return recovered.Put(t, "", recoveries{Queued: epoch, Answered: epoch})
	}))
}

// queueRestrictions goes through all copies from before a recovery. After a crash it begins again.
func (ac *Accounts) queueRestrictions(ctx context.Context, epoch uint64) error {
	var after directory.AccountID
	for more := true; more; {
		err := ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
			page, err := t.Accounts().List(after, command.MaxRestrictions)
			more = len(page) > 0
			for _, held := range page {
				after = held.ID
				if epochOf(held) < epoch {
					err = errors.Join(err, queueRestriction(t, held))
				}
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		// The list of erased accounts goes on from the time of the backup, so it is read again.
		return errors.Join(erasedUpTo.Delete(t, ""), recovered.Put(t, "", recoveries{Queued: epoch}))
	})
}

// fileRestrictions goes through the queue once, and returns how many the directory has put off.
func (ac *Accounts) fileRestrictions(ctx context.Context, servers restrictor) (left int, err error) {
	for start := ""; ; {
		batch, err := ac.queuedRestrictions(start)
		if err != nil || len(batch) == 0 {
			return left, err
		}
		var waiting []directory.AccountID
		err = ac.Reach.Insist(ctx, env.CallTime, func(ctx context.Context) (err error) {
			waiting, err = servers.RestrictAgain(ctx, batch)
			return err
		})
		if err != nil {
			return left, err
		}
		// A crash here has them filed again, which changes nothing.
		err = ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) (err error) {
			for _, r := range batch {
				if !slices.Contains(waiting, r.ID) {
					err = errors.Join(err, restrictions.Delete(t, string(r.ID)))
				}
			}
			return err
		})
		if err != nil {
			return left, err
		}
		left += len(waiting)
		start = string(batch[len(batch)-1].ID) + "\x00"
	}
}

// queuedRestrictions returns as many as one request takes.
func (ac *Accounts) queuedRestrictions(start string) (batch []command.Restriction, err error) {
	size := 0
	err = ac.Store.View(func(t *store.Tx) error {
		return restrictions.Each(t, "", start, func(_ string, r command.Restriction) (bool, error) {
			b, err := cbor.Marshal(r)
			size += len(b)
			batch = append(batch, r)
			return len(batch) < command.MaxRestrictions && size < restrictionBytes, err
		})
	})
	return batch, err
}
