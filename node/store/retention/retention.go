// Package retention is the retention schedule (bảng thời hạn lưu trữ): how long each kind of record is kept.
// It reads the annex "retention" of the catalogue, and is pure.
//
//	term := retention.On(env.Catalogue, today).Dossier(row)
//
// Every record follows the schedule of the day on which it is judged, however old it is. A record without a class is
// kept. The end of a term destroys nothing: it lets an office put the record on a list.
package retention

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier/status"
	"motcua/node/store"
)

// Annex is the name of the annex.
const Annex = "retention"

//go:embed retention.json
var builtin string

// Builtin is the body that holds while none is published.
func Builtin() []byte { return []byte(builtin) }

// Book names records that have no procedure's class. The names are stored and published.
type Book string

// The books.
const (
	Refused       Book = "refused" // submissions that were refused, or withdrawn before acceptance
	Stopped       Book = "stopped" // dossiers that were withdrawn or stopped before any decision
	Drafts        Book = "drafts"
	Notices       Book = "notices"
	Looks         Book = "looks"    // who looked at a dossier or a plot
	Journals      Book = "journals" // notes and assignments of closed dossiers
	Complaints    Book = "complaints"
	Certification Book = "certification"
	Receipts      Book = "receipts"
	Credits       Book = "credits"
	Outgoing      Book = "outgoing"
)

// Books are all there are.
func Books() []Book {
	return []Book{
		Refused, Stopped, Drafts, Notices, Looks, Journals, Complaints, Certification, Receipts, Credits, Outgoing,
	}
}

// IsLog tells whether a book must be kept for twelve months or more (Decree 333/2026).
func (b Book) IsLog() bool { return b == Looks || b == Journals }

// Class is one period of retention, and what it applies to. The zero Class is none: its records are kept.
type Class struct {
	ID   string         `json:"id"`
	Name directory.Text `json:"name"`
	// A class has one of the next three. Years count from the end of the year in which the work ended (Law 33/2024,
	// art. 15), Days from its day.
	Years     int  `json:"years,omitempty"`
	Days      int  `json:"days,omitempty"`
	Permanent bool `json:"permanent,omitempty"`
	// Archive says that its dossiers are to be handed to the office's archive.
	Archive bool   `json:"archive,omitempty"`
	Basis   string `json:"basis"`
	// Unconfirmed names what an editor must still compare the class with.
	Unconfirmed string `json:"unconfirmed,omitempty"`

	Procedures []string `json:"procedures,omitempty"` // codes; they go before Fields
	Fields     []string `json:"fields,omitempty"`     // ids of fields of work
	Books      []Book   `json:"books,omitempty"`
}

// Until is the last day on which a record is kept whose work ended on a day; "" if it is kept without an end.
func (c Class) Until(ended directory.Date) directory.Date {
	switch {
	case c.Permanent || ended == "":
		return ""
	case c.Years > 0:
		return LastDay(ended.Time().Year() + c.Years)
	case c.Days > 0:
		return ended.AddDays(c.Days)
	}
	return ""
}

// LastDay is 31 December of a year.
func LastDay(year int) directory.Date { return directory.Date(fmt.Sprintf("%04d-12-31", year)) }

// Term is how long one record is kept.
type Term struct {
	Class Class
	Ended directory.Date // the day of its last act; "" while it is open
	Until directory.Date // see [Class.Until]
}

// Over tells whether the record may be destroyed on a day.
func (t Term) Over(on directory.Date) bool { return t.Until != "" && on > t.Until }

// Schedule is the body of the annex.
type Schedule struct {
	Classes []Class `json:"classes"`

	catalogue Catalogue // nil for one that [Read] has made
}

// Catalogue has the published annexes and procedures.
type Catalogue interface {
	Annex(name string, on directory.Date) (directory.Annex, bool)
	Procedure(code string, version uint32) (directory.Procedure, bool)
}

// On is the schedule that holds on a day.
func On(c Catalogue, day directory.Date) Schedule {
	a, _ := c.Annex(Annex, day)
	s := Read(a.Body)
	s.catalogue = c
	return s
}

// Read reads a body, and gives the built-in schedule for none. A body that this version cannot read whole gives no
// class at all: the built-in periods may be shorter than the province's.
func Read(body []byte) Schedule {
	if len(body) == 0 {
		return builtinSchedule()
	}
	return read(body)
}

// builtinSchedule is read once, because the page of each ended dossier asks for it. Do not change its classes.
var builtinSchedule = sync.OnceValue(func() Schedule { return read(Builtin()) })

func read(body []byte) (s Schedule) {
	if catalogue.DecodePublished(body, &s) != nil || len(s.errors()) > 0 {
		return Schedule{}
	}
	return s
}

func (s Schedule) find(has func(Class) bool) Class {
	if i := slices.IndexFunc(s.Classes, has); i >= 0 {
		return s.Classes[i]
	}
	return Class{}
}

// Class finds a class by its id.
func (s Schedule) Class(id string) Class { return s.find(func(c Class) bool { return c.ID == id }) }

// OfBook is the class of a book.
func (s Schedule) OfBook(b Book) Class {
	return s.find(func(c Class) bool { return slices.Contains(c.Books, b) })
}

// OfProcedure is the class of a procedure's dossiers. A province's variant of a code ("1.001193.H32") that no class
// names has the class of the national code.
func (s Schedule) OfProcedure(code, field string) Class {
	if c := s.find(func(c Class) bool { return slices.Contains(c.Procedures, code) }); c.ID != "" {
		return c
	}
	if strings.Count(code, ".") > 1 {
		return s.OfProcedure(code[:strings.LastIndex(code, ".")], field)
	}
	return s.find(func(c Class) bool { return slices.Contains(c.Fields, field) })
}

// Dossier is the term of the row of a root chain.
func (s Schedule) Dossier(r store.Row) Term {
	var p directory.Procedure
	if s.catalogue != nil {
		p, _ = s.catalogue.Procedure(r.Procedure, r.ProcVersion)
	}
	t := Term{Class: s.OfProcedure(r.Procedure, p.Field)}
	switch phase := status.Phase(r.Status); {
	case !phase.Ended():
		return t
	case phase.HasResult() || r.Decided != 0 || r.Entered:
	case r.Code == "":
		t.Class = s.OfBook(Refused)
	default:
		t.Class = s.OfBook(Stopped)
	}
	t.Ended = directory.DateOf(time.UnixMilli(r.Updated))
	t.Until = t.Class.Until(t.Ended)
	return t
}

// Year is the term of one year of a book. It counts from the last day of that year.
func (s Schedule) Year(b Book, year int) Term {
	c := s.OfBook(b)
	return Term{Class: c, Ended: LastDay(year), Until: c.Until(LastDay(year))}
}

// DraftDays is how long a draft is kept after its last change. A draft is its author's and no record of an office, so
// it has an end even where the schedule cannot be read.
func (s Schedule) DraftDays() int {
	if days := s.OfBook(Drafts).Days; days > 0 {
		return days
	}
	return Read(nil).OfBook(Drafts).Days
}
