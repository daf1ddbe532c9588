package mailroom

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/input"
)

// Line is a row of a carrier's file.
type Line struct {
	Row          int    // from 0
	Code, Number string // the dossier's code as it is written, and the tracking number
	State        State
	First        State     // of the first attempt, where the row has that too
	At           time.Time // of the State; zero if it is not told
	Unknown      bool      // nobody has said what its state means
}

// Blank tells that a line only names its item.
func (l Line) Blank() bool { return l.State == "" && !l.Unknown && (l.Code == "" || l.Number == "") }

// Report is what was read of a carrier's file.
type Report struct {
	Lines []Line
	Left  catalogue.Omissions // the rows that are no part of a table
	// Undecided tells that a table is not read, until somebody says which of its columns of one meaning counts.
	Undecided bool
	// MonthFirst tells that dates are not read, because some have the month before the day.
	MonthFirst bool
}

// ErrNoTable says that a file has no table with two of the columns.
var ErrNoTable = errors.New("the file has no table of dossier codes, tracking numbers and states")

type table = catalogue.Table[column]

// ReadFile reads a carrier's file in any format of package spreadsheet. The error is [ErrNoTable], or wraps a
// *[spreadsheet.Refusal].
func ReadFile(file []byte, m *catalogue.Meanings) (r Report, _ error) {
	book, err := spreadsheet.Read("carrier", file, spreadsheet.Upload())
	if err != nil {
		return r, err
	}

	layout := catalogue.Layout[column]{
		Column:   columnOf,
		Below:    columnBelow,
		Required: []column{codeColumn},
		Instead:  map[column][]column{codeColumn: {numberColumn}},
	}
	named := func(_, answer string) column {
		if answer == catalogue.Ignored {
			return ""
		}
		return column(answer)
	}

	found := false
	for _, s := range book.Sheets {
		s.Decode()
		tables, omitted := catalogue.FindAsking(m, s, named, layout)
		r.Left = append(r.Left, omitted...)
		for _, t := range tables {
			if t.Whole() && !s.Hidden.Sheet && tellsNews(t) {
				found = true
				r.read(t, m)
			}
		}
	}
	if !found {
		return Report{}, ErrNoTable
	}
	return r, nil
}

// tellsNews tells whether a table has more than one way to name its items.
func tellsNews(t *table) bool {
	has := func(c column) bool { return t.At(c) != nil }
	return has(codeColumn) && has(numberColumn) ||
		slices.ContainsFunc([]column{stateColumn, firstState, lastState, lastScan}, has)
}

func (r *Report) read(t *table, m *catalogue.Meanings) {
	at, decided := chooseColumns(t, m)
	if !decided {
		r.Undecided = true
		return
	}

	// The column that the clerk has named or chosen holds, whatever another heading says.
	if j, has := at[stateColumn]; has && (len(t.At(stateColumn)) > 1 || m.Heading(t.Headings[j]) != "") {
		delete(at, lastState)
		delete(at, lastScan)
	}
	if dates := t.CountDates(dayColumn, firstDay, lastDay); dates.Swapped() || dates.MonthFirst() {
		r.MonthFirst = true
		delete(at, dayColumn)
		delete(at, firstDay)
		delete(at, lastDay)
	}
	for _, row := range t.Records {
		r.Lines = append(r.Lines, lineOf(t, at, row, m))
	}
}

// twicePrefix begins the column of a question about columns of one meaning. Their letters follow, with hyphens.
const twicePrefix = "twice-"

// Rivals are the letters of the columns between which a question lets the officer choose; nil for any other question.
func Rivals(questionColumn string) []string {
	letters, ok := strings.CutPrefix(questionColumn, twicePrefix)
	if !ok {
		return nil
	}
	return strings.Split(letters, "-")
}

// chooseColumns finds the one column of each meaning. It asks where a table has several.
func chooseColumns(t *table, m *catalogue.Meanings) (at map[column]int, decided bool) {
	at, decided = map[column]int{}, true
	for j, c := range t.Columns {
		rivals := t.At(c)
		if c == "" || c == unneeded || rivals[0] != j {
			continue
		}

		at[c] = j
		if len(rivals) == 1 {
			continue
		}

		var letters, headings []string
		for _, rival := range rivals {
			letters = append(letters, catalogue.ColumnName(rival))
			headings = append(headings, catalogue.ColumnName(rival)+" “"+t.Headings[rival]+"”")
		}
		answer := m.Ask(twicePrefix+strings.Join(letters, "-"), strings.Join(headings, ", "))
		if chosen := slices.Index(letters, answer); chosen >= 0 {
			at[c] = rivals[chosen]
		} else {
			decided = false
		}
	}
	return at, decided
}

// lineOf reads the result of the last attempt, or else the only one that the row has.
func lineOf(t *table, at map[column]int, row int, m *catalogue.Meanings) Line {
	cell := func(c column) string {
		if j, has := at[c]; has {
			return t.Cell(row, j)
		}
		return ""
	}

	l := Line{Row: row, Code: cell(codeColumn), Number: input.Code(cell(numberColumn))}
	words := cmp.Or(cell(lastState), cell(lastScan), cell(stateColumn), cell(firstState))
	l.First = stateOf(cmp.Or(cell(firstState), cell(stateColumn)))
	l.State = stateOf(words)
	if l.State == "" {
		l.State = State(m.Ask(string(stateColumn), words))
		l.Unknown = l.State == "" && words != ""
	}

	days := []column{lastDay, dayColumn}
	if cell(lastState)+cell(lastScan)+cell(stateColumn) == "" {
		days = append(days, firstDay)
	}
	if n := slices.IndexFunc(days, func(c column) bool { return cell(c) != "" }); n >= 0 {
		l.At, _ = t.Moment(row, at[days[n]]) // a line without a time is compared by its place in the file
	}
	if !l.At.IsZero() && l.At.Equal(directory.DateOf(l.At).Time()) {
		l.At = l.At.Add(timeOfDay(cell(hourColumn)))
	}
	return l
}

// timeOfDay reads a clock time, or the part of a day that a spreadsheet stores for it. It is 0 for anything else.
func timeOfDay(cell string) time.Duration {
	if part, err := strconv.ParseFloat(cell, 64); err == nil && 0 < part && part < 1 {
		return time.Duration(part * float64(24*time.Hour))
	}
	since, _, _ := catalogue.CutClock(cell)
	return since
}
