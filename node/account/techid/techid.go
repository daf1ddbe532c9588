// Package techid keeps national account ids: the TechID by which the National Portal knows a person's account.
//
// The office at which somebody signs in by the national identity keeps the id with the account. When that person files
// a dossier, the portal sends the id to the office in charge, which keeps it with the dossier and reports it.
//
// The id travels as a message of its own, for a submission is signed and can take no further key. A dossier never
// waits for it.
package techid

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
)

// The topics of the question for an account's id, and of the message that brings a dossier's.
const (
	AskTopic     = "techid/account"
	DossierTopic = "techid/dossier"
)

const (
	accounts store.Book[Account] = "techid/accounts" // by account
	dossiers store.Book[Filed]   = "techid/dossiers" // by root chain
)

// Account is an account with the number under which it has signed in. A question has no TechID.
type Account struct {
	ID       directory.AccountID `cbor:"1,keyasint"`
	Identity string              `cbor:"2,keyasint"`
	TechID   string              `cbor:"3,keyasint,omitempty"`
}

// About lets the owner ask, and an agent who files.
func (a Account) About() vouched.Subject {
	return vouched.Account(a.ID, vouched.Power(directory.MaySend))
}

// Filed is the id of a dossier's applicant, as a portal has sent it.
type Filed struct {
	Chain  digest.Digest `cbor:"1,keyasint"`
	Portal string        `cbor:"2,keyasint"`
	TechID string        `cbor:"3,keyasint"`
}

var form = lazy.Regexp(`^[!-~]{1,128}$`)

// Of returns the id of a dossier's applicant, "" if this office knows none.
func Of(t *store.Tx, root dossier.State) (string, error) {
	f, _, err := dossiers.Get(t, root.Chain.String())
	if f.Portal != root.Submission.Portal {
		return "", err
	}
	return f.TechID, err
}

// Register keeps the ids of an office.
type Register struct {
	*env.Env
	Asker *peer.Asker
	Post  interface {
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
	}
}

// Keep notes the id with which the owner of a proved account has just signed in. It ignores a malformed one.
func (r *Register) Keep(ctx context.Context, a directory.Account, techID string) error {
	now := Account{a.ID, a.Identity, techID}
	if known, _ := r.Serve(ctx, "", now); known == techID || !a.Proved() || !form().MatchString(techID) {
		return nil
	}
	return lifecycle.Put(ctx, r.Store, accounts, string(a.ID), now)
}

// Serve tells an office that knows both an account and its number the id, "" if there is none.
func (r *Register) Serve(_ context.Context, _ string, q Account) (techID string, err error) {
	if len(q.ID) > 64 {
		return "", nil
	}
	err = r.Store.View(func(t *store.Tx) error {
		kept, _, err := accounts.Get(t, string(q.ID))
		if kept.Identity == q.Identity {
			techID = kept.TechID
		}
		return err
	})
	return techID, err
}

// Attach adds the applicant's id to the change that files a submission. A dossier about another person gets none.
func (r *Register) Attach(
	ctx context.Context, c *ledger.Change, who env.Citizen, chain digest.Digest, s dossier.Submission,
) error {
	if !who.Proved() || who.Identity != s.Applicant.Identity {
		return nil
	}
	techID := r.find(ctx, who)
	if techID == "" {
		return nil
	}
	return r.Post.Send(ctx, c, s.Office, DossierTopic, Filed{chain, s.Portal, techID})
}

// find looks here, then asks the office that has signed the person in, and the one at which the national identity has
// proved the account. The person waits, so the search is short, and a failure only means that there is no id.
func (r *Register) find(ctx context.Context, who env.Citizen) string {
	q := Account{ID: who.ID, Identity: who.Identity}
	techID, _ := r.Serve(ctx, "", q)
	offices := []directory.OfficeCode{who.SignedInAt}
	if way := who.Proofs.Identity; way == directory.ByNational || way == directory.ByChip {
		offices = slices.Compact(append(offices, who.Proofs.Office))
	}
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	for _, office := range offices {
		if techID == "" && office != "" && office != r.Code {
			techID, _ = peer.Call[string](ctx, r.Asker, string(office), AskTopic, q)
		}
	}
	if !form().MatchString(techID) {
		return ""
	}
	return techID
}

// take stores what a portal has sent. It may come before its submission.
func take(_ context.Context, from string, f Filed) (ledger.Change, error) {
	if !form().MatchString(f.TechID) {
		return ledger.Change{}, message.Refuse("the national account's id is malformed", nil)
	}
	f.Portal = from
	return ledger.Change{Extra: func(t *store.Tx) error { return Inherit(t, f.Chain, f) }}, nil
}

// pack reads what goes to a successor with a dossier.
func pack(t *store.Tx, row store.Row) ([]Filed, []dossier.Attachment, error) {
	f, ok, err := dossiers.Get(t, row.Chain.String())
	if !ok {
		return nil, nil, err
	}
	return []Filed{f}, nil, err
}

// Inherit stores the id of a dossier that has none.
func Inherit(t *store.Tx, chain digest.Digest, f Filed) error {
	if _, has, err := dossiers.Get(t, chain.String()); has || err != nil {
		return err
	}
	return dossiers.Put(t, chain.String(), f)
}
