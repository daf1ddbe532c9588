package state

import (
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// noPassword stands in the place of the verifier while only a reset code opens an account.
const noPassword = "none"

func (t accessTable) changeProofs(c command.Command) (any, error) {
	switch c := c.(type) {
	case *command.ProveIdentity:
		return t.proveIdentity(c)
	case *command.ChangeAccess:
		return t.changeAccess(c)
	case *command.Recover:
		return t.recoverAccount(c)
	case *command.Declare:
		return t.declare(c)
	case *command.NoticeSent:
		return nil, t.noticeSent(c)
	case *command.Undo:
		return t.undo(c)
	case *command.IndexContacts:
		return nil, t.accounts().indexAccounts(contactsKey, command.MaxIndex, func(a directory.Account) error {
			return t.accounts().writeContacts(a, a)
		})
	}
	return nil, without(c)
}

// proveIdentity answers with the account that has the number, then with those that have lost it.
func (t accessTable) proveIdentity(c *command.ProveIdentity) (any, error) {
	s, d, r, err := t.accounts().about(c.ID, c.By)
	if err == nil {
		err = mayProve(s, c, r, d.now)
	}
	if err == nil {
		err = takeFromClaimers(s, c, r)
	}
	if err == nil {
		err = s.setProofWaits(d, c, r.own)
	}
	if err != nil {
		return nil, err
	}
	a := &d.now
	a.Identity, a.Name, d.proved = c.Identity, c.Name, true
	a.Proofs.Identity, a.Proofs.At, a.Proofs.Office, a.Proofs.Lost = c.Way, t.seconds(), c.By.Actor.Office, 0
	if c.Seen != 0 {
		a.Proofs.At = min(a.Proofs.At, c.Seen)
	}
	s.note(d, directory.Change{Act: directory.ActProved, Is: string(c.Way)})
	out, err := finishProof(s, d, c)
	if err != nil {
		return nil, err
	}
	for _, id := range s.ids {
		s.Delete("twin/" + s.of[id].old.Identity + "/" + string(id))
	}
	return out, errors.Join(put(t, identityKey(c.Identity), c.ID), t.mandates().endClaimersMandates(s, c))
}

func finishProof(s *sheet, d *draft, c *command.ProveIdentity) (any, error) {
	if c.Reset.IsZero() {
		return s.finish()
	}
	a := &d.now
	a.Verifier, a.Since, a.Passkeys = noPassword, max(s.seconds(), a.Since+1), nil
	a.Proofs.Phone, a.Proofs.Email = false, false
	code := &command.IssueReset{ID: c.ID, By: c.By, Hash: c.Reset, Expires: c.Expires}
	return s.finishWithReset(d, code, relation{desk: true})
}

func mayProve(s *sheet, c *command.ProveIdentity, r relation, a directory.Account) error {
	by, err := s.actor(c.By)
	atDesk := !by.MustChange && by.Has(c.By.Actor.Office, directory.DeskOfficer, s.today())
	online := r.own && c.Way != directory.ByDesk && c.Reset.IsZero()
	switch {
	case err != nil:
		return err
	case !atDesk && !online || a.Kind != directory.KindOf(c.Identity):
		return verdict.ProofDenied.Refuse()
	case a.Disabled:
		return verdict.ResetDisabled.Refuse()
	case a.Proved() && a.Identity != c.Identity:
		return verdict.IdentityEditDenied.Refuse()
	}
	return nil
}

// takeFromClaimers takes the number from every other account. Only a desk takes it from one that has proved it.
func takeFromClaimers(s *sheet, c *command.ProveIdentity, r relation) error {
	claimers, err := accountsOfNumber(s, c.Identity)
	for _, a := range claimers {
		if err != nil || a.ID == c.ID {
			continue
		}
		if a.Proved() && (r.own || c.Seen != 0 && a.Proofs.At > c.Seen) {
			return verdict.IdentityKnown.Refuse()
		}
		d := s.add(a, false)
		d.now.Identity, d.now.Proofs.Lost = "", s.seconds()
		s.note(d, directory.Change{Act: directory.ActNumberLost})
		if r.own {
			d.lines[0].By.Account = "" // a claimer must not learn the owner's account
		}
	}
	return err
}

// accountsOfNumber are the account of an identity number and its twins.
func accountsOfNumber(r Reader, number string) ([]directory.Account, error) {
	owner, _, errOwner := get[directory.AccountID](r, identityKey(number))
	ids, prefix := []directory.AccountID{owner}, "twin/"+number+"/"
	errTwins := r.Scan(prefix, func(key string, _ []byte) error {
		ids = append(ids, directory.AccountID(strings.TrimPrefix(key, prefix)))
		return nil
	})
	out, err := bearers(r, ids, number)
	return out, errors.Join(errOwner, errTwins, err)
}

// endProofs ends the proofs of whatever a change has altered.
func (d *draft) endProofs() {
	p := &d.now.Proofs
	if !d.proved && (d.now.Identity != d.old.Identity || d.now.Name != d.old.Name) {
		p.Identity, p.At, p.Office = "", 0, ""
		p.NumberWait = directory.Wait{}
	}
	p.Phone = p.Phone && d.now.Phone == d.old.Phone
	p.Email = p.Email && d.now.Email == d.old.Email
	if d.now.Kind == directory.Staff {
		d.now = d.now.WithoutProofs()
	}
}

func (t accessTable) changeAccess(c *command.ChangeAccess) (any, error) {
	s, d, r, err := t.accounts().about(c.ID, c.By)
	if err != nil {
		return nil, err
	}
	switch a := &d.now; {
	case !r.own || a.Kind == directory.Staff:
		err = verdict.EditDenied.Refuse()
	case c.Add != nil:
		err = addPasskey(s, d, *c.Add)
	case c.Remove != "":
		err = removePasskey(s, d, c.Remove)
	case c.Confirm == a.Phone:
		a.Proofs.Phone = true
		s.note(d, directory.Change{Act: directory.ActConfirmed, Fields: []string{"phone"}})
	case c.Confirm == a.Email:
		a.Proofs.Email = true
		s.note(d, directory.Change{Act: directory.ActConfirmed, Fields: []string{"email"}})
	default:
		err = verdict.BadResetCode.Refuse()
	}
	if err != nil {
		return nil, err
	}
	return s.finish()
}

func addPasskey(s *sheet, d *draft, key directory.Factor) error {
	if slices.ContainsFunc(d.now.Passkeys, func(k directory.Factor) bool {
		return k.ID == key.ID || slices.Equal(k.Credential, key.Credential)
	}) {
		return verdict.FactorExists.Refuse()
	}
	if len(d.now.Passkeys) >= directory.MaxFactors {
		return verdict.TooManyFactors.Refuse(directory.MaxFactors)
	}
	key.Added = s.seconds()
	d.now.Passkeys = append(d.now.Passkeys, key)
	s.note(d, directory.Change{Act: directory.ActPasskeyAdded, Is: key.Label})
	return nil
}

func removePasskey(s *sheet, d *draft, id string) error {
	i := slices.IndexFunc(d.now.Passkeys, func(k directory.Factor) bool { return k.ID == id })
	if i < 0 {
		return verdict.NoFactor.Refuse()
	}
	s.note(d, directory.Change{Act: directory.ActPasskeyGone, Is: d.now.Passkeys[i].Label})
	d.now.Passkeys = slices.Delete(slices.Clone(d.now.Passkeys), i, i+1)
	return nil
}

// recoveries counts the passwords that an office has set on its last day of doing so.
type recoveries struct {
	On    directory.Date `cbor:"1,keyasint"`
	Count int            `cbor:"2,keyasint"`
}

// recoverAccount takes the office's word, for the directory sends no codes. So the number a day is bounded, and the
// account waits. The server has checked the token of a national identity.
func (t accessTable) recoverAccount(c *command.Recover) (any, error) {
	s, key := t.accounts().sheet(directory.Actor{Office: c.Office}), "recoveries/"+string(c.Office)
	d, err := s.account(c.ID)
	if err != nil {
		return nil, err
	}
	done, _, err := get[recoveries](t, key)
	if done.On != t.today() {
		done = recoveries{On: t.today()}
	}
	a := &d.now
	switch {
	case err != nil:
		return nil, err
	case a.Disabled || !recoverable(*a, c):
		return nil, verdict.BadResetCode.Refuse()
	case done.Count >= directory.MaxRecoveries:
		return nil, verdict.TooManyResets.Refuse(c.Office, done.Count)
	}

	if c.Way == directory.ByPhone || c.Way == directory.ByEmail {
		a.Proofs.AccessWait = s.restOn(c.Office, directory.ForRecovery)
	} else if err := s.endAccessWait(d, c.Shown); err != nil {
		return nil, err
	}
	a.Verifier, a.Since, a.MustChange, a.Passkeys = c.Verifier, max(t.seconds(), a.Since+1), false, nil
	s.note(d, directory.Change{Act: directory.ActRecovered, Is: string(c.Way)})
	out, err := s.finish()
	if err != nil {
		return nil, err
	}
	done.Count++
	return out, errors.Join(put(t, key, done), put(t, resetKey(c.ID), reset{}))
}

func recoverable(a directory.Account, c *command.Recover) bool {
	if c.Way == directory.ByNational || c.Way == directory.ByChip {
		return a.Proved() && a.Identity == c.Shown
	}
	to, confirmed := a.Contact(c.Way)
	return confirmed && to == c.Shown
}
