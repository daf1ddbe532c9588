package account

import (
	"context"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/node/store/env"
	"motcua/node/store/peer/vouched"
	"motcua/replication/ratelimit"
)

// Declarations is the directory as it counts what rests on an office's word, and has the person told.
type Declarations interface {
	Declare(ctx context.Context, g directory.Ground, person string) ([]directory.Account, error)
	Declared(context.Context, client.Declared) (bool, error)
	Notices(context.Context) ([]directory.OwnerNotice, error)
	NoticeSent(ctx context.Context, id string) error
	Undo(ctx context.Context, code string) error
}

// While the directory is unreachable, another office's desk may ask for so many numbers and accounts.
var (
	uncheckedPeople = &ratelimit.Quota{Most: 20, Per: 24 * time.Hour}
	uncheckedPerson = &ratelimit.Quota{Most: 1, Per: 24 * time.Hour}
)

var errUndeclared = directory.Errorf("ask", directory.Exhausted, "the request is not within that office's daily quota")

// Declare has the directory count a request of this office. After a failure, other offices refuse that request.
func (pf *Proofs) Declare(ctx context.Context, g directory.Ground, person string) {
	ac := pf.Accounts
	if ac.Servers.Declarations == nil {
		return
	}

	err := ac.Reach.Consult(ctx, func(ctx context.Context) error {
		whole, err := ac.Servers.Declarations.Declare(ctx, g, person)
		if err != nil || len(whole) == 0 {
			return err
		}
		return ac.keepRead(ctx, whole[0])
	})
	if err != nil {
		ac.Log.Info("request not declared", "op", g, "code", directory.CodeOf(err))
	}
}

// CheckDeclared refuses a request of another office's desk that the directory has not counted, or that lacks
// an officer's voucher.
func (pf *Proofs) CheckDeclared(
	ctx context.Context, from string, g directory.Ground, identity string, accounts []directory.AccountID,
) error {
	ac := pf.Accounts
	if from == string(ac.Code) {
		return nil
	}
	if err := vouched.DemandOfficer(ctx); err != nil {
		return err
	}

	if ac.Servers.Declarations != nil {
		// The asker waits for AskTime, and must not be able to cut the check short.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), env.AskTime/2)
		defer cancel()
		request := command.Declare{Office: directory.OfficeCode(from), Ground: g, Person: identity}
		counted, err := ac.Servers.Declarations.Declared(ctx, client.Declared{Request: request, Accounts: accounts})
		if counted {
			return nil
		}
		if !env.OutOfReach(err) || directory.CodeOf(err) == directory.Exhausted {
			return errUndeclared
		}
	}

	for _, id := range append(slices.Clone(accounts), directory.AccountID(identity)) {
		person := uncheckedPerson.Of(from + "\n" + string(id))
		if !ac.unchecked.Allow(ac.Now(), uncheckedPeople.Of(from), person) && ac.unchecked.Used(ac.Now(), person) == 0 {
			return errUndeclared
		}
	}
	return nil
}

// WithContacts adds the contacts to a masked account, within this office's quota. Otherwise it stays masked.
func (pf *Proofs) WithContacts(ctx context.Context, a directory.Account, g directory.Ground) directory.Account {
	for _, ask := range []bool{false, true} {
		if a.Masked == nil {
			break
		}
		if ask {
			pf.Declare(vouched.Naming(ctx, a.Name, a.Identity), g, string(a.ID))
		}
		if held, err := pf.Accounts.Rights.accountHere(a.ID); err == nil {
			a = withKnownContacts(a, held)
		}
	}
	return a
}

// isNameless tells an account whose name and number the directory has withheld: see [client.Known].
func isNameless(a directory.Account) bool { return a.Masked != nil && a.Name == "" }

// withKnownContacts completes a masked account from a copy whose contacts still hold.
func withKnownContacts(a, held directory.Account) directory.Account {
	if a.Masked == nil || isNameless(a) || held.Masked != nil || held.Version < a.Masked.Changed {
		return a
	}
	a.Login, a.Phone, a.Email, a.Address = held.Login, held.Phone, held.Email, held.Address
	a.Masked = nil
	return a
}

// unchanged returns a copy that has the directory's version. Reading it again would count as reading a stranger.
func (ac *Accounts) unchanged(ctx context.Context, id directory.AccountID) (directory.Account, bool) {
	if ac.Servers.Declarations == nil || client.VoucherIn(ctx) != "" {
		return directory.Account{}, false
	}
	held, err := ac.Rights.accountHere(id)
	if err != nil || isNameless(held) {
		return held, false
	}
	version, err := ac.Servers.Own.AccountVersion(ctx, id)
	return held.WithoutVerifier(), err == nil && version == held.Version
}

// Visitor completes the masked account of somebody who is signed in, by the voucher in ctx.
func (s *Sessions) Visitor(ctx context.Context, a directory.Account) directory.Account {
	if a.Masked == nil || client.VoucherIn(ctx) == "" {
		return a
	}
	whole, err := (&Proofs{Accounts: s.accounts}).Current(ctx, a.ID)
	if err != nil {
		return a
	}
	if isNameless(a) {
		return whole.SeenAt(s.accounts.Code, s.accounts.Now())
	}
	return withKnownContacts(a, whole)
}

// Undo takes the code with which an owner stops a recovery. A wrong one is Denied.
func (pf *Proofs) Undo(ctx context.Context, code string) error {
	ac := pf.Accounts
	if ac.Servers.Declarations == nil {
		return errNoProofs
	}
	return ac.Reach.Insist(ctx, changeTime, func(ctx context.Context) error {
		return ac.Servers.Declarations.Undo(ctx, code)
	})
}
