package centrecopy

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// entry is a copy as the centre stores it. Keys are append only.
type entry struct {
	Snapshot Snapshot      `cbor:"1,keyasint"`
	Version  digest.Digest `cbor:"2,keyasint,omitzero"`  // zero while a file is missing
	AsOf     int64         `cbor:"3,keyasint"`           // Unix milliseconds
	Files    []storedFile  `cbor:"4,keyasint,omitempty"` // results, and letters that came as PDFs
}

type storedFile struct {
	Of    file               `cbor:"1,keyasint"`
	Bytes dossier.Attachment `cbor:"2,keyasint"`
}

func (f storedFile) owner() string { return ledger.RoomOwner("centrecopy", f.Bytes) }

func copyName(office string, chain digest.Digest) string { return office + "/" + chain.String() }

// mayChange tells whether a copy may come to differ although its office's feed does not name the dossier:
//
//   - an open dossier follows the calendar, the edition, and the steps that other offices tell;
//   - a fee that is owed comes with the office's bank account;
//   - what was taken over gets its books and secrets apart from its chain;
//   - a missing file is asked for again.
func (e *entry) mayChange() bool {
	s := &e.Snapshot.Sheet
	owes := s.Bill != nil && s.Bill.Owed() > 0
	code, err := dossier.ParseCode(s.Code)
	takenOver := err == nil && code.Office != s.Office.Code

	return !s.Status.Ended() || owes || takenOver || e.Version.IsZero()
}

// indexCopy leads to a copy by its account. A guest's copy is also found by its codes, without the guest's id.
// The daily comparison and the expiry find theirs without reading the others.
func indexCopy(_ *store.Tx, name string, e entry) ([]lifecycle.Entry, error) {
	s := &e.Snapshot.Sheet
	copyOf := "/" + s.Chain.String() + "/" + string(s.Office.Code)
	codes := []string{s.Code, s.Alias}
	lastDay := directory.DateOf(expiryOf(s.Status, min(e.Snapshot.Changed, e.AsOf)))

	all := []lifecycle.Entry{
		lifecycle.EntryIn(byAccount, string(s.Applicant.Account)+copyOf, codes),
		lifecycle.EntryIn(byLastDay, string(lastDay)+copyOf, name),
	}
	if e.mayChange() {
		all = append(all, lifecycle.EntryIn(changing, name, true))
	}
	for _, code := range codes {
		if normal, valid := dossier.NormalCode(code); valid && s.Applicant.Account.IsGuest() {
			all = append(all, lifecycle.EntryIn(byCode, normal+copyOf, true))
		}
	}
	return all, nil
}

// entryOf returns the zero entry for a copy that is missing or unreadable.
func (s *Service) entryOf(name string) (e entry) {
	_ = s.Store.View(func(t *store.Tx) (err error) { e, _, err = copies.Get(t, name); return err })
	return e
}

// entriesOf lists the wanted copies of some accounts.
func entriesOf(
	t *store.Tx, accounts []directory.AccountID, wanted func(office string, codes []string) bool,
) (all []entry, err error) {
	for _, id := range accounts {
		prefix := string(id) + "/"
		err = errors.Join(err, byAccount.Each(t, prefix, prefix, func(name string, codes []string) (bool, error) {
			chain, office, _ := strings.Cut(strings.TrimPrefix(name, prefix), "/")
			if !wanted(office, codes) {
				return true, nil
			}
			e, _, err := copies.Get(t, office+"/"+chain)
			if e.Snapshot.Sheet.Applicant.Account == id {
				all = append(all, e)
			}
			return true, err
		}))
	}
	return all, err
}

// put stores a copy with the letters that are fetched for it, by their names.
func (e entry) put(t *store.Tx, fetched map[string]words) error {
	told := e.Snapshot.Sheet
	if _, destroyed, err := t.Grave(told.Chain); destroyed {
		return err
	}

	name := copyName(string(told.Office.Code), told.Chain)
	err := release(t, name, e.Snapshot.Files)
	for letterName, w := range fetched {
		err = errors.Join(err, letters.Put(t, letterName, w))
	}
	for _, f := range e.Files {
		err = errors.Join(err, t.HoldBlob(f.Bytes.Blob, f.owner()))
	}
	return errors.Join(err, copies.Put(t, name, e))
}

// release frees the files of a copy, if there is one. It deletes the letters that do not stay.
func release(t *store.Tx, name string, staying []file) error {
	e, held, err := copies.Get(t, name)
	if !held {
		return ledger.UnlessDamaged(err)
	}
	for _, f := range e.Files {
		err = errors.Join(err, t.ReleaseBlob(f.Bytes.Blob, f.owner()))
	}
	for _, f := range e.Snapshot.Files {
		if f.isLetter() && !slices.Contains(staying, f) {
			err = errors.Join(err, letters.Delete(t, letterName(name, f)))
		}
	}
	return err
}

// remove deletes a copy, if there is one.
func (s *Service) remove(t *store.Tx, name string) error {
	e, held, err := copies.Get(t, name)
	if !held && err == nil {
		return nil
	}

	// An ended dossier whose copy goes early may have been destroyed, and its certificate will find no row here.
	// A day's margin allows for the office's clock.
	deleted, status := lifecycle.NoteExpiry, e.Snapshot.Sheet.Status
	if status.Ended() && !s.hasExpired(status, e.Snapshot.Changed-day.Milliseconds()) {
		deleted = (*store.Tx).WantRewrite
	}

	office, _, _ := strings.Cut(name, "/")
	unreported, err := accesses.List(t, name+"/", lifecycle.MaxFound)
	for _, l := range unreported {
		err = errors.Join(err, accesses.Delete(t, accessName(office, l)))
	}
	return errors.Join(err, release(t, name, nil), copies.Delete(t, name), deleted(t))
}

// Expire deletes the copies whose last day is over, also those of an office that never calls again.
func (s *Service) Expire(ctx context.Context) error {
	if !s.Clock.MaySweep() {
		return nil
	}

	var old []string
	err := s.Store.View(func(t *store.Tx) error {
		return byLastDay.Each(t, "", "", func(lastDay, name string) (bool, error) {
			isOver := lastDay < string(s.Today()) // the name begins with the day
			if isOver {
				old = append(old, name)
			}
			return isOver, nil
		})
	})

	for _, name := range old {
		err = errors.Join(err, s.Store.Update(ctx, func(t *store.Tx) error { return s.remove(t, name) }))
	}
	return err
}
