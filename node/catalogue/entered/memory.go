// Package entered is an office's memory of the procedures that it has entered itself: the latest entry of each
// code. The counter offers them, and the catalogue's editor asks all offices for them. No change alters a dossier.
package entered

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/finder"
	"motcua/node/dossier"
	"motcua/node/dossier/localterms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/node/store/procedures"
)

// Memory is that of one office. Whoever may accept the dossiers of a procedure may change its entry.
type Memory struct {
	*env.Env
	Asker *peer.Asker // only [Memory.Ask] and [Memory.Of] need it
}

// Remembered is an entry, and the day on which it was saved.
type Remembered struct {
	Entry localterms.Entry `cbor:"1,keyasint"`
	On    directory.Date   `cbor:"2,keyasint"`
}

const (
	latest store.Book[Remembered] = "local/latest" // by code

	topic = "local/entries"

	maxRemembered = 2000
	maxTold       = 200 // in one answer; the older ones follow as the editor publishes these
)

// ErrFull says that the office must forget an entry before it saves another.
var ErrFull = errors.New("too many entered procedures")

// Module declares the tables, and the answer to the editor.
func Module(here *env.Env) module.Module {
	m := &Memory{Env: here}
	title := directory.Text{VI: "Thủ tục do cơ quan tự ghi", EN: "Procedures that the office has entered"}
	table := lifecycle.Setting(title, lifecycle.Book(latest))
	table.Merger = lifecycle.Joined("local/latest", pack, take)

	authors := lifecycle.Setting(title, lifecycle.Book(changes))
	authors.Persons = lifecycle.Staff

	return module.Module{
		Name:      "local",
		Questions: peer.Topics{topic: peer.Serving(m.answer)},
		Tables:    []lifecycle.Table{table, authors, procedures.Table(title)},
	}
}

func pack(t *store.Tx, row store.Row) ([]Remembered, []dossier.Attachment, error) {
	if !row.Chain.IsZero() {
		return nil, nil, nil
	}
	all, err := latest.List(t, "", maxRemembered)
	return all, nil, err
}

// take stores an entry of a closed office, unless the successor has its own.
func take(t *store.Tx, _ digest.Digest, r Remembered) error {
	if _, has, err := latest.Get(t, r.Entry.Code); err != nil || has {
		return err
	}
	return put(t, r)
}

func put(t *store.Tx, r Remembered) error {
	if err := procedures.Keep(t, &r.Entry); err != nil {
		return err
	}
	return latest.Put(t, r.Entry.Code, r)
}

// List returns all entries, in the order of their codes.
func (m *Memory) List() (all []Remembered, err error) {
	return lifecycle.List(m.Store, latest, "", maxRemembered)
}

// Overruled tells whether the catalogue has a procedure in the place of an entry, has withdrawn it, or lists it
// otherwise. An entry without a national code is matched by name and level too.
func (m *Memory) Overruled(e *localterms.Entry, c *finder.Catalogue) bool {
	if m.IsPublished(e.Code) {
		return true
	}

	byName := localterms.IsStandIn(e.Code)
	for i := range c.Procedures {
		if p := &c.Procedures[i]; byName && p.Level == e.Level && SameName(p.Name, e.Name) {
			return true
		}
	}

	namesake := false
	for i := range c.Listed {
		l := &c.Listed[i]
		if l.Code == e.Code {
			asListed := l.Name.VI == e.Name.VI && l.Field == e.Field && l.Level == e.Level
			return l.Agency != "" || !asListed
		}
		if byName && SameName(l.Name, e.Name) {
			namesake = namesake || l.Level == e.Level || l.Agency != ""
		}
	}
	return namesake
}

// IsPublished tells whether the catalogue has a procedure of a code, in force or withdrawn.
func (m *Memory) IsPublished(code string) bool {
	p, _ := m.Catalogue.Current(code, m.Today())
	return p.Code == code
}

// SameName compares the names of two procedures, without case and a leading "Thủ tục".
func SameName(a, b directory.Text) bool {
	return strings.EqualFold(strings.TrimPrefix(a.VI, "Thủ tục "), strings.TrimPrefix(b.VI, "Thủ tục "))
}

// answer tells any office the latest entries, or that of a code: they repeat published decisions, and name nobody.
func (m *Memory) answer(_ context.Context, _, code string) ([]Remembered, error) {
	if code != "" {
		return m.find(code)
	}

	all, err := m.List()
	all = slices.DeleteFunc(all, func(r Remembered) bool { return m.IsPublished(r.Entry.Code) })
	sorting.SortStableFunc(all, func(a, b Remembered) int { return cmp.Compare(b.On, a.On) })
	return all[:min(len(all), maxTold)], err
}

// Told is the answer of one office. Err is set where it has given none.
type Told struct {
	Office  directory.OfficeCode
	Entries []Remembered
	Err     error
}

// Ask asks some offices at once for their entries, and leaves out malformed ones. This office may be among them.
func (m *Memory) Ask(ctx context.Context, offices ...directory.OfficeCode) []Told {
	out := make([]Told, len(offices))
	var asking sync.WaitGroup
	for i, office := range offices {
		asking.Go(func() {
			all, err := m.askOne(ctx, office)
			all = slices.Clone(all[:min(len(all), maxTold)]) // other pages share an answer
			all = slices.DeleteFunc(all, func(r Remembered) bool { return r.Entry.Validate() != nil })
			out[i] = Told{office, all, err}
		})
	}
	asking.Wait()
	return out
}

func (m *Memory) askOne(ctx context.Context, office directory.OfficeCode) ([]Remembered, error) {
	if office == m.Code {
		return m.answer(ctx, "", "")
	}
	return peer.Glance[[]Remembered](ctx, m.Asker, string(office), topic, "")
}
