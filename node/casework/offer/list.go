package offer

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/normalize"
	"motcua/node/casework/offer/residents"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// List describes the list of residents that an office holds. It is stored. Keys are append only.
type List struct {
	File    dossier.Attachment `cbor:"1,keyasint"` // the residents as JSON, sealed
	Day     directory.Date     `cbor:"2,keyasint"` // on which it was brought; "" for no list
	By      string             `cbor:"3,keyasint"`
	People  int                `cbor:"4,keyasint"`
	Dead    int                `cbor:"5,keyasint,omitempty"` // among them
	Columns []residents.Column `cbor:"6,keyasint"`
	Left    int                `cbor:"7,keyasint,omitempty"` // rows that were left out
}

// Until is the last day on which the list is used. People move and die, and an old list would have them written to.
func (l List) Until() directory.Date { return l.Day.AddDays(listDays) }

const (
	listDays = 365
	// deathDays is for how long a death is remembered that later lists lack.
	deathDays = 2 * 365
	// MaxSkipped bounds the rows that are named of those left out.
	MaxSkipped = 1000
	maxSealed  = 256 << 20
)

const (
	lists   = store.Book[List]("offers/list") // has one row
	skipped = store.Book[residents.Skipped]("offers/skipped")
)

// HeldList returns the list that the office holds, and the first of the rows that were left out of it.
func (s *Service) HeldList(actor directory.Account) (l List, left []residents.Skipped, err error) {
	if err := require(s.MayBring(actor)); err != nil {
		return l, nil, err
	}
	err = s.Store.View(func(t *store.Tx) (err error) {
		if l, _, err = lists.Get(t, ""); err == nil {
			left, err = skipped.List(t, "", MaxSkipped)
		}
		return err
	})
	return l, left, err
}

// ownList returns the list that this office has brought. It is zero for none.
func (s *Service) ownList() (l List, err error) {
	return lifecycle.Get(s.Store, lists, "")
}

// ErrNobody refuses a list in which no row can be used.
var ErrNobody = directory.Errorf(op, directory.Invalid, "no row of the list can be used")

// Bring is [Service.ReadList] and [Service.StoreList] at once. With [ErrNobody] come the rows that were left out.
func (s *Service) Bring(ctx context.Context, actor directory.Account, file []byte) ([]residents.Skipped, error) {
	read, err := s.ReadList(actor, file)
	if err != nil {
		return read.Skipped, err
	}
	return nil, s.StoreList(ctx, actor, read)
}

// ReadList reads a spreadsheet, and stores nothing. Its errors are those of [residents.Read], and [ErrNobody].
func (s *Service) ReadList(actor directory.Account, file []byte) (residents.List, error) {
	return s.ReadAsking(actor, file, nil)
}

// ReadAsking is [Service.ReadList] with the meanings of unknown columns and words.
func (s *Service) ReadAsking(actor directory.Account, file []byte, m *catalogue.Meanings) (residents.List, error) {
	if err := cmp.Or(require(s.MayBring(actor)), s.Clock.Ready()); err != nil {
		return residents.List{}, err
	}
	read, err := residents.Read(file, s.Today(), m)
	if err == nil && len(read.People) == 0 {
		return read, ErrNobody
	}
	return read, err
}

// StoreList puts a list in the place of the list before.
func (s *Service) StoreList(ctx context.Context, actor directory.Account, read residents.List) (err error) {
	if err := cmp.Or(require(s.MayBring(actor)), s.Clock.Ready()); err != nil {
		return err
	}
	s.acting.Lock()
	defer s.acting.Unlock()
	l := List{
		Day: s.Today(), By: actor.Name, People: len(read.People), Dead: read.Dead(), Columns: read.Columns,
		Left: len(read.Skipped),
	}
	if l.File, err = s.seal(ctx, read); err != nil {
		return err
	}
	// A crash here leaves a sealed file without a key, which a sweep removes.
	return s.replaceList(ctx, "", l, read.Skipped[:min(l.Left, MaxSkipped)], lifecycle.NoteExpiry)
}

// seal stores residents, with the deaths that only the list before has. A row that is held back denies no death.
func (s *Service) seal(ctx context.Context, read residents.List) (dossier.Attachment, error) {
	old, err := s.ownList()
	if err != nil {
		return dossier.Attachment{}, err
	}
	before, err := s.residentsOf(ctx, old)
	if err != nil && !errors.Is(err, blob.ErrNotFound) { // a damaged list must be replaceable
		return dossier.Attachment{}, err
	}
	text, err := json.Marshal(slices.Concat(read.People, droppedDeaths(before, read.People, s.Today()), read.Held))
	if err != nil {
		return dossier.Attachment{}, err
	}
	return s.Blobs.Put(ctx, bytes.NewReader(text), maxSealed)
}

func droppedDeaths(before, now []eligibility.Resident, today directory.Date) (out []eligibility.Resident) {
	key := func(r eligibility.Resident) string { return cmp.Or(r.Identity, normalize.Name(r.Name)+r.Born) }
	listed := map[string]bool{}
	for _, r := range now {
		listed[key(r)] = true
	}
	for _, r := range before {
		if r.Dropped = cmp.Or(r.Dropped, today); r.Dead() && !listed[key(r)] && today <= r.Dropped.AddDays(deathDays) {
			out = append(out, r)
		}
	}
	return out
}

// residentsOf reads a list, and nothing of one that is too old.
func (s *Service) residentsOf(ctx context.Context, l List) (all []eligibility.Resident, _ error) {
	if l.Day == "" || s.Today() > l.Until() {
		return nil, nil
	}
	file, err := s.Blobs.Open(ctx, l.File.Blob, l.File.Key)
	if err != nil {
		return nil, fmt.Errorf("read the list of residents: %w", err)
	}
	defer file.Close()
	err = json.NewDecoder(file).Decode(&all)
	return all, err
}

// RemoveList deletes the list of residents.
func (s *Service) RemoveList(ctx context.Context, actor directory.Account) error {
	if err := require(s.MayBring(actor)); err != nil {
		return err
	}
	s.acting.Lock()
	defer s.acting.Unlock()
	return s.replaceList(ctx, "", List{}, nil, (*store.Tx).WantRewrite)
}

// replaceList deletes the list before, with its key, and then calls deleted. The zero List is none.
func (s *Service) replaceList(
	ctx context.Context, from string, l List, left []residents.Skipped, deleted func(*store.Tx) error,
) error {
	const room = "offers"
	defer s.queued.Send() // the job's survey renews the count in the rail
	return s.write(ctx, func(t *store.Tx) error {
		t = t.Inherited(from)
		old, had, err := lists.Get(t, "")
		errs := []error{err}
		if had {
			errs = append(errs, t.ReleaseBlob(old.File.Blob, ledger.RoomOwner(room, old.File)), lists.Delete(t, ""),
				deleted(t))
		}
		for i := range min(old.Left, MaxSkipped) {
			errs = append(errs, skipped.Delete(t, fmt.Sprintf("%04d", i)))
		}
		for i, row := range left {
			errs = append(errs, skipped.Put(t, fmt.Sprintf("%04d", i), row))
		}
		if l.Day != "" {
			errs = append(errs, t.HoldBlob(l.File.Blob, ledger.RoomOwner(room, l.File)), lists.Put(t, "", l))
		}
		return errors.Join(errs...)
	})
}

// keptList is a list with the closed office that it is from, "" for this one. An inherited list leads to no offer,
// since its people may belong to another successor.
type keptList struct {
	List
	from string
}

func (s *Service) allLists() (all []keptList, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		books, err := t.WithInherited()
		for _, t := range books {
			l, known, err := lists.Get(t, "")
			if err != nil {
				return err
			}
			if known {
				all = append(all, keptList{l, t.InheritedFrom()})
			}
		}
		return err
	})
	return all, err
}
