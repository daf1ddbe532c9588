package colleague

import (
	"archive/zip"
	"bytes"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/directory/fold"
	"motcua/directory/input"
	"motcua/node/text"
)

// Columns name what is asked of a colleague, as controls of a form and in the keys of their words.
func Columns() []string { return []string{"name", "login", "role", "field", "phone", "email"} }

// headings are what people write above each column, folded.
var headings = map[string][]string{
	"name":  {"ho va ten", "ho ten", "ho ten can bo", "name", "full name"},
	"login": {"ten dang nhap", "tai khoan", "ten tai khoan", "login", "user name", "username"},
	"role":  {"vai tro", "role", "roles"},
	"field": {"linh vuc", "linh vuc phu trach", "field", "fields", "field of work", "fields of work"},
	"phone": {"dien thoai", "so dien thoai", "sdt", "phone", "telephone"},
	"email": {"thu dien tu", "email", "e mail"},
}

// Row is one colleague as typed.
type Row struct {
	Place string            // in the workbook; "" on a form
	Cells map[string]string // by [Columns]
}

// Bounds of a workbook.
const (
	MaxFile     = 1 << 20 // bytes
	MaxRows     = 100
	maxUnpacked = 16 << 20
)

// Fault is something that the admin can mend. Key names its words, which take Detail if it is not empty.
type Fault struct{ Place, Column, Key, Detail string }

func (f Fault) Error() string { return "refused: " + f.Key }

// Read finds the colleagues in the sheets of an XLSX or CSV file, below headings in any order. Its error is a [Fault].
func Read(b []byte) (out []Row, err error) {
	read := sheet.ReadCSV
	if sheet.Workbook(b) {
		read = sheet.ReadXLSX
	}
	tooMany := Fault{Column: "file", Key: "colleague.too_many", Detail: strconv.Itoa(MaxRows)}
	if len(b) > MaxFile || unpacked(b) > maxUnpacked {
		return nil, tooMany
	}
	book, err := read("", b)
	if err != nil {
		return nil, Fault{Column: "file", Key: "colleague.unreadable"}
	}
	for _, s := range book.Sheets {
		if len(book.Sheets) == 1 {
			s.Name = ""
		}
		out = append(out, rowsOf(s)...)
	}
	switch {
	case len(out) == 0:
		return nil, Fault{Column: "file", Key: "colleague.no_rows"}
	case len(out) > MaxRows:
		return nil, tooMany
	}
	return out, nil
}

func unpacked(b []byte) (size uint64) {
	if z, err := zip.NewReader(bytes.NewReader(b), int64(len(b))); err == nil {
		for _, f := range z.File {
			size += min(f.UncompressedSize64, maxUnpacked+1)
		}
	}
	return size
}

func rowsOf(s catalogue.Sheet) (out []Row) {
	var columns map[string]int
	for i, cells := range s.Rows {
		if found := columnsOf(cells); found != nil {
			columns = found
			continue
		}
		row := Row{Place: text.Address(strconv.Itoa(i+1), s.Name), Cells: map[string]string{}}
		for name, j := range columns {
			if v := cellAt(s, i, j); v != "" {
				row.Cells[name] = v
			}
		}
		if phone := row.Cells["phone"]; len(phone) == 9 && phone[0] != '0' { // a spreadsheet took it for a number
			row.Cells["phone"] = "0" + phone
		}
		if len(row.Cells) > 0 {
			out = append(out, row)
		}
	}
	return out
}

// cellAt reads a cell. One that is merged with those above it says what they say.
func cellAt(s catalogue.Sheet, row, column int) string {
	for _, a := range s.Merged {
		if a.Left == column && a.Top <= row && row <= a.Bottom {
			row = a.Top
		}
	}
	if column >= len(s.Rows[row]) {
		return ""
	}
	return input.Text(s.Rows[row][column])
}

// columnsOf reads a row of headings, nil for any other row.
func columnsOf(cells []string) map[string]int {
	found := map[string]int{}
	for i, cell := range cells {
		cell, _, _ = strings.Cut(cell, "(")
		for name, words := range headings {
			if slices.Contains(words, fold.Fold(cell)) {
				found[name] = i
			}
		}
	}
	if _, named := found["name"]; !named || len(found) < 2 {
		return nil
	}
	return found
}

// Blank is a workbook to be filled in.
func Blank(l text.Lang) ([]byte, error) {
	var heads []string
	for _, c := range Columns() {
		heads = append(heads, l.T("colleague.column."+c))
	}
	heads[2] += " (" + l.Role(directory.DeskOfficer) + "; " + l.Role(directory.Specialist) + ")"
	return sheet.Table(l.T("nav.staff"), heads, []float64{30, 22, 44, 30, 16, 30}, nil)
}
