package wordimport

import (
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/document/docx"
)

// column is a column of a table whose rows are alike.
type column struct {
	head  string
	cells []docx.Spot // by row
	boxes bool
}

// cell is a cell of a table, with its text.
type cell struct {
	docx.Cell
	lines []*line
	text  string
}

const maxColumns = 63 // as in Word

var (
	formula      = lazy.Regexp(`[({]?\s*\[\d+\]\s*=.*`)
	rowNumber    = lazy.Regexp(`^(?:[\d.…]*|n|[IVX]+|[a-z]\)?)$`)
	columnNumber = lazy.Regexp(`^(?:[\d\s()\[\]=+*x/.-]*|\(?[A-Z]\)?)$`)
)

func (c cell) writable() bool { return len(c.Blocks) > 0 && c.Blocks[0].Paragraph != nil }

// empty tells that a cell can be written in, and has no more than dots.
func (c cell) empty() bool {
	return c.writable() && strings.Trim(c.text, " .…_/") == "" && len(c.lines) < 5
}

func (c cell) fillable() bool { return c.empty() || c.text == box }
func (c cell) worded() bool   { return hasLetters(c.text) }

func (c cell) spot() docx.Spot {
	if len(c.lines) > 0 && c.lines[0].text != "" {
		l := c.lines[0]
		return l.room(len(l.text)-len(strings.TrimLeft(l.text, " \t")), len(strings.TrimRight(l.text, " \t")))[0]
	}
	return docx.Spot{Paragraph: c.Blocks[0].Paragraph.Index}
}

// flatten turns paragraphs and tables into lines.
func (p *paper) flatten(blocks []docx.Block) (out []*line) {
	for i, b := range blocks {
		if b.Paragraph != nil {
			last := i+1 == len(blocks) || blocks[i+1].Paragraph == nil || blocks[i+1].Paragraph.Framed != b.Paragraph.Framed
			out = append(out, p.linesOf(b.Paragraph, last)...)
		} else {
			out = append(out, p.table(b.Rows)...)
		}
	}
	return out
}

func (p *paper) cellsOf(row []docx.Cell) (out []cell) {
	for _, c := range row[:min(len(row), maxColumns)] {
		lines := p.flatten(c.Blocks)
		var texts []string
		for _, l := range lines {
			texts = append(texts, l.text)
			if l.columns != nil {
				texts = append(texts, unnamedTable)
			}
		}
		out = append(out, cell{c, lines, clip(oneLine(strings.Join(texts, " ")), maxText)})
	}
	return out
}

func (p *paper) table(source [][]docx.Cell) (out []*line) {
	var rows [][]cell
	for _, row := range source {
		rows = append(rows, p.cellsOf(row))
	}
	p.tables++
	for i := 0; i < len(rows); {
		if head, body := gridAt(rows[i:]); len(body) > 0 {
			out = append(out, gridLines(head, body, p.tables)...)
			i += len(head) + len(body)
			continue
		}
		for j, c := range rows[i] {
			for _, l := range c.lines {
				l.besideGreeting = p.purpose == Application && j > 0 && greetings.are(rows[i][j-1].text)
				if l.cell.table == 0 && len(rows[i]) > 1 {
					l.cell = cellPlace{p.tables, i, j}
				}
			}
		}
		out = append(out, rowLines(rows[i])...)
		i++
	}
	return out
}

// gridAt finds the heads of columns in the first rows, and the rows below them that are to be filled in.
func gridAt(rows [][]cell) (head, body [][]cell) {
	const mostHeads, mostTitles = 4, 3
	noHead := func(c cell) bool {
		return !c.worded() || strings.Contains(c.text, box) || nation.in(c.text) || signCue().MatchString(c.text) &&
			!c.Ruled || strings.Contains(withoutBrackets(c.text), ":")
	}
	top := rows[0]
	if len(top) < 2 || !top[1].Ruled && !ordinals.are(top[0].text) || slices.ContainsFunc(top[1:], noHead) {
		return nil, nil
	}
	n := 1
	for n < min(len(rows), mostHeads) && continuesHead(rows[n]) {
		n++
	}
	end := n
	for i := n; i < len(rows) && i-end < mostTitles; i++ {
		if len(rows[i]) > 1 && slices.ContainsFunc(rows[i][1:], cell.fillable) {
			end = i + 1
		} else if len(rows[i]) > 0 && ordinals.are(rows[i][0].text) {
			break
		}
	}
	return rows[:n], rows[n:end]
}

func continuesHead(row []cell) bool {
	merged := slices.ContainsFunc(row, func(c cell) bool { return c.Merged })
	numbered := !slices.ContainsFunc(row, func(c cell) bool { return !columnNumber().MatchString(c.text) })
	return merged && slices.ContainsFunc(row, cell.worded) || numbered && !slices.ContainsFunc(row, cell.empty)
}

// headOf joins the heads above a cell.
func headOf(head [][]cell, of cell) (s string) {
	for _, row := range head {
		for _, c := range row {
			if c.Column <= of.Column && of.Column < c.Column+c.Span && !columnNumber().MatchString(c.text) {
				s = join(" – ", s, clip(c.text, maxLabel))
			}
		}
	}
	return s
}

// gridLines makes one line of the rows that are alike, and one of each empty cell in a row that has a name.
func gridLines(head, body [][]cell, table int) (out []*line) {
	var alike *line
	numbered := ordinals.begin(head[0][0].text) || ordinals.end(head[0][0].text)
	for i, row := range body {
		if numbered && len(row) > 1 && rowNumber().MatchString(row[0].text) {
			row = row[1:]
		}
		name := slices.IndexFunc(row, cell.worded)
		total := name >= 0 && totals.begin(row[name].text)
		switch {
		case !slices.ContainsFunc(row, cell.fillable):
			if name >= 0 && !examples.begin(row[name].text) && !row[0].Merged {
				out = append(out, rowLines(row)...)
			}
		case name == 0 && len(row[0].lines) > 1 && hasDots(row[0].text): // it has blanks of its own
			out = append(out, row[0].lines...)
		case total || name == 0 && !examples.begin(row[0].text):
			out = append(out, namedRow(head, row[name:], total && alike != nil, Cell{Grid: table, Row: i})...)
		case name >= 0 && (row[0].Merged || name == 0 && len(body) > 1): // an example
		default:
			if alike == nil {
				alike = &line{}
				out = append(out, alike)
			}
			alike.addRow(head, row)
		}
	}
	return out
}

// addRow adds a row that has the columns of the first. An answer follows the words that a cell has.
func (l *line) addRow(head [][]cell, row []cell) {
	row = slices.DeleteFunc(slices.Clone(row), func(c cell) bool { return !c.writable() })
	if l.columns == nil {
		for _, c := range row {
			text := headOf(head, c)
			l.columns = append(l.columns, column{head: text, boxes: c.text == box || ticked.in(text)})
		}
	}
	if len(row) != len(l.columns) {
		return
	}
	for i, c := range row {
		at := c.spot()
		if !c.fillable() {
			at.From = at.To
		}
		l.columns[i].cells = append(l.columns[i].cells, at)
	}
}

// namedRow asks for each empty cell of a row. Its boxes are one choice.
func namedRow(head [][]cell, row []cell, sum bool, at Cell) (out []*line) {
	name := trim(anyDots().ReplaceAllString(formula().ReplaceAllString(row[0].text, ""), ""))
	choice := &line{namedRow: true}
	for _, c := range row[1:] {
		switch column := headOf(head, c); {
		case c.text == box || c.empty() && verdicts.are(column):
			if choice.text == "" {
				choice.add(name+":", c.spot())
				out = append(out, choice)
			}
			choice.add(box+anyDots().ReplaceAllString(column, ""), c.spot())
		case c.empty() && !signatures.in(column):
			l := &line{label: join(" – ", name, column)}
			l.add(ellipsis, c.spot())
			if !quantities.in(column) {
				at.Name, at.Head = name, column
				l.grid = at
			}
			if sum {
				l.zone = UnclearTable
			}
			out = append(out, l)
		case hasDots(c.text) || strings.Contains(c.text, box):
			c.lines[0].label = join(" – ", name, column)
			out = append(out, c.lines...)
		}
	}
	return out
}

// rowLines reads a row that only arranges text. A box or an empty cell joins the line of the words beside it.
func rowLines(row []cell) (out []*line) {
	const widestBox = 32 // points
	joinsNext := false
	for i, c := range row {
		lines := c.lines
		if len(lines) == 0 && c.empty() {
			labelled := i > 0 && row[i-1].worded() && !hasDots(row[i-1].text) &&
				!strings.Contains(row[i-1].text, box) && !signCue().MatchString(row[i-1].text)
			l := &line{}
			leads := i+1 < len(row) && row[i+1].worded() && !row[i+1].Ruled
			if c.Ruled && c.Width > 0 && c.Width < widestBox && (len(out) > 0 || len(row) > 4 || leads) {
				l.add(box, c.spot())
			} else if labelled && (c.Ruled || endsInColon(row[i-1].text)) {
				l.add(":"+ellipsis, c.spot())
			} else {
				continue
			}
			lines = []*line{l}
		}
		if len(lines) == 0 {
			continue
		}
		mute := !hasLetters(lines[0].text)
		joins := mute && len(lines) == 1 || joinsNext
		if n := len(out); n > 0 && joins && lines[0].text != "" && out[n-1].text != "" {
			last := out[n-1]
			last.add("\t", last.spot(len(last.text), len(last.text)))
			last.text += lines[0].text
			last.at = append(last.at, lines[0].at...)
			lines = lines[1:]
		}
		joinsNext = mute && !hasDots(c.text) && len(c.lines) <= 1
		out = append(out, lines...)
	}
	return out
}
