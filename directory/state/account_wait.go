package state

import (
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// MayVouch tells whether the directory may vouch for an account. It does not while a recovery waits.
func MayVouch(a directory.Account, now time.Time) bool { return !a.Proofs.AccessWait.Runs(now) }

// undo is what an account was before an office's word changed it.
type undo struct {
	Code   string            `cbor:"1,keyasint"`
	Wait   directory.Wait    `cbor:"2,keyasint"`
	Before directory.Account `cbor:"3,keyasint"`
}

func undoKey(id directory.AccountID) string { return "undo/" + string(id) }

func (t *transition) runs(w directory.Wait) bool { return w.Runs(time.UnixMilli(t.at)) }

// restOn says that the sheet's change rests on an office's word, and returns its wait. Before the province demands
// vouchers, nothing waits.
func (s *sheet) restOn(office directory.OfficeCode, g directory.Ground) directory.Wait {
	if s.strict {
		s.ground = g
		s.wait = directory.Wait{Office: office, Until: time.UnixMilli(s.at).Add(directory.RecoveryWait).Unix()}
	}
	return s.wait
}

// setProofWaits begins or ends the waits of an account whose number is being proved.
func (s *sheet) setProofWaits(d *draft, c *command.ProveIdentity, own bool) error {
	p, office := &d.now.Proofs, c.By.Actor.Office
	if p.AccessWait.Office != office {
		if err := s.checkNumberKept(d.old, c.Identity); err != nil {
			return err
		}
	}
	if own { // the server has checked the national identity's token
		p.NumberWait = directory.Wait{}
		return nil
	}

	justOpened := d.old.Identity == "" && d.old.Version == 1
	changesHands := !justOpened && (!c.Reset.IsZero() || d.old.Identity != c.Identity)
	showsPassword := c.Seen == 0 && d.old.Verifier != noPassword
	wait := s.restOn(office, directory.ForIdentity)
	switch {
	case changesHands:
		p.AccessWait = s.restOn(office, directory.ForRecovery)
	case showsPassword && p.AccessWait.Office != office:
		p.AccessWait = directory.Wait{}
	}

	switch {
	case !d.old.Proved() || d.old.Name != c.Name:
		p.NumberWait = wait
	case p.NumberWait.Office != office:
		p.NumberWait = directory.Wait{}
	}
	return nil
}

// endAccessWait is for an owner who has shown the national identity.
func (s *sheet) endAccessWait(d *draft, number string) error {
	d.now.Proofs.AccessWait = directory.Wait{}
	return s.checkNumberKept(d.old, number)
}

// checkNumberKept refuses a number that an account got during its wait. Otherwise a thief could
// put their own number on the account, and pass an honest check.
func (s *sheet) checkNumberKept(a directory.Account, number string) error {
	if !s.runs(a.Proofs.AccessWait) {
		return nil
	}
	u, _, err := get[undo](s, undoKey(a.ID))
	if err == nil && u.Before.Identity != number {
		return verdict.AccountWaits.Refuse()
	}
	return err
}

// checkFrozen keeps whoever has recovered an account from changing where its codes and notices go.
func (s *sheet) checkFrozen(d *draft) error {
	was, is := d.old, d.now
	same := was.Phone == is.Phone && was.Email == is.Email && was.Login == is.Login && was.Identity == is.Identity
	if !same && s.by.Account == is.ID && s.runs(was.Proofs.AccessWait) {
		return verdict.AccountWaits.Refuse()
	}
	return nil
}

// recordWord counts a change that rests on an office's word, and has each owner told.
func (s *sheet) recordWord(changed []directory.AccountID) error {
	errs := []error{s.count(s.wait.Office, s.ground), s.deleteExpiredUndos()}
	for _, id := range changed {
		code, err := s.keepUndo(s.of[id])
		errs = append(errs, err, s.queueNotice(s.wait.Office, s.ground, s.of[id].old, code))
	}
	return errors.Join(errs...)
}

func (s *sheet) deleteExpiredUndos() error {
	all, err := list[undo](s, "undo/")
	deleted := 0
	for _, u := range all {
		if !s.runs(u.Wait) && deleted < maxSwept {
			s.Delete(undoKey(u.Before.ID))
			deleted++
		}
	}
	return err
}

// keepUndo returns the code that undoes a change, "" if it has taken nothing from the owner. Changes in a row share
// one code, which leads back to before the first.
func (s *sheet) keepUndo(d *draft) (code string, _ error) {
	lostNumber := d.old.Identity != "" && d.now.Identity == ""
	if !lostNumber && d.now.Proofs.AccessWait != s.wait {
		return "", nil
	}
	u, _, err := get[undo](s, undoKey(d.old.ID))
	if err != nil {
		return "", err
	}

	switch {
	case !s.runs(u.Wait):
		sum, err := keyedSum(s, "motcua/undo/v1", d.old.ID, s.index, s.at)
		if err != nil {
			return "", err
		}
		u = undo{Code: directory.OneTimeCode([10]byte(sum)), Before: d.old}
	case !s.runs(d.old.Proofs.AccessWait): // the password is still the owner's
		u.Before.Verifier, u.Before.Passkeys = d.old.Verifier, d.old.Passkeys
	}
	u.Wait = s.wait
	return u.Code, put(s, undoKey(d.old.ID), u)
}

// UndoneBy returns the account that a code's hash belongs to, "" for none.
func UndoneBy(r Reader, code digest.Digest) (directory.AccountID, error) {
	all, err := list[undo](r, "undo/")
	for _, u := range all {
		if directory.ResetHash(u.Code) == code {
			return u.Before.ID, err
		}
	}
	return "", err
}

// undo takes back what still waits. What a second office has confirmed stays.
func (t accessTable) undo(c *command.Undo) (any, error) {
	u, _, err := get[undo](t, undoKey(c.ID))
	if err := there(t.runs(u.Wait) && directory.ResetHash(u.Code) == c.Code, err, verdict.BadResetCode); err != nil {
		return nil, err
	}
	s := t.accounts().sheet(directory.Actor{Office: c.Office})
	d, err := s.account(c.ID)
	if err != nil {
		return nil, err
	}

	recovered := t.runs(d.old.Proofs.AccessWait)
	if recovered || d.old.Identity == "" {
		if err := s.returnNumber(d, u.Before); err != nil {
			return nil, err
		}
	}
	if !recovered && !d.proved {
		return nil, verdict.BadResetCode.Refuse()
	}
	a := &d.now
	if recovered {
		a.Verifier, a.Passkeys = u.Before.Verifier, u.Before.Passkeys
		a.Since = max(t.seconds(), a.Since+1)
		a.Reset = nil
	}
	a.Proofs.AccessWait = directory.Wait{}
	a.Proofs.Phone = d.old.Proofs.Phone || u.Before.Proofs.Phone && a.Phone == u.Before.Phone
	a.Proofs.Email = d.old.Proofs.Email || u.Before.Proofs.Email && a.Email == u.Before.Email
	s.note(d, directory.Change{Act: directory.ActUndone})

	out, err := s.finish()
	if err != nil {
		return nil, err
	}
	t.Delete(undoKey(c.ID))
	if d.proved && identified(d.now) {
		err = put(t, identityKey(a.Identity), a.ID)
	}
	return out, errors.Join(err, put(t, resetKey(c.ID), reset{}), t.count(u.Wait.Office, undone))
}

// returnNumber restores number, name and their proof, unless another account's proof of that number is final.
func (s *sheet) returnNumber(d *draft, before directory.Account) error {
	holder, held, err := AccountByIdentity(s, before.Identity)
	if err != nil {
		return err
	}
	if held && holder.ID != before.ID {
		if holder.Proved() && !s.runs(holder.Proofs.NumberWait) {
			return nil
		}
		taker := s.add(holder, false)
		taker.now.Identity, taker.now.Proofs.Lost = "", s.seconds()
		s.note(taker, directory.Change{Act: directory.ActUndone})
	}
	d.now.Identity, d.now.Name, d.now.Proofs = before.Identity, before.Name, before.Proofs
	d.proved = true
	return nil
}
