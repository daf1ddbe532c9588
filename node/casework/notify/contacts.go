package notify

import (
	"context"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/peer/vouched"
)

// A phone number or e-mail address that was the account's follows the account. Any other was given for one dossier,
// and holds.

// ofAccounts marks the addresses that were seen to be an account's. See [party.mark].
const ofAccounts = store.Book[bool]("notify/addresses")

// party is somebody to tell, as a dossier or complaint has recorded them.
type party struct {
	dossier.Applicant
	copied    bool                // a portal took the addresses from the account
	corrected [mail.SMS + 1]int64 // when a clerk last corrected each channel's address; 0 for never
}

// partyOf returns the applicant or the filer of a dossier, whichever who is.
func partyOf(t *store.Tx, s dossier.State, who dossier.Applicant) party {
	filed, _ := ledger.SubmissionOf(t, s.Chain) // the state forgets that a guest filed it
	p := party{Applicant: who, copied: s.Submission.Intake == nil && !filed.Applicant.Account.IsGuest()}
	if who.Account.IsGuest() {
		p.Account = s.Submission.Applicant.Account // which may have claimed it since
	}

	for _, k := range s.Corrections {
		was, now := k.Was.Applicant, k.Now.Applicant
		if who != s.Submission.Applicant {
			was, now = k.Was.Filer, k.Now.Filer
		}
		for _, c := range mail.Channels() {
			if addressOf(was, c) != addressOf(now, c) {
				p.corrected[c] = k.At
			}
		}
	}
	return p
}

// mark names a row of ofAccounts. A corrected address must be seen anew.
func (p party) mark(c mail.Channel) string {
	sum := digest.Of(fmt.Appendln(nil, p.Account, addressOf(p.Applicant, c), p.corrected[c]))
	return string(p.Account) + "/" + sum.String()
}

// present returns the party's addresses by this node's copy of the account, and the marks that are not stored yet.
// An address that has left the account is "" until its successor is confirmed.
func (p party) present(t *store.Tx) (who dossier.Applicant, marks []string) {
	who = p.Applicant
	a, ok := p.account(t)
	if !ok || a.Masked != nil {
		return who, nil
	}

	follow := func(c mail.Channel, way directory.Way) string {
		recorded := addressOf(p.Applicant, c)
		now, confirmed := a.Contact(way)
		marked, _, _ := ofAccounts.Get(t, p.mark(c))
		if now != "" && now == recorded && !marked {
			marks = append(marks, p.mark(c))
		}

		follows := marked || p.corrected[c] == 0 && (p.copied || recorded == "")
		unchanged := now == recorded || a.Version <= 1
		switch {
		case unchanged || !follows:
			return recorded
		case confirmed:
			return now
		}
		return ""
	}
	who.Phone = follow(mail.SMS, directory.ByPhone)
	who.Email = follow(mail.Email, directory.ByEmail)
	return who, marks
}

// account is this node's copy of the party's account, if that is in use.
func (p party) account(t *store.Tx) (directory.Account, bool) {
	if p.Account == "" {
		return directory.Account{}, false
	}
	a, _, err := t.Accounts().ByID(p.Account)
	if err == nil && a.Merged != "" {
		a, _, err = t.Accounts().ByID(a.Merged)
	}
	return a, err == nil && !a.Disabled
}

// changedPhone is the number, confirmed or not, that has replaced a dossier's in its account. It is "" for none.
func changedPhone(t *store.Tx, chain digest.Digest) string {
	_, s, err := ledger.ReadChain(t, chain)
	if err != nil {
		return ""
	}

	p := partyOf(t, s, contactOf(s))
	if who, _ := p.present(t); who.Phone == p.Phone {
		return ""
	}
	a, _ := p.account(t)
	return a.Phone
}

func (p party) remember(t *store.Tx) error {
	_, marks := p.present(t)
	for _, name := range marks {
		if err := ofAccounts.Put(t, name, true); err != nil {
			return fmt.Errorf("mark an address as its account's: %w", err)
		}
	}
	return nil
}

// Remember returns a write for the commit of a root's event. It notes which addresses of the dossier are those of its
// account, so that notices follow when they change.
func (nt *Notifier) Remember(s dossier.State) func(*store.Tx) error {
	takes := func(c mail.Channel) bool { return nt.Carrier.Takes(c, mail.Asked) }
	if nt.Carrier == nil || !slices.ContainsFunc(mail.Channels(), takes) {
		return nil
	}
	return func(t *store.Tx) error { return partyOf(t, s, contactOf(s)).remember(t) }
}

// needsContactsOf tells whether a masked account may have other addresses than the recorded ones.
func (p party) needsContactsOf(a directory.Account) bool {
	if a.Masked == nil {
		return false
	}
	return !p.copied || a.Masked.Changed != 0 || a.ID != p.Account || p.Phone+p.Email == ""
}

// locate returns a party's present addresses. Without the directory, the last copy of the account holds.
func (nt *Notifier) locate(ctx context.Context, read func(*store.Tx) party) (who dossier.Applicant, _ error) {
	var p party
	if err := nt.Store.View(func(t *store.Tx) error { p = read(t); return nil }); err != nil {
		return who, err
	}
	if nt.Accounts == nil || p.Account == "" || p.Account.IsGuest() {
		return p.Applicant, nil
	}

	ctx = vouched.Naming(ctx, p.Name, p.Identity)
	a, _ := nt.Accounts.Current(ctx, p.Account)
	if a.Merged != "" {
		a, _ = nt.Accounts.Current(ctx, a.Merged)
	}
	if p.needsContactsOf(a) {
		nt.WithContacts(ctx, a, directory.ForContacts) // for the copy that it stores
	}

	var marks []string
	err := nt.Store.View(func(t *store.Tx) error { who, marks = p.present(t); return nil })
	if len(marks) > 0 {
		err = nt.Store.UpdateEvenIfFull(ctx, p.remember)
	}
	return who, err
}
