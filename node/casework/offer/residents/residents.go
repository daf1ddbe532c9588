// Package residents is the import of a list of residents: it reads the spreadsheet that an office brings. It is pure.
//
// Its tables may have any shape that [catalogue.Find] knows. A row with a fault is left out and named by its number,
// unless it tells of a death: that is never lost. A remark, or a value in an unknown column, holds its row back until
// somebody says what it means. Nothing is guessed that could have the wrong person written to.
package residents

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/dossier/eligibility"
)

// The bounds of a file.
const (
	MaxBytes = 24 << 20
	MaxRows  = 150_000
)

// List is what a file has.
type List struct {
	People []eligibility.Resident
	// Held are the people whom a remark holds back. Each has only a name, a number and [eligibility.Unexplained].
	Held    []eligibility.Resident
	Columns []Column // that were found
	Skipped []Skipped
	LeftOut catalogue.Omissions // the rows that are no persons, such as titles and totals
	Unread  []string            // the headings that were not understood
}

// Dead counts the people who have died.
func (l List) Dead() (n int) {
	for _, r := range l.People {
		if r.Dead() {
			n++
		}
	}
	return n
}

// Skipped is a row that was left out, or of which only the death was taken. It is stored without
// anything of the row.
type Skipped struct {
	Sheet  string `cbor:"1,keyasint,omitempty"` // "" in a file with one
	Row    int    `cbor:"2,keyasint"`           // from 1
	Column Column `cbor:"3,keyasint,omitempty"`
	Why    Fault  `cbor:"4,keyasint"`
	Words  string `cbor:"-" json:"-"` // that are [Unexplained], for the preview
}

func (s Skipped) unexplained(words string) Skipped {
	return Skipped{Sheet: s.Sheet, Row: s.Row, Why: Unexplained, Words: words}
}

// Fault is why a row is left out. It is stored, and is the end of a key of package i18n.
type Fault string

// The faults.
const (
	Missing   Fault = "missing"
	Unclear   Fault = "unclear"    // without a column: the row is not below the required headings
	OtherYear Fault = "other_year" // the personal number has another year of birth
	Twice     Fault = "twice"      // another row has the number, and says something else
	Hidden    Fault = "hidden"
	NoDay     Fault = "no_day"  // the death counts, but its date cannot be read
	Shifted   Fault = "shifted" // it has more cells than there are headings

	Unexplained Fault = "unexplained" // nobody has said what a remark about the person means
)

// Read reads a file in any format of package spreadsheet. The error wraps a [*spreadsheet.Refusal].
func Read(file []byte, today directory.Date, m *catalogue.Meanings) (List, error) {
	book, err := spreadsheet.Read("list of residents", file, spreadsheet.Budget{
		File: MaxBytes, Unpacked: 192 << 20, Rows: MaxRows, Cells: 4_000_000, Text: 48 << 20,
	})
	if err != nil {
		return List{}, err
	}
	g := gatherer{byNumber: map[string]int{}, unexplained: map[string]string{}, meanings: m}
	for _, s := range book.Sheets {
		s.Decode()
		name := input.Line(s.Name)
		if len(book.Sheets) == 1 {
			s.Name = ""
		}
		if err := g.addSheet(s, name, today); err != nil {
			return List{}, err
		}
	}
	return g.finish()
}

func refusal(vi, en string, args ...any) error {
	return &spreadsheet.Refusal{Why: directory.Text{VI: fmt.Sprintf(vi, args...), EN: fmt.Sprintf(en, args...)}}
}

// gatherer joins the rows of all sheets.
type gatherer struct {
	List
	places      []Skipped // of People; Why is set for one that goes at the end
	byNumber    map[string]int
	outside     []Skipped         // the rows of no table, and those of hidden sheets
	unexplained map[string]string // the words that hold a person back, by personal number
	tables      []*table          // of People
	meanings    *catalogue.Meanings
	lacking     []Column // of the first table that is not whole
}

// guideSheets name the sheet that explains the blank file.
var guideSheets = []string{"Cách ghi", "How to write it"}

func (g *gatherer) addSheet(s catalogue.Sheet, name string, today directory.Date) error {
	tables, left := catalogue.FindAsking(g.questionsFor(s), s, columnNamed, layout())
	for _, o := range left {
		switch {
		case o.Why == catalogue.NoHeadings && slices.Contains(guideSheets, s.Name):
			o.Why = catalogue.RemarkRow
		case o.Why == catalogue.NoHeadings:
			g.skipAll(o, Unclear)
		case o.Why == catalogue.OnHiddenSheet:
			g.skipAll(o, Hidden)
		}
		if !o.Why.LosesRecords() {
			g.LeftOut = append(g.LeftOut, o)
		}
	}

	isFirstSheet := g.Columns == nil
	for i, t := range tables {
		if g.lacking == nil {
			g.lacking = t.Lacking()
		}
		if !t.Whole() || s.Hidden.Sheet {
			continue
		}

		end := len(s.Rows)
		if i+1 < len(tables) {
			end = tables[i+1].Top
		}
		between := left.Rows(catalogue.RemarkRow)
		from, _ := slices.BinarySearch(between, t.Top)
		to, _ := slices.BinarySearch(between, end)

		own := &table{Table: t, today: today, meanings: g.meanings}
		own.findTitles(name, isFirstSheet)
		if err := g.addColumns(own); err != nil {
			return err
		}
		g.addRows(own, between[from:to], i+1 == len(tables))
	}
	return nil
}

// questionsFor is nil for the sheet that explains the blank file.
func (g *gatherer) questionsFor(s catalogue.Sheet) *catalogue.Meanings {
	if slices.Contains(guideSheets, s.Name) {
		return nil
	}
	return g.meanings
}

func (g *gatherer) skipAll(o catalogue.Omission, why Fault) {
	for _, row := range o.Rows {
		g.outside = append(g.outside, Skipped{Sheet: o.Sheet, Row: row + 1, Why: why})
	}
}

// maxUnread bounds the headings that are named as not understood.
const maxUnread = 100

func (g *gatherer) addColumns(t *table) error {
	if err := t.check(); err != nil {
		return err
	}
	for _, c := range Meanings() {
		if len(t.At(c)) > 0 && !slices.Contains(g.Columns, c) {
			g.Columns = append(g.Columns, c)
		}
	}
	unread := t.Unread()
	for _, j := range t.At(subheading) {
		unread = append(unread, t.Headings[j])
	}
	for _, heading := range unread {
		if len(g.Unread) < maxUnread && !slices.Contains(g.Unread, heading) {
			g.Unread = append(g.Unread, heading)
		}
	}
	t.sortColumns()
	return nil
}

// addRows adds the people of a table. Between are its rows that [catalogue.Find] has left out as remarks.
func (g *gatherer) addRows(t *table, between []int, isLastTable bool) {
	rows := slices.Concat(t.Records, t.HiddenRecords, between) // a hidden row may tell of a death
	sorting.Sort(rows)
	captions := t.findCaptions(rows, isLastTable)

	for _, i := range rows {
		caption, isCaption := captions[i]
		if caption != "" {
			t.enter(caption)
		}

		switch _, isLeftOut := slices.BinarySearch(between, i); {
		case isLeftOut:
		case isCaption:
			g.LeftOut.Add(t.Name, i, catalogue.RemarkRow)
		default:
			g.addRow(t, i)
			if len(t.groups) > 0 {
				t.groups[len(t.groups)-1].filled = true
			}
		}
	}
}

// holdBack keeps every other row, and every dossier, from making a person due.
func (g *gatherer) holdBack(r eligibility.Resident, words string) {
	if r.Identity == "" || g.unexplained[r.Identity] != "" {
		return
	}
	g.unexplained[r.Identity] = words
	g.Held = append(g.Held, eligibility.Resident{
		Name: fmt.Sprintf("%.*s", maxText, r.Name), Identity: r.Identity,
		Facts: []string{eligibility.Unexplained},
	})
}

func (g *gatherer) addRow(t *table, i int) {
	r, at := t.resident(i)
	words := t.readRemarks(i, &r)
	if words != "" {
		r.Died = "" // the death counts, but no letter to the family follows from it yet
		g.holdBack(r, words)
		if at.Why == "" || r.Dead() {
			at = at.unexplained(words)
		}
	}

	g.add(t, r, at)
	switch {
	case !r.Dead() || r.Name == "":
	case words != "":
		g.Skipped = append(g.Skipped, at)
	case r.Identity == "" && r.Born == "": // a name alone does not say who has died
		g.Skipped = append(g.Skipped, at)
	case r.Died == "" && strings.ContainsAny(t.text(i, Died), "123456789"):
		g.Skipped = append(g.Skipped, Skipped{Sheet: at.Sheet, Row: at.Row, Column: Died, Why: NoDay})
	}
}

func (g *gatherer) add(t *table, r eligibility.Resident, at Skipped) {
	i, again := g.byNumber[r.Identity]
	switch {
	case at.Why != "" && (!r.Dead() || r.Name == ""):
		g.Skipped = append(g.Skipped, at)
	case !again:
		if r.Identity != "" {
			g.byNumber[r.Identity] = len(g.People)
		}
		at.Why = ""
		g.People, g.places = append(g.People, r), append(g.places, at)
		g.tables = append(g.tables, t)
	case agree(r, g.People[i]) && r.Died == g.People[i].Died:
		g.LeftOut.Add(at.Sheet, at.Row-1, catalogue.SameRow)
	case r.Dead() || g.People[i].Dead():
		if normalize.Fold(r.Name) != normalize.Fold(g.People[i].Name) {
			g.Skipped = append(g.Skipped, Skipped{Sheet: at.Sheet, Row: at.Row, Column: Number, Why: Twice})
		}
		g.People[i] = withDeath(g.People[i], r)
		g.places[i].Why = ""
	case t.admits(r, g.People[i]) && g.tables[i].admits(g.People[i], r):
		g.People[i] = joined(g.People[i], r)
	default:
		at.Column, at.Why = Number, Twice
		g.places[i].Column, g.places[i].Why = Number, Twice
		g.Skipped = append(g.Skipped, at)
	}
}

// withDeath joins two rows with one number, of which one tells of a death. A table of deaths says nothing of the
// pension that must end, so the other row keeps its facts, if it has the same name.
func withDeath(dead, other eligibility.Resident) eligibility.Resident {
	if !dead.Dead() {
		dead, other = other, dead
	}
	if normalize.Fold(dead.Name) != normalize.Fold(other.Name) {
		return dead
	}
	other.Died = cmp.Or(dead.Died, other.Died)
	return joined(other, dead)
}

// joined adds to a resident what another row says.
func joined(r, more eligibility.Resident) eligibility.Resident {
	r.Born = cmp.Or(r.Born, more.Born)
	r.Address = cmp.Or(r.Address, more.Address)
	r.Phone = cmp.Or(r.Phone, more.Phone)
	for _, fact := range more.Facts {
		addFact(&r, fact)
	}
	return r
}

var factColumns = map[string]Column{
	eligibility.Poor: Household, eligibility.Insured: Insured, eligibility.Pension: Pension,
	eligibility.Allowance: Allowance, eligibility.Foreign: Nationality, eligibility.Moved: Status,
}

// admits tells whether another row adds to a resident of this table only what the table has no column for.
func (t *table) admits(own, other eligibility.Resident) bool {
	denied := func(fact string) bool { return !slices.Contains(own.Facts, fact) && t.At(factColumns[fact]) != nil }
	return own.Name == other.Name && own.Born == other.Born && !slices.ContainsFunc(other.Facts, denied)
}

func agree(a, b eligibility.Resident) bool {
	return a.Name == b.Name && a.Born == b.Born && slices.Equal(a.Facts, b.Facts)
}

var requiredHeadings = map[Column]string{Name: "Họ và tên", Born: "Ngày sinh", Number: "Số định danh"}

func (g *gatherer) noTable() error {
	const (
		vi = "không thấy dòng tiêu đề có đủ ba cột Họ và tên, Ngày sinh, Số định danh"
		en = "no row of headings has the three columns for name, date of birth and personal number"
	)
	if slices.Contains(g.Columns, Died) { // a table of deaths alone
		g.lacking = []Column{Born}
	}
	if len(g.lacking) != 1 {
		return refusal(vi, en)
	}
	return refusal(vi+"; thiếu cột “%s”", en+"; “%s” is missing", requiredHeadings[g.lacking[0]])
}

func (g *gatherer) finish() (List, error) {
	if !slices.Contains(g.Columns, Born) {
		return List{}, g.noTable()
	}
	out := List{Columns: g.Columns, Skipped: g.Skipped, LeftOut: g.LeftOut, Unread: g.Unread}
	for i, r := range g.People {
		if words := g.unexplained[r.Identity]; words != "" && !r.Dead() {
			g.places[i] = g.places[i].unexplained(words)
		}
		if g.places[i].Why == "" {
			out.People = append(out.People, r)
		} else {
			out.Skipped = append(out.Skipped, g.places[i])
		}
	}
	out.Skipped = append(out.Skipped, g.outside...)
	out.Held = slices.DeleteFunc(g.Held, func(r eligibility.Resident) bool {
		i, listed := g.byNumber[r.Identity]
		return listed && g.People[i].Dead()
	})
	return out, nil
}
