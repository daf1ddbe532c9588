package dualcontrol

import (
	"context"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/store"
)

// Whoever resets the password of an account without a second factor can use that account. So a signatory or admin is
// suspended after such a reset by province IT, until a colleague confirms that the owner has the password.

const (
	// loneSuspension is how long a suspension lasts if no colleague can end it. The owner can object meanwhile.
	loneSuspension = 24 * time.Hour
	// witnessAfter is how long a clerk confirms no reset after one of their own.
	witnessAfter = 30 * 24 * time.Hour
)

// reset is a password that province IT may know. Keys are append only.
type reset struct {
	At       int64               `cbor:"1,keyasint"`           // Unix milliseconds
	Operator directory.AccountID `cbor:"2,keyasint,omitempty"` // "" for a server's shell
}

// mayBeTaken tells whether the password may have changed since, and no factor of that time guards the account.
func (w watched) mayBeTaken(a directory.Account) bool {
	isKept := func(f directory.Factor) bool { return slices.Contains(w.Factors, f.ID) }
	return w.FirstSeen != 0 && a.Since > w.Since && !slices.ContainsFunc(a.Factors, isKept)
}

// openReset is the reset that nobody has confirmed. A change counts as one until its history is read.
func (w watched) openReset(a directory.Account) reset {
	if w.Reset.At == 0 && w.mayBeTaken(a) {
		return reset{At: a.Since * 1000}
	}
	return w.Reset
}

// resetAfter finds the last reset by province IT that took effect after a version. The history has the newest first.
func resetAfter(version uint64, history []directory.Change, staff []directory.Account) reset {
	isIssue := func(x directory.Change) bool { return x.Act == directory.ActResetIssued }
	for i, x := range history {
		cause := x
		switch x.Act {
		case directory.ActPasswordSet, directory.ActReplaced:
		case directory.ActResetUsed:
			cause = directory.Change{}
			if j := slices.IndexFunc(history[i:], isIssue); j >= 0 {
				cause = history[i+j]
			}
		default:
			continue
		}
		if x.Version > version && !isByOwnAdmin(cause, staff) {
			return reset{At: x.At, Operator: cause.By.Account}
		}
	}
	return reset{}
}

// IsSuspended tells whether an account must wait for [Service.Resume]. Online says that the directory can be asked.
func (s *Service) IsSuspended(ctx context.Context, a directory.Account, online bool) (bool, error) {
	if !s.Rights.Leads(a) {
		return false, nil
	}
	w, err := s.watchedOf(a)
	if err != nil || w.openReset(a).At == 0 {
		return false, err
	}
	staff, err := s.Rights.Staff()
	if err != nil {
		return false, err
	}
	if online && w.mayBeTaken(a) {
		if err := s.watch(ctx, a, staff); err != nil {
			s.Log.Warn("the history of an account was not read", "account", a, "err", err)
		}
		return s.IsSuspended(ctx, a, false)
	}
	isRecent := s.Now().Sub(time.UnixMilli(w.openReset(a).At)) < loneSuspension
	return isRecent || slices.ContainsFunc(staff, func(b directory.Account) bool { return s.mayWitness(a, b) }), nil
}

// mayWitness excludes the operator, and accounts that were made or reset to confirm this reset.
func (s *Service) mayWitness(owner, witness directory.Account) bool {
	if !s.isColleague(owner, witness) {
		return false
	}
	ofOwner, errOwner := s.watchedOf(owner)
	w, err := s.watchedOf(witness)
	if errOwner != nil || err != nil {
		return false
	}
	if at := w.openReset(witness).At; at != 0 {
		if s.Rights.Leads(witness) || s.Now().Sub(time.UnixMilli(at)) < witnessAfter {
			return false
		}
	}
	r := ofOwner.openReset(owner)
	return witness.ID != r.Operator && w.FirstSeen != 0 && w.FirstSeen <= r.At
}

// Resume ends a suspension. It is the action of [ResumeWork].
func (s *Service) Resume(ctx context.Context, a directory.Account) error {
	return s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		w, err := readWatched(t, a)
		if err != nil || w.Since > a.Since { // a later password was not confirmed
			return err
		}
		w.Reset = reset{}
		w.Since = a.Since
		return watchedStaff.Put(t, string(a.ID), w)
	})
}
