package statement

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/dossier"
)

// entry is a row with money.
type entry struct {
	Line
	change     int64     // negative for money that left
	charges    int64     // the sum of the columns of fees, with the signs of the file
	valued     time.Time // the value date or posting date, else At
	balance    int64
	hasBalance bool
	serial     bool // its date is a workbook's number, and no text
}

// reader reads the sheets of one file.
type reader struct {
	now      time.Time
	meanings *catalogue.Meanings
	out      Statement
	entries  []entry
	seen     map[entryKey]place
	period   []time.Time // that a title names
	stated   []statedTotal
	closing  []statedTotal // the closing balances
	signed   bool          // the file tells money that came from money that left

	// Of the sheet at hand:
	sheet  catalogue.Sheet
	sheets int
	layout layout
	open   bool // the row before was an entry, or went on with its text
	totals []totalRow
	begin  int // of its entries
}

func (r *reader) doubts(key string) bool {
	return slices.ContainsFunc(r.out.Doubts, func(n Note) bool { return n.Key == key })
}

// doubt notes the first doubt of each kind.
func (r *reader) doubt(key string, args ...any) {
	if !r.doubts(key) {
		r.out.Doubts = append(r.out.Doubts, *note(key, args...))
	}
}

// at names a cell, with its sheet unless that is the first.
func (r *reader) at(row, column int) string {
	name := catalogue.Cell{Row: row, Column: column}.String()
	if r.sheets > 1 {
		return r.sheet.Name + "!" + name
	}
	return name
}

func (r *reader) readSheet(s catalogue.Sheet) (n *Note) {
	r.sheet, r.layout, r.totals, r.begin = s, layout{}, nil, len(r.entries)
	r.sheets++
	tables, left := catalogue.FindAsking(r.meanings, s, roleNamed, declared())
	tables = slices.DeleteFunc(tables, func(t *catalogue.Table[role]) bool { return !t.Whole() })
	if len(tables) == 0 {
		r.out.LeftOut = append(r.out.LeftOut, left...)
	}
	headings, stated := left.Rows(catalogue.HeadingRow), len(r.stated)
	for i := 0; i < len(s.Rows) && n == nil; i++ {
		_, isHeading := slices.BinarySearch(headings, i)
		switch {
		case filled(s.Rows[i]) == 0:
			r.open = false
		case len(tables) > 0 && tables[0].Top == i:
			r.leaveOut(i, catalogue.HeadingRow)
			n = r.beginTable(layoutOf(tables[0]), i)
			tables = tables[1:]
		case isHeading:
			r.leaveOut(i, catalogue.HeadingRow)
		case r.layout.whole():
			n = r.readRow(i)
		default:
			if len(tables) > 0 {
				r.leaveOut(i, catalogue.TitleRow)
			}
			n = r.readAbove(i)
		}
	}
	sum := r.sumOf(r.begin, len(r.entries))
	for i := stated; i < len(r.stated); i++ {
		r.stated[i].ofSheet = sum
	}
	if !r.layout.whole() && slices.ContainsFunc(s.Rows, looksLikeEntry) {
		r.doubt("statement.other_sheet", s.Name)
	}
	return cmp.Or(n, r.checkTotals())
}

func (r *reader) leaveOut(row int, why catalogue.Reason) {
	r.out.LeftOut.Add(r.sheet.Name, row, why)
	r.open = false
}

// looksLikeEntry tells whether a row outside any table has a date and a number.
func looksLikeEntry(cells []string) bool {
	dated := func(s string) bool { _, _, ok := moment(s, 0); return ok }
	j := slices.IndexFunc(cells, dated)
	return j >= 0 && slices.ContainsFunc(cells[j+1:], func(s string) bool { n, _ := money(s); return n != 0 })
}

func (r *reader) beginTable(l layout, row int) *Note {
	if !r.layout.whole() {
		if i := slices.IndexFunc(r.sheet.Rows[:row], looksLikeEntry); i >= 0 {
			r.doubt("statement.above", i+1)
		}
	}
	r.layout = l
	r.signed = r.signed || l.column(credit, direction) >= 0
	r.out.Headings = nil
	for _, j := range []int{l.date(), l.money(), l.column(narrative)} {
		r.out.Headings = append(r.out.Headings, input.Cut(l.headings[j], 60))
	}
	if heading := l.headings[l.money()]; catalogue.NamesOtherUnit(heading) {
		return note("statement.currency", r.at(row, l.money()), input.Cut(heading, 60))
	}
	return l.ambiguous(row)
}

func (r *reader) readRow(i int) *Note {
	cells, l := r.sheet.Rows[i], r.layout
	at, rest, dated := moment(cellOf(cells, l.date()), r.sheet.Epoch)
	if cellOf(cells, l.date()) == "" {
		at, rest, dated = moment(cellOf(cells, l.column(valueDate, postingDate)), r.sheet.Epoch)
	}
	switch {
	case !dated:
		return r.readUndated(i)
	case labelled(r.text(cells), carried) && blank(cellOf(cells, l.money())):
		r.leaveOut(i, catalogue.TotalRow)
		return nil
	}
	if at.Equal(directory.DateOf(at).Time()) {
		at = at.Add(timeOfDay(cellOf(cells, l.column(clock))))
	}
	return r.readEntry(i, at, rest)
}

// text joins the columns of text.
func (r *reader) text(cells []string) string {
	var all []string
	for j, role := range r.layout.roles {
		if s := cellOf(cells, j); role == narrative && s != "" && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return input.Cut(strings.Join(all, " "), maxText)
}

const maxText = 500 // characters

// readUndated reads a row of a table that has no date.
func (r *reader) readUndated(i int) *Note {
	cells, l := r.sheet.Rows[i], r.layout
	date, words, last := cellOf(cells, l.date()), r.text(cells), len(r.entries)-1
	sum, isMoney := money(cellOf(cells, l.money()))
	hasMoney := beginsAsNumber(cellOf(cells, l.money())) || beginsAsNumber(cellOf(cells, l.column(debit)))
	numbered := strings.ContainsAny(cellOf(cells, l.column(reference)), "0123456789")
	switch {
	case date == "" && hasMoney && last >= r.begin && words != "" && (numbered || r.mergedWithAbove(i, l.date())):
		return r.readEntry(i, directory.DateOf(r.entries[last].At).Time(), "") // a day is named once
	case beginsAsNumber(date) && hasMoney:
		return note("statement.bad_date", r.at(i, l.date()), date)
	case slices.ContainsFunc(cells, func(s string) bool { return labelled(s, carried) }):
		if slices.ContainsFunc(cells, isClosing) {
			r.closing = appendStated(r.closing, i, cellOf(cells, l.column(balance)))
		}
	case slices.ContainsFunc(cells, catalogue.IsTotal) && !numbered:
		if isMoney && hasMoney && l.column(credit) >= 0 {
			r.totals = append(r.totals, totalRow{i, sum, len(r.entries)})
		}
	case r.open && words != "" && filled(cells) == 1:
		r.entries[last].Text = input.Cut(r.entries[last].Text+" "+words, maxText) // the text goes on
		return nil
	case hasMoney && date == "" && words == "" && isMoney && !numbered && sum == r.sumOf(r.begin, last+1) && sum > 0:
		r.totals = append(r.totals, totalRow{i, sum, len(r.entries)})
	default:
		title, n := r.readTitle(i)
		r.leaveOut(i, catalogue.RemarkRow)
		if n == nil && !title && (hasMoney || looksLikeEntry(cells)) {
			n = note("statement.bad_date", r.at(i, l.date()), date)
		}
		return n
	}
	r.leaveOut(i, catalogue.TotalRow)
	return nil
}

func filled(cells []string) (n int) {
	for _, s := range cells {
		if strings.TrimSpace(s) != "" {
			n++
		}
	}
	return n
}

func (r *reader) mergedWithAbove(row, column int) bool {
	return slices.ContainsFunc(r.sheet.Merged, func(a catalogue.Area) bool {
		return a.Left == column && a.Top < row && row <= a.Bottom
	})
}

func (r *reader) readEntry(i int, at time.Time, rest string) *Note {
	cells, l := r.sheet.Rows[i], r.layout
	if r.outcome(cellOf(cells, l.column(status))) == failed {
		r.leaveOut(i, catalogue.NoIncome)
		return nil
	}
	if n := r.checkCells(i); n != nil {
		return n
	}
	charges := r.chargesOf(i)
	change, n := r.changeOf(i, charges != 0)
	if change <= 0 {
		r.leaveOut(i, catalogue.NoIncome)
	}
	if n != nil || change == 0 && charges == 0 {
		return n
	}
	if n := r.checkAhead(i, at); n != nil {
		return n
	}
	e := entry{change: change, serial: serialForm().MatchString(cellOf(cells, l.date())),
		Row: i + 1, At: at, Amount: uint64(max(change, 0)), Text: r.text(cells),
		Reference: input.Cut(cmp.Or(referenceOf(cellOf(cells, l.column(reference))), rest), 100)}
	e.charges = charges
	e.valued = at
	if day, _, ok := moment(cellOf(cells, l.column(valueDate, postingDate)), r.sheet.Epoch); ok {
		e.valued = day
	}
	if cell := cellOf(cells, l.column(balance)); !blank(cell) {
		e.balance, e.hasBalance = money(cell)
	}
	r.entries, r.open = append(r.entries, e), true
	return r.checkRepeat(e)
}

// By how many days a value date may lie ahead: a bank posts for the next working day.
const (
	weekendDays = 3
	holidayDays = 10
)

// checkAhead refuses a date that has not come. A value date beyond a weekend is a doubt.
func (r *reader) checkAhead(i int, at time.Time) *Note {
	l := r.layout
	beyond := func(days int) bool { return directory.DateOf(at) > directory.DateOf(r.now.AddDate(0, 0, days)) }
	exact := cellOf(r.sheet.Rows[i], l.column(transferDate)) != ""
	switch {
	case exact && beyond(0), beyond(holidayDays):
		return note("statement.future", r.at(i, l.date()), at.Format("02/01/2006"))
	case beyond(weekendDays):
		r.doubt("statement.future", r.at(i, l.date()), at.Format("02/01/2006"))
	}
	return nil
}

// chargesOf adds the columns of fees. They serve only to check the balance, which shows a cell that was not read.
func (r *reader) chargesOf(i int) (sum int64) {
	for j, role := range r.layout.roles {
		if role == charge {
			n, _ := money(cellOf(r.sheet.Rows[i], j))
			sum += n
		}
	}
	return sum
}

// checkCells refuses a row that is hidden, damaged or shifted, or that is no finished transfer in đồng.
func (r *reader) checkCells(i int) *Note {
	cells, l := r.sheet.Rows[i], r.layout
	for j := range cells {
		s, role := cellOf(cells, j), unknown
		if j < len(l.roles) {
			role = l.roles[j]
		}
		switch {
		case s == "":
		case r.sheet.Hidden.Rows[i] || role != unknown && r.sheet.Hidden.Columns[j]:
			return note("statement.hidden", r.at(i, j))
		case j >= len(l.roles) && r.sheet.Name == "": // CSV in which a comma between thousands has split a cell
			return note("statement.shifted", r.at(i, j))
		case role == currency && !isDong(s):
			return note("statement.currency", r.at(i, j), s)
		case role == status && r.outcome(s) != succeeded:
			return note("statement.status", r.at(i, j), s)
		}
	}
	return nil
}

// outcome says what a status means, "" if that is not known.
func (r *reader) outcome(word string) string {
	if slices.Contains(finished, normalize.Fold(word)) {
		return succeeded
	}
	return r.meanings.Ask("status", word)
}

var (
	finished = []string{"thanh cong", "hoan thanh", "da hach toan", "success", "successful", "completed", "posted"}
	inwards  = []string{"+", "c", "cr", "co", "ghi co", "credit", "tien vao"}
	outwards = []string{"-", "d", "dr", "n", "no", "ghi no", "debit", "tien ra"}
)

// changeOf is what a row adds to the account, without its fees. Charged tells that it has some.
func (r *reader) changeOf(i int, charged bool) (int64, *Note) {
	cells, l := r.sheet.Rows[i], r.layout
	var values [2]int64
	for k, j := range []int{l.money(), l.column(debit)} {
		var ok bool
		if values[k], ok = money(cellOf(cells, j)); !ok || values[k] > dossier.MaxMoney {
			return 0, note("statement.bad_amount", r.at(i, j), cellOf(cells, j))
		}
	}
	in, out := values[0], max(values[1], -values[1])
	single := l.roles[l.money()] == amount
	switch {
	case in == 0 && out == 0 && charged:
	case in != 0 && out != 0:
		return 0, note("statement.both", i+1)
	case cellOf(cells, l.money()) == "" && cellOf(cells, l.column(debit)) == "" && (single || l.column(debit) >= 0):
		return 0, note("statement.bad_amount", r.at(i, l.money()), "")
	case single && l.column(direction) >= 0:
		return r.directed(i, in)
	case single:
		r.signed = r.signed || in < 0 || strings.HasPrefix(plain(cellOf(cells, l.money())), "+")
	case in < 0:
		r.doubt("statement.reversed", i+1)
	}
	return in - out, nil
}

func (r *reader) directed(i int, sum int64) (int64, *Note) {
	j := r.layout.column(direction)
	cell := plain(cellOf(r.sheet.Rows[i], j))
	switch way := cmp.Or(normalize.Fold(cell), cell); {
	case slices.Contains(outwards, way):
		return min(sum, -sum), nil
	case slices.Contains(inwards, way) && sum >= 0:
		return sum, nil
	}
	return 0, note("statement.bad_direction", r.at(i, j), cell)
}
