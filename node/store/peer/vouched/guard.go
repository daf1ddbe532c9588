// Package vouched checks that another office speaks for a citizen, or for its desk, with the directory's voucher.
//
// The voucher stays at the portal. What travels is a proof made with it, which is good for one pair of offices, or for
// one portal and one dossier.
//
// A citizen's own records need no call to the directory. A mandate, and an identity number that was verified after
// the sign-in, are read from the directory or from this office's copy.
package vouched

import (
	"context"
	"errors"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Subject says whose records another office wants.
type Subject struct {
	Accounts []directory.AccountID // the person's own, then those merged into it
	// Identity points to the number by which further records are sought. The check clears it, unless the person has
	// proved it under Name. It may be nil.
	Identity *string
	Name     string
	// Mandate tells which mandates let an agent ask. With nil, none does.
	Mandate func(directory.Mandate) bool
	// Draft is the id of the one draft that is wanted. See [NoteOpened].
	Draft string
	// Exempt says that the question rests on something else, which its service checks: a desk's word, or a secret.
	Exempt bool
}

// Account is the subject of one account. Mandate may be nil.
func Account(id directory.AccountID, mandate func(directory.Mandate) bool) Subject {
	return Subject{Accounts: []directory.AccountID{id}, Mandate: mandate}
}

// Power accepts the mandates that go so far, in any matter.
func Power(p directory.Power) func(directory.Mandate) bool {
	return func(m directory.Mandate) bool { return m.Power >= p }
}

// Guard makes the checks of one office. It is safe for concurrent use.
type Guard struct {
	*env.Env
	Account func(context.Context, directory.AccountID) (directory.Account, error)
	Agents  func(context.Context, env.Citizen) []env.Citizen // as whom a citizen may act
	Ended   func(directory.Voucher) bool                     // whether its session has
	Opened  cache.LRU[string, time.Time]                     // when an office opened a draft, by office and draft
}

// check returns directory.ErrVoucher unless a voucher, whose signature is good, opens a subject.
func (g *Guard) check(ctx context.Context, v directory.Voucher, s Subject) error {
	if s.Identity == nil {
		s.Identity = new(string)
	}
	if len(s.Accounts) == 0 || g.isOutdated(ctx, v, s) {
		return directory.ErrVoucher
	}

	plain := *s.Identity == "" && slices.Equal(s.Accounts, []directory.AccountID{v.Account})
	if plain || v.Names(s.Accounts, *s.Identity, s.Name) {
		return nil
	}

	a, err := g.Account(ctx, v.Account)
	if err != nil && env.OutOfReach(err) {
		return env.NoAnswerFrom("the directory")
	}
	if err != nil || !v.Opens(a) {
		return directory.ErrVoucher
	}

	who := env.Citizen{Account: a}
	if s.admits(who) || slices.ContainsFunc(g.Agents(ctx, who), s.admits) {
		return nil
	}
	if g.Reach.IsSilent(env.TheDirectory) {
		return env.NoAnswerFrom("the directory")
	}
	return directory.ErrVoucher
}

// admits tells whether a citizen or agent may ask. If so, it clears an identity number that is not theirs.
func (s Subject) admits(who env.Citizen) bool {
	if slices.ContainsFunc(s.Accounts, func(id directory.AccountID) bool { return !who.Is(id) }) {
		return false
	}

	proved := who.Proved()
	if agent := who.Agent; agent != nil {
		if s.Mandate == nil || !s.Mandate(agent.Mandate) {
			return false
		}
		proved = agent.GiverProved
	}
	if !proved || who.Identity != *s.Identity {
		*s.Identity = ""
	}
	return true
}

// accountTime bounds how long an answer waits for the first copy of an account.
const accountTime = 200 * time.Millisecond

// isOutdated tells whether this office knows that all sessions of the account were ended after the sign-in. An office
// with dossiers of the person fetches a copy of the account. The others keep none of a stranger.
func (g *Guard) isOutdated(ctx context.Context, v directory.Voucher, s Subject) bool {
	var a directory.Account
	var concerned bool
	err := g.Store.View(func(t *store.Tx) (err error) {
		own, _, errOwn := t.Rows().ByAccount(string(v.Account), "", 1)
		byNumber, errNumber := ledger.AcceptedOf(t, *s.Identity, 1)
		concerned = len(own)+len(byNumber) > 0 || errors.Join(errOwn, errNumber) != nil
		a, _, err = t.Accounts().ByID(v.Account)
		return err
	})

	fetch := func(ctx context.Context) (directory.Account, error) { return g.Account(ctx, v.Account) }
	if err == nil {
		a, err = fetch(ctx) // reads the copy, and has a job compare it
	} else if concerned {
		a, _, err = env.Glance(env.ForPage(ctx, accountTime), g.Reach, "account "+string(v.Account), fetch)
	}
	return err == nil && !v.Opens(a)
}
