package spreadsheet

import (
	"fmt"
	"strconv"
	"strings"

	"motcua/directory/catalogue"
)

// xlsxSheet reads one sheet of a workbook.
type xlsxSheet struct {
	*grid
	book *xlsx
	// Of the cell at hand:
	at         catalogue.Cell
	kind, form string
	text       []byte
}

func (x *xlsx) readSheet(t tab) (catalogue.Sheet, error) {
	s := &xlsxSheet{grid: newGrid(t.name, x.tally), book: x, at: catalogue.Cell{Row: -1}}
	s.Epoch, s.Hidden.Sheet = x.epoch, t.hidden
	l, linked := x.links[t.link]
	if linked && l.kind != "worksheet" { // a chart or a macro
		return s.Sheet, nil
	}
	if x.parts[l.part] == nil {
		return s.Sheet, fmt.Errorf("no sheet %q", t.name)
	}
	if err := x.walk(l.part, s.start, s.end); err != nil {
		return s.Sheet, err
	}
	return s.finish()
}

// start takes the attributes. A filter and a collapsed group hide their rows by the same one as a person does.
func (s *xlsxSheet) start(e *element) error {
	switch {
	case e.is("c", "row"):
		return s.startCell(e)
	case e.is("is", "c"): // it counts, not a value before it
		s.text = s.text[:0]
	case e.is("v", "c") || isText(e):
		e.into = &s.text
	case e.is("row", "sheetData"):
		s.at = catalogue.Cell{Row: min(s.at.Row+1, farthest), Column: -1}
		if n := e.count("r"); n > 0 {
			s.at.Row = n - 1
		}
		if e.flag("hidden") || below(e.attr("ht"), leastPoints) {
			s.hideRow(s.at.Row)
		}
	case e.name == "col" && (e.flag("hidden") || below(e.attr("width"), leastCharacters)):
		return s.hideColumns(max(e.count("min"), 1)-1, e.count("max")-1)
	case e.name == "mergeCell":
		from, to, _ := strings.Cut(e.attr("ref"), ":")
		a, okA := cellNamed(from)
		b, okB := cellNamed(to)
		if okA && okB {
			return s.merge(catalogue.Area{
				Top: min(a.Row, b.Row), Left: min(a.Column, b.Column),
				Bottom: max(a.Row, b.Row), Right: max(a.Column, b.Column),
			})
		}
	}
	return nil
}

func (s *xlsxSheet) startCell(e *element) error {
	s.kind, s.form, s.text = e.attr("t"), "", s.text[:0]
	if style := e.count("s"); style < len(s.book.forms) {
		s.form = s.book.forms[style]
	}
	s.at.Column++
	if name := e.attr("r"); name != "" {
		at, ok := cellNamed(name)
		if !ok {
			return fmt.Errorf("no cell is named %q", name)
		}
		s.at = at
	}
	if s.at.Row < 0 {
		return fmt.Errorf("a cell stands outside the rows of %q", s.Name)
	}
	return nil
}

func (s *xlsxSheet) end(e *element) error {
	if !e.is("c", "row") || len(s.text) == 0 {
		return nil
	}
	switch text := string(s.text); s.kind {
	case "s":
		i, err := strconv.Atoi(strings.TrimSpace(text))
		if err != nil || i < 0 || i >= len(s.book.strings) {
			return fmt.Errorf("the text of cell %v is missing", s.at)
		}
		return s.put(s.at, s.book.strings[i])
	case "inlineStr":
		return s.put(s.at, unescaped(text))
	default:
		return s.putNumber(s.at, text, s.form)
	}
}

// cellNamed reads a name such as "B7".
func cellNamed(name string) (catalogue.Cell, bool) {
	name = strings.ToUpper(strings.ReplaceAll(name, "$", ""))
	column, i := 0, 0
	for ; i < min(len(name), 3) && name[i] >= 'A' && name[i] <= 'Z'; i++ {
		column = 26*column + int(name[i]-'A') + 1
	}
	row := count(name[i:])
	return catalogue.Cell{Row: row - 1, Column: column - 1}, row > 0 && column > 0
}
