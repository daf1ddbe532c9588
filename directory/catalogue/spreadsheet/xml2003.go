package spreadsheet

import (
	"bytes"
	"cmp"
	"strconv"
	"strings"
	"time"

	"motcua/directory/catalogue"
	"motcua/directory/input"
)

// xml2003 reads the XML of Excel 2003 (SpreadsheetML). Rows, columns and cells follow one another unless they have an
// Index, which counts from 1.
type xml2003 struct {
	tally  *tally
	sheets []catalogue.Sheet
	forms  map[string]string // of dates, by style: see [dateForm]
	style  string            // whose definition is being read
	// Of the sheet at hand:
	grid                      *grid
	nextRow, nextCol, nextDef int // nextDef is the column that the next Column defines
	// Of the cell at hand:
	at         catalogue.Cell
	kind, form string
	text       []byte
}

func readXML2003(b []byte, t *tally) ([]catalogue.Sheet, error) {
	x := &xml2003{tally: t, forms: map[string]string{}}
	err := walk(bytes.NewReader(b), decoded, x.start, x.end)
	return x.sheets, err
}

func (x *xml2003) start(e *element) error {
	switch {
	case e.name == "Style":
		x.style = e.attr("ID")
	case e.is("NumberFormat", "Style"):
		x.forms[x.style] = namedDateForm(e.attr("Format"))
		if len(x.forms) > maxStyles {
			return tooIntricate.with()
		}
	case e.is("Worksheet", "Workbook"):
		if len(x.sheets) == maxSheets {
			return tooManySheets.with(maxSheets)
		}
		x.grid, x.nextRow, x.nextDef = newGrid(sheetName(e.attr("Name")), x.tally), 0, 0
	case x.grid != nil:
		return x.startInSheet(e)
	}
	return nil
}

// namedDateForm is [dateForm] for a format that may be a name such as "Short Date" or "Fixed".
func namedDateForm(format string) string {
	switch format {
	case "General Date", "Long Date", "Medium Date", "Short Date":
		return wholeDate
	case "Currency", "Euro Currency", "Fixed", "Standard", "Medium Time", "Yes/No":
		return ""
	}
	return dateForm(format)
}

// place returns the first and last row or column of an element, and moves on. Span names its count of further ones.
func place(e *element, next *int, span string) (first, last int) {
	first = cmp.Or(e.count("Index"), *next+1) - 1
	last = min(first+e.count(span), farthest)
	*next = last + 1
	return first, last
}

func (x *xml2003) startInSheet(e *element) error {
	switch {
	case e.is("Column", "Table"):
		first, last := place(e, &x.nextDef, "Span")
		if e.flag("Hidden") || below(e.attr("Width"), leastPoints) {
			return x.grid.hideColumns(first, last)
		}
	case e.is("Row", "Table"):
		x.at.Row, _ = place(e, &x.nextRow, "Span") // the further rows are empty
		x.nextCol = 0
		if e.flag("Hidden") || below(e.attr("Height"), leastPoints) {
			x.grid.hideRow(x.at.Row)
		}
	case e.is("Cell", "Row"):
		first, last := place(e, &x.nextCol, "MergeAcross")
		x.at.Column, x.form = first, x.forms[e.attr("StyleID")]
		row := x.at.Row
		return x.grid.merge(catalogue.Area{Top: row, Left: first, Bottom: row + e.count("MergeDown"), Right: last})
	case e.is("Data", "Cell"), e.is("Visible", "WorksheetOptions"):
		x.kind, x.text, e.into = e.attr("Type"), x.text[:0], &x.text
	}
	return nil
}

func (x *xml2003) end(e *element) error {
	switch {
	case x.grid == nil:
	case e.is("Data", "Cell"):
		return x.putData(string(x.text))
	case e.is("Visible", "WorksheetOptions"):
		x.grid.Hidden.Sheet = bytes.Contains(x.text, []byte("Hidden")) // SheetHidden or SheetVeryHidden
	case e.is("Worksheet", "Workbook"):
		s, err := x.grid.finish()
		x.sheets, x.grid = append(x.sheets, s), nil
		return err
	}
	return nil
}

// putData sets a cell. A date becomes the number of days that an .xlsx has for it.
func (x *xml2003) putData(text string) error {
	switch x.kind {
	case "Number":
		return x.grid.putNumber(x.at, strings.TrimSpace(text), x.form)
	case "DateTime":
		t, err := time.Parse("2006-01-02T15:04:05", strings.TrimSpace(text))
		days := strconv.FormatFloat(float64(t.Unix()-input.SpreadsheetTime(0, time.UTC).Unix())/(24*60*60), 'f', -1, 64)
		if err == nil && serial().MatchString(days) {
			return x.grid.putNumber(x.at, days, cmp.Or(x.form, wholeDate))
		}
	}
	return x.grid.put(x.at, text)
}
