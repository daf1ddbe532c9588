package people

import (
	"cmp"
	"context"
	"errors"
	"time"

	"motcua/crypto/job"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/store"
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
		return ac.forget(ctx, mine.Tombstone(ac.Now().Unix(), directory.Actor{Office: ac.Code, Account: a.ID}))
	}
	return ac.Erase(ctx, a, a.ID)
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
	for _, a := range gone {
		err = errors.Join(err, ac.forget(ctx, a))
	}
	return err
}

func (ac *Accounts) erasedJob() job.Job {
	return job.Job{Name: "accounts/erased", Do: ac.ForgetErased, Delay: time.Minute, Every: erasedEvery, Quiet: true}
}

// ForgetErased deletes what this node keeps of the accounts that were erased at any office.
func (ac *Accounts) ForgetErased(ctx context.Context) error {
	if ac.Servers.Erasures == nil {
		return nil
	}
	var known client.ErasedAfter
	err := ac.Store.View(func(t *store.Tx) (err error) { known, _, err = erasedUpTo.Get(t, ""); return err })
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
		err := ac.Reach.Insist(ctx, premises.CallTime, func(ctx context.Context) (err error) {
			page, err = ac.Servers.Erasures.Erased(ctx, at)
			return err
		})
		if directory.CodeOf(err) == directory.Newer { // such servers have erased nothing
			return at, nil
		}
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

// traces are the rows of this node that belong to an account, beside its copy.
type traces struct {
	aliases []string
	drafts  []store.Draft
	copy    bool // with particulars
	signIns bool
	cleared bool // the tombstone is here
}

func findTraces(t *store.Tx, id directory.AccountID) (x traces, err error) {
	held, _, errCopy := t.Accounts().ByID(id)
	x.cleared = held.Erased()
	x.copy = errCopy == nil && !x.cleared
	_, signedIn, errStanding := t.Get(standingName(id))
	x.signIns = signedIn
	x.drafts, err = t.Drafts().Of(string(id), 2*ledger.MaxDrafts)
	if held.ID != "" { // a former telephone number is listed too, so only reading all finds every alias
		err = errors.Join(err, aliases.Each(t, "", "", func(name string, owner directory.AccountID) (bool, error) {
			if owner == id {
				x.aliases = append(x.aliases, name)
			}
			return true, nil
		}))
	}
	return x, ledger.UnlessDamaged(errors.Join(err, errStanding, ledger.UnlessNotFound(errCopy)))
}

// forget keeps the tombstone of an account, which ends its sessions here, and deletes its aliases, sign-ins and
// drafts. A repeat writes nothing.
func (ac *Accounts) forget(ctx context.Context, gone directory.Account) error {
	var x traces
	if err := ac.Store.View(func(t *store.Tx) (err error) { x, err = findTraces(t, gone.ID); return err }); err != nil {
		return err
	}
	personal := x.copy || x.signIns || len(x.aliases)+len(x.drafts) > 0
	if x.cleared && !personal {
		return nil
	}
	steps := []func(*store.Tx) error{func(t *store.Tx) error {
		errs := []error{keep(t, gone), t.Unset(standingName(gone.ID))}
		for _, name := range x.aliases {
			errs = append(errs, aliases.Delete(t, name))
		}
		return errors.Join(errs...)
	}}
	for _, k := range x.drafts { // one commit each: a long draft has a hundred parts
		steps = append(steps, func(t *store.Tx) error { return dropDraft(t, gone, k.ID) })
	}
	// A crash between two steps leaves drafts, which the next run finds.
	for _, step := range steps {
		err := ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
			if err := step(t); err != nil || !personal {
				return err
			}
			return t.WantRewrite()
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func dropDraft(t *store.Tx, owner directory.Account, id string) error {
	d, _, err := ledger.GetDraft(t, premises.Citizen{Account: owner}, id)
	if directory.CodeOf(err) == directory.NotFound {
		return nil
	}
	return cmp.Or(err, ledger.DropDraft(t, id, d))
}

// dropCopy prepares the replacement of an account's copy by its tombstone. It has the copy's bytes removed from the
// files, and deletes the row that has the login of an account which was registered here with the line cut.
func dropCopy(t *store.Tx, id directory.AccountID) error {
	held, _, err := t.Accounts().ByID(id)
	if err != nil || held.Erased() {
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
