package wordform

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/base/sorting"
	"motcua/node/document/docx"
)

// The bounds of an original.
const (
	maxSpots = 10_000
	maxRows  = 1000 // of one table
)

// IDs are the answers that a tie names.
func (t Tie) IDs() []string { return strings.Split(t.ID, ",") }

var cellID = lazy.Regexp(`^([^,]+?)\.(\d+)\.`)

// Row is the table and the row of a tie's answer. Outside a table they are zero.
func (t Tie) Row() (table string, n int) {
	m := cellID().FindStringSubmatch(t.ID)
	if m == nil {
		return "", 0
	}
	n, _ = strconv.Atoi(m[2]) // too many digits give a row that no form has
	return m[1], n
}

// inRow is the same tie for another row of its table.
func (t Tie) inRow(n int) Tie {
	ids := t.IDs()
	for i, id := range ids {
		ids[i] = cellID().ReplaceAllString(id, "${1}."+strconv.Itoa(n)+".")
	}
	t.ID = strings.Join(ids, ",")
	return t
}

// Validate checks what can be checked without the file and the form.
func (o Original) Validate() error {
	var spots []docx.Spot
	for _, t := range o.Ties {
		switch {
		case len(t.At) == 0:
			return fmt.Errorf("%.60q has no place in the file", t.ID)
		case !slices.Contains([]Part{"", Day, Month, Year, Capitals, InWords, Letters, Tick}, t.Part) && !t.Part.OfPlace():
			return fmt.Errorf("%.60q has the unknown part %.40q", t.ID, t.Part)
		case t.Option != "" && t.Part != Tick:
			return fmt.Errorf("%.60q has an option, but is no tick", t.ID)
		}
		spots = append(spots, t.At...)
	}
	if len(spots) > maxSpots {
		return docx.ErrTooLarge
	}
	sorting.SortFunc(spots, func(a, b docx.Spot) int {
		return cmp.Or(cmp.Compare(a.Paragraph, b.Paragraph), cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
	})
	for i := 1; i < len(spots); i++ {
		if spots[i].Overlaps(spots[i-1]) {
			return fmt.Errorf("%w at %s: it overlaps %s", docx.ErrNoBlank, spots[i], spots[i-1])
		}
	}
	return nil
}

// Fill writes into a file that has just been opened. After an error the file is not to be used.
//
// Say gives the text of a tie: for [Day] the day, for [Year] all four digits. Fill itself makes [Capitals] and spreads
// [Letters]. "" leaves the blank as it is, and any other text sets a [Tick].
//
// Rows counts the rows of a table, and may be nil. Where the file has fewer, its last row is copied, and say is asked
// for the ties of that row with the ids of each further one.
func (o Original) Fill(f *docx.File, say func(Tie) string, rows func(table string) int) error {
	if err := o.Validate(); err != nil {
		return err
	}
	var entries []docx.Entry
	tables := map[string]tiesByRow{}
	for _, t := range o.Ties {
		table, n := t.Row()
		if table == "" {
			entries = append(entries, t.entries(say(t))...)
			continue
		}
		if tables[table] == nil {
			tables[table] = tiesByRow{}
		}
		tables[table][n] = append(tables[table][n], t)
	}
	var filled []docx.Row
	for _, table := range sorting.Keys(tables) {
		count := 0
		if rows != nil {
			count = rows(table)
		}
		if count > maxRows {
			return docx.ErrTooLarge
		}
		filled = append(filled, tables[table].rows(count, say)...)
	}
	return f.Write(entries, filled)
}

// tiesByRow are the ties of one table.
type tiesByRow map[int][]Tie

func (ties tiesByRow) rows(count int, say func(Tie) string) (out []docx.Row) {
	numbers := sorting.Keys(ties)
	last := slices.Max(numbers)
	for n := last; n < count; n++ {
		numbers = append(numbers, n+1)
	}
	for _, n := range numbers {
		row := docx.Row{Number: n, Added: n > last}
		for _, t := range ties[min(n, last)] {
			if row.Added {
				t = t.inRow(n)
			}
			row.Entries = append(row.Entries, t.entries(say(t))...)
		}
		out = append(out, row)
	}
	return out
}

func (t Tie) entries(text string) []docx.Entry {
	e := docx.Entry{At: t.At, Text: text, Tick: t.Part == Tick, Completes: strings.HasPrefix(t.ID, "@")}
	if t.ID == Addressee {
		e.Fit = fitAddressee
	}
	switch t.Part {
	case Commune, Province:
		e.Fit = fitArea
	case Day, Month, Year:
		e.Completes = true
	case Capitals:
		e.Text = strings.ToUpper(text)
	case Letters:
		return t.letters([]rune(text))
	}
	return []docx.Entry{e}
}

// letters gives each spot one character, and the last spot all that are left.
func (t Tie) letters(rest []rune) (out []docx.Entry) {
	for i := range t.At {
		n := min(1, len(rest))
		if i == len(t.At)-1 {
			n = len(rest)
		}
		out = append(out, docx.Entry{At: t.At[i : i+1], Text: string(rest[:n]), Completes: true})
		rest = rest[n:]
	}
	return out
}
