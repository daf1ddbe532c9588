package colleague

import (
	"archive/zip"
	"bytes"
	"fmt"
	"regexp"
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

// headings match what people write above each column, folded. A column of fields that is overlooked would give every
// field, so any heading that speaks of them counts.
var headings = map[string]*regexp.Regexp{
	"name":  regexp.MustCompile(`^(ho (va )?(ten|dem|lot|chu)\b|ten (can bo|cong chuc)$|(ho|name|full ?name)$)`),
	"login": regexp.MustCompile(`dang nhap$|^((ten )?tai khoan|login|user ?name)$`),
	"role":  regexp.MustCompile(`^(vai tro|roles?)\b`),
	"field": regexp.MustCompile(`\b(linh ?vuc|fields?)\b`),
	"phone": regexp.MustCompile(`^((so )?(dien thoai|dt|di dong)( di dong| lien he)?|sdt|phone|telephone)$`),
	"email": regexp.MustCompile(`^(dia chi )?(thu dien tu|e ?mail)( cong vu)?$`),
}

// givenName is the column behind that of the name, where a list has the given name apart for sorting.
const givenName = "given"

var oneWord = regexp.MustCompile(`^[\pL'’-]+$`)

// columnNumbers matches the row below the headings of an official table: (1) (2) (3).
var columnNumbers = regexp.MustCompile(`^(\s*[(-]?(\d\d?|[A-C])\)?\s+)+$`)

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
		rows, err := rowsOf(s)
		if err != nil {
			return nil, err
		}
		out = append(out, rows...)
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

func rowsOf(s catalogue.Sheet) (out []Row, err error) {
	var columns map[string]int
	for i, cells := range s.Rows {
		switch found, twice := columnsOf(cells); {
		case twice != "":
			return nil, Fault{Column: "file", Key: "colleague.two_columns", Detail: twice}
		case found != nil:
			columns = found
			continue
		case columnNumbers.MatchString(strings.Join(cells, " ") + " "):
			continue
		}
		row := Row{Place: text.Address(strconv.Itoa(i+1), s.Name), Cells: map[string]string{}}
		for name, j := range columns {
			if v := cellAt(s, i, j); v != "" {
				row.Cells[name] = v
			}
		}
		if given := row.Cells[givenName]; oneWord.MatchString(given) {
			row.Cells["name"] += " " + given
		}
		delete(row.Cells, givenName)
		if phone := row.Cells["phone"]; len(phone) == 9 && phone[0] != '0' { // a spreadsheet took it for a number
			row.Cells["phone"] = "0" + phone
		}
		if len(row.Cells) > 0 {
			out = append(out, row)
		}
	}
	return out, nil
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

// columnsOf reads a row of headings, nil for any other row. Twice is a heading that means the same as an earlier one.
func columnsOf(cells []string) (found map[string]int, twice string) {
	found = map[string]int{}
	for i, cell := range cells {
		cell, _, _ = strings.Cut(cell, "(")
		folded := fold.Fold(cell)
		for name, heading := range headings {
			if !heading.MatchString(folded) {
				continue
			}
			if _, taken := found[name]; taken {
				twice = fmt.Sprintf("%.80s", cell)
			}
			found[name] = i
		}
	}
	at, named := found["name"]
	if _, roles := found["role"]; !named || !roles {
		return nil, ""
	}
	if at+1 < len(cells) {
		// Beside a whole name, a column "Tên" only repeats its last word.
		own, next := fold.Fold(cells[at]), fold.Fold(cells[at+1])
		if next == "" || next == "ten" && !strings.HasSuffix(own, "ten") {
			found[givenName] = at + 1
		}
	}
	return found, twice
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
