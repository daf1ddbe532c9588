package statistics

import (
	"context"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/complaint"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Counter counts what an office has received and settled, for its head and for the directory.
type Counter struct {
	*env.Env
	Ledger  *ledger.Ledger
	Numbers Numbers
	Lists   interface {
		Line(store.Row) query.Line
	}
	Rights interface {
		Sees(directory.Account, directory.Procedure) bool
	}
	Complaints interface {
		Count(from, to directory.Date) (complaint.Count, error)
	}
	Copies interface { // nil where none are certified
		SignedECopies(from, to directory.Date) (signed, certifies bool, err error)
	}
	Nation interface {
		// Synced is nil where it is not known what the National Portal has.
		Synced(context.Context) func(chain digest.Digest, accepted int64) bool
	}

	counts  lastTold[directory.OpenCount]
	months  lastTold[directory.MonthFigures]
	beneath beneath
	spent   spentCache
}

// MaxDays bounds the period of figures.
const MaxDays = 366

// Query is what figures are about.
type Query struct {
	From, To directory.Date // both among the days
	Field    string         // of work, "" for all
	// Procedure is one of them, "" for all.
	Procedure string
	// Requests counts the work that other offices ask for in the place of the office's own dossiers.
	Requests bool
	// ForOthers counts instead the dossiers that were received here, and that their offices in charge count.
	ForOthers bool
}

// Table holds the numbers of a period; package indicator says what they mean.
type Table struct {
	// of fields of work, or of the procedures of the one that was asked for; those of which something is counted
	Lines  []Line
	Total  indicator.Count
	Median time.Duration // working time from the acceptance to the result, of those that have one
	AsOf   time.Time
	Whole  bool // false: there are fields of work that the officer may not look at
	// Entered counts, as stopped here, the dossiers that go on in another system. Lines and Total leave them to its row.
	Entered indicator.Count
}

// Line holds the numbers of a field of work or a procedure.
type Line struct {
	ID   string
	Name directory.Text
	indicator.Count
}

// Count counts what an officer may look at.
func (ct *Counter) Count(actor directory.Account, in Query) (out Table, err error) {
	r, err := ct.readingFor(actor, in)
	if err != nil {
		return out, err
	}
	lines, times := map[string]*Line{}, []time.Duration(nil)
	err = r.each(func(i indicator.Item, s indicator.Cells, of *work, _ digest.Digest) error {
		l := lines[of.line.ID]
		if l == nil {
			l = &Line{ID: of.line.ID, Name: of.line.Name}
			lines[l.ID] = l
		}
		l.Add(s)
		out.Total.Add(s)
		if s.Has(indicator.Settled) && !s.Has(indicator.Ended) {
			times = append(times, i.Worked)
		}
		return nil
	})
	for _, l := range lines {
		out.Lines = append(out.Lines, *l)
	}
	if len(times) > 0 {
		sorting.Sort(times)
		out.Median = times[len(times)/2]
	}
	out.AsOf, out.Whole = r.now, !r.hidden
	out.Entered = r.entered
	normalize.Sort(out.Lines, func(l Line) string { return l.Name.VI })
	return out, err
}

// CountedLine is a dossier behind a number.
type CountedLine struct {
	query.Line
	indicator.Item
	Late bool // in the period
	// Holds tell who had it how long, of one that is late.
	Holds []indicator.Hold
}

// Counted are the dossiers that a number of a Table counts: all of them in Total, and n of them after the first skip.
func (ct *Counter) Counted(
	actor directory.Account, in Query, cell indicator.Cell, skip, n int,
) (out []CountedLine, total int, err error) {
	r, err := ct.readingFor(actor, in)
	if err != nil {
		return nil, 0, err
	}
	err = r.each(func(i indicator.Item, s indicator.Cells, _ *work, chain digest.Digest) error {
		if !s.Has(cell) {
			return nil
		}
		if total++; total <= skip || len(out) >= min(n, query.MaxPage) {
			return nil
		}
		row, err := ct.rowAtDesk(r.tx, chain)
		if row.Grave != nil {
			err = nil
		}
		l := CountedLine{Line: ct.Lists.Line(row), Item: i, Late: s.Has(indicator.LateHere) ||
			s.Has(indicator.LateElsewhere)}
		if err == nil && l.Late {
			var x Course
			x, err = ct.course(r.tx, chain)
			l.Holds, _ = indicator.Holds(x.Legs)
			err = ledger.UnlessNotFound(err)
		}
		out = append(out, l)
		return err
	})
	return out, total, err
}

// MaySee tells whether an account may see figures: whoever works on dossiers here sees those of his fields of work.
func (ct *Counter) MaySee(actor directory.Account) bool {
	return slices.ContainsFunc(ct.Roles(actor), func(r directory.Role) bool { return r != directory.Admin })
}
