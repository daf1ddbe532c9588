package publish

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/dossier/indicator/published"
	"motcua/node/store"
)

// The books, by office or by office and month. The versions are kept apart from the files, which are large.
const (
	files    store.Book[[]byte]          = "published/files"
	versions store.Book[[]storedVersion] = "published/versions"
	boards   store.Book[Board]           = "published/boards"
)

type storedVersion struct {
	Statement published.Statement `cbor:"1,keyasint"`
	ID        digest.Digest       `cbor:"2,keyasint"`
	Signer    digest.Digest       `cbor:"3,keyasint"`
}

func nameOf(office directory.OfficeCode, m published.Month) string {
	return string(office) + "/" + m.String()
}

// Held is what this node holds of all offices. It never changes: a change makes another.
type Held struct {
	Offices map[directory.OfficeCode]Office
}

// Office is what this node holds of one.
type Office struct {
	Months map[published.Month][]published.Version // the earliest version first
	Heard  time.Time                               // when it last answered; zero for never, and for this office
	parts  parts
}

// Latest returns the version of a month that holds.
func (o Office) Latest(m published.Month) (published.Version, bool) {
	if all := o.Months[m]; len(all) > 0 {
		return all[len(all)-1], true
	}
	return published.Version{}, false
}

// Total adds up what the offices have published of a month, and counts them.
func (h *Held) Total(m published.Month) (sum published.Figures, offices int) {
	for _, o := range h.Offices {
		if v, ok := o.Latest(m); ok && !v.Figures.Withheld {
			sum, offices = sum.Plus(v.Figures), offices+1
		}
	}
	return sum, offices
}

// shelf has the books in memory, but for files and boards.
type shelf struct {
	writing sync.Mutex
	held    atom.Pointer[Held]
}

// Held returns what this node holds. It reads the store once.
func (s *Service) Held() (*Held, error) {
	if h := atom.Load(&s.shelf.held); h != nil {
		return h, nil
	}
	h := &Held{Offices: map[directory.OfficeCode]Office{}}
	err := s.Store.View(func(t *store.Tx) error {
		return errors.Join(
			versions.Each(t, "", "", h.loadVersions),
			boards.Each(t, "", "", h.loadBoard),
			partRecords.Each(t, "", "", h.loadParts),
		)
	})
	if err != nil {
		return nil, err
	}
	atom.CompareAndSwap(&s.shelf.held, nil, h)
	return atom.Load(&s.shelf.held), nil
}

func (h *Held) loadVersions(_ string, all []storedVersion) (bool, error) {
	for _, v := range all {
		o, m := h.Offices[v.Statement.Office], v.Statement.Month
		if o.Months == nil {
			o.Months = map[published.Month][]published.Version{}
		}
		o.Months[m] = append(o.Months[m], published.Version{Statement: v.Statement, ID: v.ID, Signer: v.Signer})
		h.Offices[v.Statement.Office] = o
	}
	return true, nil
}

func (h *Held) loadBoard(office string, b Board) (bool, error) {
	o := h.Offices[directory.OfficeCode(office)]
	o.Heard = b.AsOf()
	h.Offices[directory.OfficeCode(office)] = o
	return true, nil
}

// change commits a change of one office's rows, and then shows it. The caller holds shelf.writing.
func (s *Service) change(
	ctx context.Context, office directory.OfficeCode, write func(*store.Tx) error, show func(*Office),
) error {
	before, err := s.Held()
	if err != nil {
		return err
	}
	if err := s.Store.Update(ctx, write); err != nil {
		return err
	}
	o := before.Offices[office]
	o.Months = map[published.Month][]published.Version{}
	maps.Copy(o.Months, before.Offices[office].Months)
	show(&o)
	after := &Held{Offices: maps.Clone(before.Offices)}
	after.Offices[office] = o
	atom.Store(&s.shelf.held, after)
	return nil
}

// File returns the bytes of a month as anybody may download them. The error is NotFound if this node lacks it.
func (s *Service) File(office directory.OfficeCode, m published.Month) (b []byte, err error) {
	found := false
	if office.Validate() == nil {
		err = s.Store.View(func(t *store.Tx) error { b, found, err = files.Get(t, nameOf(office, m)); return err })
	}
	if err == nil && !found {
		err = directory.Errorf("published month", directory.NotFound, "this node holds no such month")
	}
	return b, err
}

// book opens a month. It is nil if this node lacks it, or no longer trusts the key that signed it.
func (s *Service) book(office directory.OfficeCode, m published.Month) (*published.Book, error) {
	b, err := s.File(office, m)
	if directory.CodeOf(err) == directory.NotFound {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	book, err := s.open(b)
	if errors.Is(err, published.ErrForged) {
		return nil, nil
	}
	return book, err
}

func (s *Service) open(b []byte) (*published.Book, error) {
	f, err := published.Read(b)
	if err != nil {
		return nil, err
	}
	return f.Open(s.KeyOf)
}

// clockSlack is how far ahead of this node's clock another office may date a month.
const clockSlack = time.Hour

// Take verifies the file of a month, and keeps it beside the versions that this node has.
func (s *Service) Take(ctx context.Context, file []byte) error {
	b, err := s.open(file)
	if err != nil {
		return err
	}
	o, _ := s.Directory.Office(b.Office)
	if b.Signed().After(s.Now().Add(clockSlack)) || b.Month < s.First() || b.CutShort(o) {
		return fmt.Errorf("month %s of %s: it is too old, dated ahead, or signed before its end", b.Month, b.Office)
	}
	s.shelf.writing.Lock()
	defer s.shelf.writing.Unlock()
	known, err := s.book(b.Office, b.Month)
	if err != nil {
		s.Log.Warn("a published month cannot be read, and is replaced", "err", err)
	} else if known != nil {
		b = known.Merge(b)
	}
	if file, err = b.File().Encode(); err != nil {
		return err
	}
	var stored []storedVersion
	for _, v := range b.Versions() {
		stored = append(stored, storedVersion{v.Statement, v.ID, v.Signer})
	}
	name := nameOf(b.Office, b.Month)
	write := func(t *store.Tx) error { return errors.Join(files.Put(t, name, file), versions.Put(t, name, stored)) }
	return s.change(ctx, b.Office, write, func(o *Office) { o.Months[b.Month] = b.Versions() })
}

// sweep deletes the months that are too old. Those of this office stay.
func (s *Service) sweep(ctx context.Context) error {
	s.shelf.writing.Lock()
	defer s.shelf.writing.Unlock()
	held, err := s.Held()
	if err != nil || !s.Clock.MaySweep() {
		return err
	}
	for office, o := range held.Offices {
		for m := range o.Months {
			if name := nameOf(office, m); m < s.First() && office != s.Code && err == nil {
				write := func(t *store.Tx) error { return errors.Join(files.Delete(t, name), versions.Delete(t, name)) }
				err = s.change(ctx, office, write, func(o *Office) { delete(o.Months, m) })
			}
		}
	}
	return err
}
