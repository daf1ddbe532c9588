package query

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/match"
)

// Lists shows the desk's lists and searches.
type Lists struct {
	*env.Env
	Ledger   *ledger.Ledger
	Books    books // may be nil
	Sendings *Sendings
	Team     *team.Team
	Notifier interface {
		FailuresSince() int64
		Unheard(*store.Tx, store.Notice) (store.Row, bool, error)
	}
	Rights interface {
		SeesRow(directory.Account, store.Row) bool
		WorksOn(directory.Account, store.Row) bool
	}
}

// The bounds of lists.
const (
	MaxPage = 200
	// MaxWhole bounds a printed or exported list, and the dossiers that are read from the disk to be sorted.
	MaxWhole  = 10_000
	someLines = 10
)

// Page is a part of a list.
type Page struct {
	Lines   []Line
	Next    store.Cursor // "" at the end
	Total   int          // of the whole list
	Over    bool         // there are more than Total: of a search that finds very many
	Order   Order
	Choices Choices
	// Suggested are procedures whose names have the words of a search that has found people.
	Suggested []Choice
}

var (
	soonestFirst = Order{By: ByDue}
	newestFirst  = Order{By: ByChanged, Reversed: true}
)

// List is a part of a list of the desk. It fails with [store.ErrTooMany] where it would have to sort more than
// MaxWhole dossiers that are not all in progress.
//
// A search takes a code, the number of a receipt, the text of a transfer, or words of a name, the last of which may be
// a beginning. Staff also search by phone, by identity number, by the end of a code, and by the code or words of a
// procedure. They get a name as it was typed before its other spellings.
func (ls *Lists) List(ctx context.Context, actor directory.Account, f Filter) (p Page, err error) {
	f.Search, f.N = strings.TrimSpace(f.Search), min(cmp.Or(max(f.N, 0), 50), MaxPage)
	if f.Whole {
		f.N = MaxWhole
	}
	rd, err := ls.read(actor, f)
	if err != nil {
		return p, err
	}
	if f.inMemory() {
		return rd.fromMemory()
	}
	if end, ok := match.EndOfCode(f.Search); ok && end.Day == "" {
		if rd.open, err = ls.Ledger.InProgress(); err != nil {
			return p, err
		}
	}
	p, err = lifecycle.View(ls.Store, rd.fromDisk)
	if code, ok := dossier.NormalCode(f.Search); ok && err == nil && p.Total == 0 {
		err = ls.Ledger.LostHere(code, ledger.AnyTrack)
	}
	return p, err
}

// fromMemory answers for work in progress.
func (rd *reading) fromMemory() (p Page, err error) {
	var rows []*store.Row
	order := soonestFirst
	switch {
	case rd.News:
		rows, err = rd.Store.LiveRows(store.ListNews)
		order = newestFirst
	case rd.Bucket != "":
		rows, err = rd.Store.LiveRows(string(rd.Bucket))
	default:
		rows, err = rd.Ledger.InProgress()
	}
	if err != nil {
		return p, err
	}
	rows = slices.DeleteFunc(rows, func(r *store.Row) bool { return !rd.listed(r) })
	choices := rd.choicesOf(rows)
	p, err = lifecycle.View(rd.Store, func(t *store.Tx) (Page, error) { return rd.pageOf(t, rows, order) })
	p.Choices = choices
	return p, err
}

// fromDisk answers for all dossiers that the office ever had.
func (rd *reading) fromDisk(t *store.Tx) (p Page, err error) {
	kinds, err := t.Rows().Procedures()
	if err != nil {
		return p, err
	}
	choices := rd.choicesOf(slices.DeleteFunc(pointers(kinds), func(r *store.Row) bool { return !rd.sees(r) }))
	if rd.Search != "" {
		p, err = rd.search(t, choices.Procedures)
	} else {
		p, err = rd.stored(t, rd.Taken, func(r store.Row) bool { return rd.ofProcedure(&r) })
	}
	p.Choices = choices
	return p, err
}

// stored lists the dossiers of some procedures: all, or those that were taken over.
func (rd *reading) stored(t *store.Tx, taken bool, of func(store.Row) bool) (Page, error) {
	l := store.List{Names: []string{store.ListOwn}, Sees: of}
	if taken {
		l.Names = []string{store.ListTaken}
	} else if rd.needsAllRows() {
		rows, err := t.Rows().ReceivedIn(of, rd.since, rd.end, MaxWhole)
		if err != nil {
			return Page{}, err
		}
		return rd.pageOf(t, pointers(rows), newestFirst)
	}
	total, err := t.Rows().Count(l)
	if err != nil {
		return Page{}, err
	}
	return rd.indexed(t, total, func(from store.Cursor, n int) ([]store.Row, store.Cursor, error) {
		return t.Rows().List(l, from, n)
	})
}

// index reads at most n rows from a cursor on, the last changed first.
type index func(from store.Cursor, n int) ([]store.Row, store.Cursor, error)

// indexed takes a page from an index with a total of rows. For another order or filter it reads them all.
func (rd *reading) indexed(t *store.Tx, total int, read index) (Page, error) {
	if !rd.needsAllRows() {
		rows, next, err := read(rd.From, rd.N)
		return Page{Lines: rd.linesOf(pointers(rows)), Next: next, Total: total, Order: newestFirst}, err
	}
	if total >= MaxWhole {
		return Page{}, store.ErrTooMany
	}
	rows, next, err := read("", MaxWhole)
	if err != nil || next != "" {
		return Page{}, cmp.Or(err, store.ErrTooMany)
	}
	return rd.pageOf(t, pointers(rows), newestFirst)
}

func pointers(rows []store.Row) []*store.Row {
	out := make([]*store.Row, len(rows))
	for i := range rows {
		out[i] = &rows[i]
	}
	return out
}
