package customer

import (
	"cmp"
	"context"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
)

// accountTime bounds how long a page waits for the copy of an account.
const accountTime = 200 * time.Millisecond

// NoteVerified records on an unchecked dossier that its account is verified by now. It is called when the account
// opens the dossier. Where that fails, the dossier stays unchecked until the next time.
func (lk *Links) NoteVerified(ctx context.Context, row store.Row) {
	id := directory.AccountID(row.Account)
	if id == "" || id.IsGuest() || row.Code == "" {
		return
	}
	_, s, err := lk.Ledger.ChainHere(row.Chain)
	if err != nil || s.Submission.CheckedBy() != dossier.Nobody {
		return
	}
	if s.Ended() && !lk.Routes.NeedsCard(s) { // nothing is left for it to open
		return
	}

	read := func(ctx context.Context) (directory.Account, error) { return lk.Accounts.Account(ctx, id) }
	a, _, err := env.Glance(env.ForPage(ctx, accountTime), lk.Reach, "account "+string(id), read)
	if err != nil || a.ID != id || !a.Proved() || a.Identity != ownersNumber(s.Submission) {
		return
	}

	h, err := lk.Ledger.LoadOpen("link", row.Chain)
	if err == nil {
		seenAt := string(cmp.Or(a.Proofs.Office, lk.Code))
		err = lk.Acts.Link(ctx, h, lk.System(), dossier.Linked{Account: id, SeenAt: seenAt, Checked: dossier.CheckerOf(a)})
	}
	if err != nil {
		lk.Log.Warn("a dossier of a verified account stays unchecked", "chain", row.Chain.Short(), "err", err)
	}
}

// ownersNumber is the identity number under which the owner of a submission's account has filed it.
func ownersNumber(s dossier.Submission) string {
	if f := s.Filer; f != nil && !f.Authority.Mandate {
		return f.Person.Identity
	}
	return s.Applicant.Identity
}
