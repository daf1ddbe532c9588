package officematch

import (
	"cmp"
	"slices"

	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/node/base/sorting"
)

// Column names the column of offices, and the questions about them.
const Column = "office"

// The answers to such a question.
const (
	Ours   = "ours"
	Theirs = "theirs"
)

// emptyBelow ends the question about an empty cell below another office, which may be written once for many rows.
const emptyBelow = " → ô trống bên dưới / empty cells below"

// Verdict says whose a row is. The zero Verdict gives it to the importing office.
type Verdict struct {
	Elsewhere bool
	// A row waits for the meaning of a Text, or of a Heading whose column seems to name offices.
	Text, Heading string
	Group         string // the group row above it, if that names an office
}

// IsOurs tells whether the row may be imported.
func (v Verdict) IsOurs() bool { return !v.Elsewhere && v.Text == "" && v.Heading == "" }

// Options say how an import reads offices.
type Options struct {
	Meanings *catalogue.Meanings
	Layout   string // the name of the tables whose rows belong to an office
	Sheet    string // the name of the sheet, if the tables lack it
	// Parts takes a text of the office column that names no office for a part of one, as in lists of staff.
	Parts bool
}

// Sort returns the verdicts on the records of one sheet's tables, by row. Group rows go from the records to left.
//
// It is no method, or every package that can reach a Chart would compile the generic Table again.
func Sort(c *Chart, tables []*Table, left *catalogue.Omissions, opt Options) map[int]Verdict {
	out := map[int]Verdict{}
	if len(tables) == 0 || tables[0].Hidden.Sheet {
		return out
	}

	s := sorter{Chart: c, Options: opt, chart: c}
	s.sheet = c.read(cmp.Or(opt.Sheet, tables[0].Name), true)
	for _, cells := range tables[0].Rows[:tables[0].Top] {
		s.line(cells)
	}
	var groups []int
	for i, t := range tables {
		end := len(t.Rows)
		if i+1 < len(tables) {
			end = tables[i+1].Top
		}
		groups = append(groups, s.sortTable(t, end, out)...)
	}

	for _, row := range groups {
		left.Add(tables[0].Name, row, catalogue.RemarkRow)
	}
	for _, o := range *left {
		sorting.Sort(o.Rows)
	}
	return out
}

type sorter struct {
	*Chart
	Options
	outline
	sheet reading

	above   reading  // the last office in the table's column
	unread  []column // the table's columns that nobody has explained
	doubted string   // the heading of one that names other offices
}

type column struct {
	at     int
	headed bool // as a column of offices would be
}

// sortTable judges the rows of a table before an end, and returns the records that are group rows.
func (s *sorter) sortTable(t *Table, end int, out map[int]Verdict) (groups []int) {
	s.headings()
	s.learnStyle(t.Rows[t.Top:end])
	s.above = reading{}
	s.unread = s.unreadColumns(t)
	s.doubted = ""

	var records []int
	for row := t.Bottom() + 1; row < end; row++ {
		_, shown := slices.BinarySearch(t.Records, row)
		_, hidden := slices.BinarySearch(t.HiddenRecords, row)
		switch cells := t.Rows[row]; {
		case slices.Equal(cells, t.Rows[t.Top]), slices.Equal(cells, t.Rows[t.Bottom()]):
			s.headings()
		case !shown && !hidden:
			s.line(cells)
		case s.takesGroup(t, row):
			if shown {
				groups = append(groups, row)
			}
		case shown && t.Layout.Name != s.Layout:
			records = append(records, row)
		case shown:
			records = append(records, row)
			v := s.judge(t, row, s.officeCells(t, row))
			v.Group = s.group.text
			out[row] = v
		default:
			s.officeCells(t, row)
		}
	}
	t.Records = records

	// What such a column says of the other rows is not understood either.
	for _, row := range records {
		if s.doubted != "" && !out[row].Elsewhere && t.Value(row, Column) == "" {
			out[row] = Verdict{Heading: s.doubted}
		}
	}
	return groups
}

func (s *sorter) unreadColumns(t *Table) (out []column) {
	for j, heading := range t.Headings {
		unexplained := t.Columns[j] == "" && s.Meanings.Heading(heading) == ""
		if unexplained && !addressHeading().MatchString(normal(heading)) {
			out = append(out, column{j, officeHeading().MatchString(normal(heading))})
		}
	}
	return out
}

// officeCells reads the office columns of the next record.
func (s *sorter) officeCells(t *Table, row int) (out []reading) {
	if s.pending != nil {
		s.above = reading{}
	}
	s.record()

	for _, cell := range t.Values(row, Column) {
		s.above = s.readCell(input.Line(cell))
		s.above.named = s.above.named || s.Parts && isCommune(cell)
		out = append(out, s.above)
	}
	if out == nil && s.above.named && !s.above.only(s.isOwn) {
		return []reading{{text: s.above.text + emptyBelow, named: true}}
	}
	return out
}

// clues returns what names the office of a row, the nearest first.
func (s *sorter) clues(cells []reading) (out []reading) {
	around := append(slices.Clone(s.titles), s.sheet)
	isOwn := func(r reading) bool { return r.only(s.isOwn) }
	placed := s.group.named || slices.ContainsFunc(around, isOwn)
	for _, r := range cells {
		isPart := !r.named && (s.Parts || placed && room().MatchString(normal(r.text)))
		if !isPart {
			out = append(out, r)
		}
	}
	if s.group.named && (out == nil || !s.group.only(s.isSuperior)) {
		out = append(out, s.group)
	}

	settled := out != nil
	var letterheads []reading
	for _, r := range around {
		switch {
		case !r.named, r.only(s.isSuperior):
		case settled && !r.sure && !r.foreign: // a title that is not understood does not outweigh the row's own word
		case r.only(s.isDepartment) && !isOwn(r):
			letterheads = append(letterheads, reading{text: r.text})
		default:
			r.sure = r.sure && (isOwn(r) || !placed) // titles that disagree are asked about
			out = append(out, r)
		}
	}
	if out == nil {
		out = letterheads
	}
	if s.province.named {
		out = append(out, s.province)
	}
	return out
}

func (s *sorter) judge(t *Table, row int, cells []reading) Verdict {
	for i, r := range s.clues(cells) {
		if i == 0 && r.only(s.isOther) {
			return Verdict{Elsewhere: true}
		}
		if v := s.unlessOwn(r); !v.IsOurs() {
			return v
		}
	}

	for _, c := range s.unread {
		r := s.readCell(t.Cell(row, c.at))
		heading := t.Headings[c.at]
		if !s.mayBeOther(r, c.headed && cells == nil) {
			continue
		}
		if heading != "" {
			s.Meanings.Ask("", heading)
			s.doubted = heading
			return Verdict{Heading: heading}
		}
		if v := s.unlessOwn(r); !v.IsOurs() {
			return v
		}
	}
	return Verdict{}
}

// mayBeOther tells whether a cell of an unexplained column may give its row to another office. If only that
// column is headed as one of offices, any text may.
func (s *sorter) mayBeOther(r reading, headed bool) bool {
	switch {
	case r.text == "", r.only(s.isOwn):
		return false
	case r.leading && !r.only(s.isSuperior):
		return true
	}
	return headed && (r.named || !room().MatchString(normal(r.text)))
}

// unlessOwn asks about a text, unless it names the importing office.
func (s *sorter) unlessOwn(r reading) Verdict {
	if r.only(s.isOwn) {
		return Verdict{}
	}
	answer := s.Meanings.Ask(Column, r.text)
	if answer == "" {
		return Verdict{Text: r.text}
	}
	return Verdict{Elsewhere: answer != Ours}
}
