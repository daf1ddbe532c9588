package account

import (
	"cmp"
	"context"
	"errors"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// Erasures is the directory's list of erased accounts.
type Erasures interface {
	Erased(ctx context.Context, after client.ErasedAfter) ([]directory.Account, error)
}

// erasedUpTo has one row: how far this node has followed that list. A restore puts it back with the copies, so they
// are erased again.
const erasedUpTo = store.Book[client.ErasedAfter]("people/erased")

const erasedEvery = 10 * time.Minute

// CloseOwn erases somebody's own account. The error is [ErrPassword] for a wrong password.
func (ac *Accounts) CloseOwn(ctx context.Context, a directory.Account, password string) error {
	mine, err := ac.Rights.accountHere(a.ID)
	if err != nil || mine.Verifier == "" {
		return cmp.Or[error](err, ErrPassword)
	}
	if ok, err := ac.Passwords.Check(ctx, mine.Verifier, password); err != nil || !ok {
		return cmp.Or[error](err, ErrPassword)
	}
	if ac.Conflicted(ctx, a.ID) { // the directory has never had it
		return ac.forgetNow(ctx, mine.Tombstone(ac.Now().Unix(), directory.Actor{Office: ac.Code, Account: a.ID}))
	}
	return ac.Erase(ac.WithPassword(ctx, a.ID, password), a, a.ID)
}

// Erase has the directory erase an account, and deletes what this node keeps of it. The other nodes follow by
// [Accounts.ForgetErased]. The actor is its owner, or a desk officer who has seen the owner's card.
func (ac *Accounts) Erase(ctx context.Context, actor directory.Account, id directory.AccountID) error {
	var gone []directory.Account
	err := (&Proofs{ac}).ask(ctx, func(ctx context.Context, k ProofKeeper) error {
		return ac.change(ctx, actor, func(ctx context.Context, by client.By) (_ []directory.Account, err error) {
			gone, err = k.Change(ctx, by, &command.EraseAccount{ID: id})
			return nil, err
		})
	})
	// A crash here leaves this node's copy until ForgetErased runs.
	return errors.Join(err, ac.forgetNow(ctx, gone...))
}

func (ac *Accounts) erasedJob() job.Job {
	return job.Job{Name: "accounts/erased", Do: ac.ForgetErased, Delay: time.Minute, Every: erasedEvery, Quiet: true}
}

// ForgetErased deletes what this node keeps of the accounts that were erased at any office.
func (ac *Accounts) ForgetErased(ctx context.Context) error {
	err := ac.followErased(ctx)
	return errors.Join(err, ac.sweepClosed(ctx))
}

// followErased fetches the tombstones that this node lacks.
func (ac *Accounts) followErased(ctx context.Context) error {
	if ac.Servers.Erasures == nil {
		return nil
	}
	known, err := lifecycle.Get(ac.Store, erasedUpTo, "")
	if err = ledger.UnlessDamaged(err); err != nil {
		return err
	}
	reached, err := ac.forgetAfter(ctx, known)
	if ac.Now().Sub(time.Unix(reached.At, 0)) < time.Hour {
		reached.ID = "" // one of the same second may still come, with a lower id
	}
	if reached == known {
		return err
	}
	return errors.Join(err, ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		return erasedUpTo.Put(t, "", reached)
	}))
}

// forgetAfter goes through the directory's list, and returns how far it has come.
func (ac *Accounts) forgetAfter(ctx context.Context, at client.ErasedAfter) (client.ErasedAfter, error) {
	for {
		var page []directory.Account
		err := ac.Reach.Insist(ctx, env.CallTime, func(ctx context.Context) (err error) {
			page, err = ac.Servers.Erasures.Erased(ctx, at)
			return err
		})
		for _, a := range page {
			if !a.Erased() {
				return at, errors.New("the directory lists an account as erased that is not")
			}
			if err := ac.forget(ctx, a); err != nil {
				return at, err
			}
			at = client.ErasedAfter{At: a.Closed.At, ID: a.ID}
		}
		if len(page) < directory.MaxErased {
			return at, err
		}
	}
}

// forgetNow deletes all that this node keeps of some accounts.
func (ac *Accounts) forgetNow(ctx context.Context, gone ...directory.Account) error {
	if len(gone) == 0 {
		return nil
	}
	closed := map[directory.AccountID]bool{}
	for _, a := range gone {
		if err := ac.forget(ctx, a); err != nil {
			return err
		}
		closed[a.ID] = true
	}
	return ac.deleteRowsOf(ctx, func(_ *store.Tx, id directory.AccountID) (bool, error) { return closed[id], nil })
}

// forget keeps the tombstone of an account, which ends its sessions here, and deletes the records that an index finds.
// [Accounts.sweepClosed] deletes the others. A repeat writes nothing.
func (ac *Accounts) forget(ctx context.Context, gone directory.Account) error {
	var cleared bool
	var deletions []lifecycle.Deletion
	err := ac.Store.View(func(t *store.Tx) (err error) {
		cleared, err = hasTombstone(t, gone.ID)
		for _, table := range ac.LifeCycles.All() {
			if table.Owner.Deletions != nil {
				found, errTable := table.Owner.Deletions(t, gone.ID)
				deletions = append(deletions, found...)
				err = errors.Join(err, ledger.UnlessDamaged(errTable))
			}
		}
		return err
	})
	if err == nil && !cleared {
		err = ac.storeCopy(ctx, gone)
	}
	// A crash between two commits leaves records, which the next run finds.
	for i := 0; err == nil && i < len(deletions); i++ {
		err = ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
			return errors.Join(deletions[i](t), t.WantRewrite())
		})
	}
	return err
}

// dropCopy prepares the replacement of an account's copy by its tombstone. It has the copy's bytes removed from the
// files, and deletes the row that has the login of an account which was registered here with the line cut.
func dropCopy(t *store.Tx, id directory.AccountID) error {
	held, _, err := t.Accounts().ByID(id)
	if held.Erased() {
		return nil
	}
	if err := sweeps.Put(t, lastClosed, string(id)); err != nil {
		return err
	}
	if err != nil {
		return ledger.UnlessDamaged(ledger.UnlessNotFound(err))
	}
	if err := t.WantRewrite(); err != nil {
		return err
	}
	owner, _, err := t.Get(ownName(held.Login))
	if err != nil || string(owner) != string(id) {
		return ledger.UnlessDamaged(err)
	}
	return t.Unset(ownName(held.Login))
}
