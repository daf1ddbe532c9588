package spreadsheet

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"strings"

	"github.com/xuri/excelize/v2"

	"motcua/directory/input"
)

// Form is a table as an authority prescribes it, to be printed on A4 across.
type Form struct {
	Name  string   // of the sheet
	Above []string // lines over the table: its title first
	Head  []Heading
	Rows  [][]any // strings and int64, one for each column
	// Below are lines under the table, side by side: who signs.
	Below []string
}

// Heading stands over a column, or over the headings under it.
type Heading struct {
	Text  string
	Width float64 // of a column, in characters
	Under []Heading
}

// columns are the headings that stand over one column each, with those above them.
func columns(hs []Heading, above string) (out []Heading) {
	for _, h := range hs {
		text := strings.TrimPrefix(above+", "+h.Text, ", ")
		if len(h.Under) > 0 {
			out = append(out, columns(h.Under, text)...)
		} else {
			out = append(out, Heading{Text: text, Width: h.Width})
		}
	}
	return out
}

func depth(hs []Heading) (n int) {
	for _, h := range hs {
		n = max(n, 1+depth(h.Under))
	}
	return n
}

// CSV is the table of a form with one heading a column: commas, in UTF-8 with the mark by which spreadsheets know it.
// What would be a formula begins with an apostrophe.
func (f Form) CSV() ([]byte, error) {
	out := bytes.NewBufferString(input.ByteOrderMark)
	w := csv.NewWriter(out)
	w.UseCRLF = true
	head := []any{}
	for _, h := range columns(f.Head, "") {
		head = append(head, h.Text)
	}
	for _, row := range append([][]any{head}, f.Rows...) {
		line := make([]string, len(row))
		for i, v := range row {
			line[i] = fmt.Sprint(v)
			if s, text := v.(string); text && s != "" && strings.ContainsRune("=+-@\t\r", rune(s[0])) {
				line[i] = "'" + s
			}
		}
		if err := w.Write(line); err != nil {
			return nil, fmt.Errorf("write table: %w", err)
		}
	}
	w.Flush()
	return out.Bytes(), w.Error()
}

// XLSX is the form as a workbook.
func (f Form) XLSX() ([]byte, error) {
	return writeFile("form", func(x *excelize.File) error {
		w := &formWriter{f: x, sheet: f.Name, last: len(columns(f.Head, ""))}
		if err := x.SetSheetName("Sheet1", f.Name); err != nil {
			return err
		}
		if err := w.styles(); err != nil {
			return err
		}
		return w.write(f)
	})
}

type formWriter struct {
	f                         *excelize.File
	sheet                     string
	last                      int // number of columns
	title, head, text, number int // styles
}

func (w *formWriter) styles() (err error) {
	line := []excelize.Border{}
	for _, side := range []string{"left", "right", "top", "bottom"} {
		line = append(line, excelize.Border{Type: side, Style: 1, Color: "#000000"})
	}
	middle := &excelize.Alignment{Horizontal: "center", Vertical: "center", WrapText: true}
	for _, s := range []struct {
		at    *int
		style excelize.Style
	}{
		{&w.title, excelize.Style{Font: &excelize.Font{Bold: true}, Alignment: middle}},
		{&w.head, excelize.Style{Font: &excelize.Font{Bold: true}, Alignment: middle, Border: line}},
		{&w.text, excelize.Style{Alignment: &excelize.Alignment{Vertical: "top", WrapText: true}, Border: line}},
		{&w.number, excelize.Style{NumFmt: 3, Border: line}}, // #,##0 as the reader's country writes it
	} {
		if *s.at, err = w.f.NewStyle(&s.style); err != nil {
			return err
		}
	}
	return nil
}

// put writes a value over some rows and columns, counted from 1.
func (w *formWriter) put(v any, style, row, col, rows, cols int) error {
	from, err := excelize.CoordinatesToCellName(col, row)
	if err != nil {
		return err
	}
	to, err := excelize.CoordinatesToCellName(col+cols-1, row+rows-1)
	if err != nil {
		return err
	}
	if s, ok := v.(string); ok {
		err = w.f.SetCellStr(w.sheet, from, writable(s))
	} else {
		err = w.f.SetCellValue(w.sheet, from, v)
	}
	if err == nil && from != to {
		err = w.f.MergeCell(w.sheet, from, to)
	}
	if err == nil {
		err = w.f.SetCellStyle(w.sheet, from, to, style)
	}
	return err
}

func (w *formWriter) write(f Form) error {
	row := 1
	for _, s := range f.Above {
		if err := w.put(s, w.title, row, 1, 1, w.last); err != nil {
			return err
		}
		row++
	}
	deep := depth(f.Head)
	if err := w.heads(f.Head, row, 1, deep); err != nil {
		return err
	}
	row += deep
	for _, cells := range f.Rows {
		for i, v := range cells {
			style := w.number
			if _, ok := v.(string); ok {
				style = w.text
			}
			if err := w.put(v, style, row, i+1, 1, 1); err != nil {
				return err
			}
		}
		row++
	}
	for i, s := range f.Below {
		half := w.last / max(1, len(f.Below))
		if err := w.put(s, w.title, row+1, 1+i*half, 1, half); err != nil {
			return err
		}
	}
	return w.layout(f)
}

// heads writes headings over so many rows; one with none under it takes all of them.
func (w *formWriter) heads(hs []Heading, row, col, deep int) error {
	for _, h := range hs {
		rows, cols := deep, 1
		if len(h.Under) > 0 {
			rows, cols = 1, len(columns(h.Under, ""))
			if err := w.heads(h.Under, row+1, col, deep-1); err != nil {
				return err
			}
		}
		if err := w.put(h.Text, w.head, row, col, rows, cols); err != nil {
			return err
		}
		col += cols
	}
	return nil
}

func (w *formWriter) layout(f Form) error {
	for i, h := range columns(f.Head, "") {
		name, err := excelize.ColumnNumberToName(i + 1)
		if err == nil && h.Width > 0 {
			err = w.f.SetColWidth(w.sheet, name, name, h.Width)
		}
		if err != nil {
			return err
		}
	}
	return fitPageWidth(w.f, w.sheet)
}
