package statement

import (
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/base/i18n"
)

// entryKey is all that a row says.
type entryKey struct {
	at, change, balance int64
	text, reference     string
}

type place struct{ sheet, row int }

// checkRepeat refuses a row that was pasted twice. Without a number or a balance, two equal rows may be two payments.
func (r *reader) checkRepeat(e entry) *Note {
	key := entryKey{e.At.Unix(), e.change, e.balance, e.Text, e.Reference}
	first, repeated := r.seen[key]
	switch r.seen[key] = (place{r.sheets, e.Row}); {
	case !repeated || e.change <= 0:
	case e.Reference != "" || first.sheet != r.sheets:
		return note("statement.repeated", r.at(e.Row-1, r.layout.money()), first.row)
	default:
		r.doubt("statement.equal_rows", first.row, e.Row)
	}
	return nil
}

// totalRow is a sum that the file states, after so many entries.
type totalRow struct {
	row     int
	sum     int64
	entries int
}

// sumOf adds the money that came in some entries.
func (r *reader) sumOf(from, to int) (sum int64) {
	for _, e := range r.entries[from:to] {
		sum += int64(e.Amount)
	}
	return sum
}

// checkTotals wants the entries of a sheet to add up to its totals: to one for all, or to those of its parts. Other
// totals may be those of the year.
func (r *reader) checkTotals() *Note {
	all, counted := r.sumOf(r.begin, len(r.entries)), r.begin
	var parts, running int64 // the sums of the parts that had a total, and of the entries since
	for _, t := range r.totals {
		running, counted = running+r.sumOf(counted, t.entries), t.entries
		if t.sum == running {
			parts, running = parts+running, 0
		}
		if t.sum == all || parts == all {
			r.out.Totalled = true
			return nil
		}
	}
	if len(r.totals) == 0 || r.doubts("statement.reversed") {
		return nil
	}
	t := r.totals[0]
	return note("statement.total", t.row+1, i18n.VI.Number(t.sum), i18n.VI.Number(all))
}

// statedTotal is what a title gives as the money that came, with the sum of the rows on its sheet.
type statedTotal struct {
	row          int
	sum, ofSheet int64
}

// checkStated wants each total above a table to be that of its sheet, or of the file. It may include interest.
func (r *reader) checkStated() *Note {
	all := r.sumOf(0, len(r.entries))
	withInterest := all
	for _, e := range r.entries {
		withInterest += max(e.charges, 0)
	}
	for _, t := range r.stated {
		if t.sum == t.ofSheet || t.sum == all || t.sum == withInterest {
			r.out.Totalled = true
		} else if !r.doubts("statement.reversed") {
			return note("statement.total", t.row+1, i18n.VI.Number(t.sum), i18n.VI.Number(all))
		}
	}
	return nil
}

// check judges the file as a whole, and lists its lines.
func (r *reader) check() *Note {
	if r.out.Headings == nil {
		return note("statement.no_table")
	}
	var small []int
	for _, e := range r.entries {
		if e.change <= 0 {
			r.out.Outgoing++
			continue
		}
		if r.out.Lines = append(r.out.Lines, e.Line); e.change < 1000 {
			small = append(small, e.Row-1)
		}
	}
	switch {
	case len(r.out.Lines) > MaxLines:
		return note("statement.too_long", MaxLines)
	case len(r.out.Lines) == 0:
		return note("statement.empty", r.out.Outgoing)
	case len(small) > 0: // a spreadsheet that takes the dot for a decimal point makes 8 of 8.000
		r.doubt("statement.small", catalogue.RowList(small))
	}
	if n := r.checkStated(); n != nil {
		return n
	}
	r.checkDates()
	if n := r.checkBalances(); n != nil {
		return n
	}
	if !r.signed && !r.out.Balanced {
		r.doubt("statement.unsigned")
	}
	r.checkClosing()
	return nil
}

// checkClosing wants some row to end at each closing balance. Rows may stand in any order.
func (r *reader) checkClosing() {
	reached := map[int64]bool{}
	for _, e := range r.entries {
		if e.hasBalance {
			reached[e.balance] = true
		}
	}
	for _, c := range r.closing {
		if len(reached) > 0 && !reached[c.sum] {
			r.out.Balanced = false
			r.doubt("statement.closing", c.row+1, i18n.VI.Number(c.sum))
		}
	}
}

// gaps counts the rows that begin at a balance at which no other row ends, in whatever order they stand. A whole
// statement has one: its first. Sign is that with which the fees count.
func (r *reader) gaps(sign int64) (n int) {
	ends := map[int64]int{}
	for _, e := range r.entries {
		ends[e.balance]++
	}
	for _, e := range r.entries {
		before := e.balance - e.change - sign*e.charges
		ends[before]--
		if ends[before] < 0 || !e.hasBalance {
			n++
		}
	}
	return n
}

// chargeSign finds how the fees count in the balance: as they are signed, as deductions, or not at all, because the
// debit includes them.
func (r *reader) chargeSign() int64 {
	return slices.MinFunc([]int64{1, -1, 0}, func(a, b int64) int { return r.gaps(a) - r.gaps(b) })
}

// checkBalances follows the balance from row to row, oldest or newest first. A statement of credits alone has gaps,
// so a gap is only a doubt. In the office's own ledger Nợ and Có mean the opposite, and that is refused.
func (r *reader) checkBalances() *Note {
	fees := r.chargeSign()
	charged := slices.ContainsFunc(r.entries, func(e entry) bool { return e.charges != 0 })
	breaks := func(sign int64, newestFirst bool) (rows []int, pairs int) {
		for i := 1; i < len(r.entries); i++ {
			before, after := r.entries[i-1], r.entries[i]
			if newestFirst {
				before, after = after, before
			}
			if before.hasBalance && after.hasBalance {
				if pairs++; before.balance+sign*after.change+fees*after.charges != after.balance {
					rows = append(rows, after.Row-1)
				}
			}
		}
		return rows, pairs
	}
	down, pairs := breaks(1, false)
	up, _ := breaks(1, true)
	swappedDown, _ := breaks(-1, false)
	swappedUp, _ := breaks(-1, true)
	if pairs == 0 {
		return nil
	}
	// With equal amounts, one order reads like the other order with its columns swapped. The dates tell which it is.
	switch first, last := r.entries[0].At, r.entries[len(r.entries)-1].At; {
	case first.Before(last) && len(down) > 0 && len(swappedDown) == 0,
		first.After(last) && len(up) > 0 && len(swappedUp) == 0,
		len(down) > 0 && len(up) > 0 && min(len(swappedDown), len(swappedUp)) == 0:
		return note("statement.swapped")
	case len(down) == 0 || len(up) == 0, charged && r.gaps(fees) <= 1: // rows of fees may be out of order
		r.out.Balanced = true
	case len(up) < len(down):
		r.doubt("statement.balance", catalogue.RowList(up))
	default:
		r.doubt("statement.balance", catalogue.RowList(down))
	}
	return nil
}

// checkDates looks for signs that day and month have changed places.
func (r *reader) checkDates() {
	first := slices.MinFunc(r.entries, func(a, b entry) int { return a.At.Compare(b.At) })
	if len(r.period) >= 2 {
		const slack = 4 * 24 * time.Hour // a bank may post for the next working day
		from, to := slices.MinFunc(r.period, time.Time.Compare), slices.MaxFunc(r.period, time.Time.Compare)
		beyond := func(t time.Time) bool { return t.Before(from.Add(-slack)) || t.After(to.Add(slack)) }
		outside := func(e entry) bool { return beyond(e.At) && beyond(e.valued) }
		if i := slices.IndexFunc(r.entries, outside); i >= 0 {
			r.doubt("statement.outside", r.entries[i].Row, r.entries[i].At.Format("02/01/2006"))
		}
	}
	// Read the other way, all dates would be recent; or a spreadsheet has converted those that it took for dates.
	recent := !slices.ContainsFunc(r.entries, func(e entry) bool {
		year, month, day := e.At.Date()
		swapped := time.Date(year, time.Month(day), int(month), 0, 0, 0, 0, directory.Zone)
		return day > 12 || swapped.After(r.now) || !swapped.After(first.At)
	})
	mixed := slices.ContainsFunc(r.entries, func(e entry) bool { return e.serial != first.serial })
	if recent || mixed {
		r.doubt("statement.day_month", first.Row, first.At.Format("02/01/2006"))
	}
}
