// Package residents is the import of a list of residents: it reads the spreadsheet that an office brings. It is pure.
//
// A table is known by its headings, in any order and below any title. Columns that no rule can use are not read. A row
// with a fault is left out and named by its number, unless it tells of a death: that is never lost. Nothing is guessed
// that could have the wrong person written to.
package residents

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/node/internal/offers/eligibility"
)

// The bounds of a file.
const (
	MaxBytes = 24 << 20
	MaxRows  = 150_000
)

// List is what a file has.
type List struct {
	People  []eligibility.Resident
	Columns []Column // that were found
	Skipped []Skipped
}

// Skipped is a row that was left out, or of which only the death was taken. It is stored, and so holds
// nothing of the row.
type Skipped struct {
	Sheet  string `cbor:"1,keyasint,omitempty"` // "" in a file with one
	Row    int    `cbor:"2,keyasint"`           // from 1
	Column Column `cbor:"3,keyasint,omitempty"`
	Why    Fault  `cbor:"4,keyasint"`
}

// Fault is why a row is left out. It is stored, and is the end of a key of package text.
type Fault string

// The faults.
const (
	Missing   Fault = "missing"
	Unclear   Fault = "unclear"
	OtherYear Fault = "other_year" // the personal number has another year of birth
	Twice     Fault = "twice"      // another row has the number, and says something else
	Hidden    Fault = "hidden"
	NoDay     Fault = "no_day"  // the death counts, but its date cannot be read
	Shifted   Fault = "shifted" // it has more cells than there are headings
)

// Read reads a file in any format of package sheet. The error wraps a [*sheet.Refusal].
func Read(file []byte, today directory.Date) (List, error) {
	book, err := sheet.Read("list of residents", file, sheet.Budget{
		File: MaxBytes, Unpacked: 192 << 20, Rows: MaxRows, Cells: 4_000_000, Text: 48 << 20,
	})
	if err != nil {
		return List{}, err
	}
	g := gatherer{byNumber: map[string]int{}}
	for _, s := range book.Sheets {
		s.Decode()
		if len(book.Sheets) == 1 {
			s.Name = ""
		}
		if err := g.addSheet(s, today); err != nil {
			return List{}, err
		}
	}
	return g.finish()
}

func refusal(vi, en string, args ...any) error {
	return &sheet.Refusal{Why: directory.Text{VI: fmt.Sprintf(vi, args...), EN: fmt.Sprintf(en, args...)}}
}

// gatherer joins the rows of all sheets.
type gatherer struct {
	List
	places   []Skipped // of People; Why is set for one that goes at the end
	byNumber map[string]int
}

func (g *gatherer) addSheet(s catalogue.Sheet, today directory.Date) error {
	if s.Hidden.Sheet {
		return nil
	}
	t, found, err := findTable(s, today)
	if !found || err != nil {
		return err
	}
	for _, c := range Columns() {
		if len(t.at[c]) > 0 && !slices.Contains(g.Columns, c) {
			g.Columns = append(g.Columns, c)
		}
	}
	for i := t.first; i < len(s.Rows); i++ {
		if t.isData(i) {
			r, at := t.resident(i)
			if g.add(r, at); r.Dead() && r.Name != "" && r.Died == "" && strings.ContainsAny(t.text(i, Died), "123456789") {
				g.Skipped = append(g.Skipped, Skipped{at.Sheet, at.Row, Died, NoDay})
			}
		}
	}
	return nil
}

func (g *gatherer) add(r eligibility.Resident, at Skipped) {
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
	case r.Dead() && !g.People[i].Dead():
		g.People[i], g.places[i].Why = r, ""
	case g.People[i].Dead() || agree(r, g.People[i]):
	default:
		at.Column, at.Why = Number, Twice
		g.places[i].Column, g.places[i].Why = Number, Twice
		g.Skipped = append(g.Skipped, at)
	}
}

func agree(a, b eligibility.Resident) bool {
	return a.Name == b.Name && a.Born == b.Born && slices.Equal(a.Facts, b.Facts)
}

func (g *gatherer) finish() (List, error) {
	if len(g.Columns) == 0 {
		return List{}, refusal(
			"không thấy dòng tiêu đề có đủ ba cột Họ và tên, Ngày sinh, Số định danh",
			"no row of headings has the three columns for name, date of birth and personal number")
	}
	out := List{Columns: g.Columns, Skipped: g.Skipped}
	for i, r := range g.People {
		if g.places[i].Why == "" {
			out.People = append(out.People, r)
		} else {
			out.Skipped = append(out.Skipped, g.places[i])
		}
	}
	return out, nil
}
