package filing

import (
	"cmp"
	"context"

	"motcua/directory"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/peer/vouched"
)

const topicClaim = "filing/claim"

// claim asks the office of a guest's dossier to put it into an account.
type claim struct {
	Code    string              `cbor:"1,keyasint"`
	Guest   directory.AccountID `cbor:"2,keyasint"`
	Account directory.AccountID `cbor:"3,keyasint"`
}

// About names the guest, whose dossier it still is.
func (q claim) About() vouched.Subject { return vouched.Account(q.Guest, nil) }

var errOthers = directory.Errorf("claim", directory.Conflict, "the dossier cannot go into this account")

// ClaimOpened is Claim for the one draft or dossier that a proof opens.
func (g *Guests) ClaimOpened(ctx context.Context, p Proof, found Opened, into env.Citizen) error {
	v := Visit{Citizen: g.AsCitizen(found.Who), opened: []opening{openingOf(p, found)}}
	v.ID = newGuestID()
	return g.ClaimVisit(ctx, v, into)
}

// ClaimVisit is Claim for what a visit has.
func (g *Guests) ClaimVisit(ctx context.Context, v Visit, into env.Citizen) (err error) {
	if v.Identity != into.Identity {
		return errOthers
	}
	if err := g.PassVisit(ctx, v, into); err != nil {
		return err
	}
	for _, guest := range append(v.Others(), v.Citizen) {
		err = cmp.Or(g.claimDossiers(ctx, v, guest, into), err)
	}
	return err
}

func (g *Guests) claimDossiers(ctx context.Context, v Visit, guest, into env.Citizen) error {
	all, _, err := g.Portal.MyDossiers(ctx, guest)
	for _, tr := range all {
		q := claim{cmp.Or(tr.Alias, tr.Code), guest.ID, into.ID}
		if !v.HasDossier(guest.ID, q.Code) {
			continue
		}

		_, failed := ask(ctx, g.Asker, string(tr.Office.Code), topicClaim, q, g.claim)
		switch directory.CodeOf(failed) {
		case "":
			err = cmp.Or(err, g.relist(ctx, guest, q))
		case directory.Conflict:
			err = cmp.Or(err, failed)
		default:
			err = directory.Errorf("claim", directory.NoLeader, "office %s: %v", tr.Office.Code, failed)
		}
	}
	return err
}

// relist moves this portal's copy of a claimed dossier, if it has one, into the list of the account.
func (g *Guests) relist(ctx context.Context, guest env.Citizen, q claim) error {
	own, err := g.Portal.OwnRow("claim", guest, q.Code)
	if err != nil {
		return nil
	}
	return g.Store.Update(ctx, func(t *store.Tx) error {
		return g.Ledger.Relist(t, own.Chain, func(r *store.Row) { r.Account = string(q.Account) })
	})
}

// claim puts a dossier into the account of the person who has opened it. Only a verified account takes what a counter
// has received, and none takes a dossier from another account.
func (g *Guests) claim(ctx context.Context, from string, q claim) (bool, error) {
	row, err := g.Ledger.RowByCode("claim", q.Code, func(r store.Row) bool {
		return g.Ledger.AnswersFor(r) && (r.Account == string(q.Account) || slip.HolderOf(g.Ledger, r) == q.Guest)
	})
	if err != nil {
		return false, err
	}
	if err := admit(g.Asker, from, q.Account); err != nil {
		return false, err
	}
	if row.Account == string(q.Account) {
		return true, nil
	}
	if slip.Owner(g.Ledger, row) != q.Guest {
		return false, errOthers
	}

	filer, _, err := g.filerOf(row.Alias)
	if err != nil {
		return false, err
	}
	a, err := g.Accounts.Account(vouched.Naming(ctx, filer.Name, filer.Identity), q.Account)
	if err != nil {
		return false, err
	}
	h, err := g.Ledger.LoadOpen("claim", row.Chain)
	if err != nil {
		return false, err
	}

	filed := &h.State.Submission
	isTheirs := a.Identity == filer.Identity
	if filed.Intake != nil { // not the account of who brought it
		isTheirs = isTheirs && a.Proved() && a.Identity == filed.Applicant.Identity
	}
	if !isTheirs {
		return false, errOthers
	}

	linked := dossier.Linked{Account: a.ID, SeenAt: from, Guest: q.Guest, Checked: dossier.CheckerOf(a)}
	return true, g.Acts.Link(ctx, h, g.System(), linked)
}
