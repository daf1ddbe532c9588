package colleague

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/directory/fold"
	"motcua/directory/input"
	"motcua/node/form"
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
	MaxFile = 1 << 20 // bytes
	MaxRows = 100
)

// budget leaves room for other sheets beside the list.
func budget() sheet.Budget {
	return sheet.Budget{File: MaxFile, Unpacked: 32 << 20, Rows: 20_000, Cells: 200_000, Text: 2 << 20}
}

// Fault is something that the admin can mend. Key names its words, which take Detail if it is not empty.
type Fault struct{ Place, Column, Key, Detail string }

func (f Fault) Error() string { return "refused: " + f.Key }
func (f Fault) Unwrap() error { return Problems(f) }

// Problems words faults for a form. The fault of a workbook's row names that row, and belongs to no field.
func Problems(faults ...Fault) (out form.Problems) {
	for _, f := range faults {
		p := form.Problem{Field: f.Column, Message: directory.Text{VI: f.in(text.VI), EN: f.in(text.EN)}}
		if f.Place != "" {
			p.Field = ""
		}
		out = append(out, p)
	}
	return out
}

func (f Fault) in(l text.Lang) string {
	words := l.T(f.Key)
	if f.Detail != "" {
		words = l.T(f.Key, f.Detail)
	}
	if f.Place != "" {
		return l.T("colleague.row", f.Place, words)
	}
	return words
}

// List is what a file says.
type List struct {
	Rows []Row
	// Hidden names the rows and sheets that were left out because nobody sees them.
	Hidden []Fault
}

// Read is [ReadList] for those who need only the rows. Its error is a [Fault].
func Read(b []byte) (out []Row, err error) {
	list, err := ReadList(b)
	if _, refused := errors.AsType[*sheet.Refusal](err); refused {
		err = Fault{Column: "file", Key: "colleague.unreadable"}
	}
	return list.Rows, err
}

// ReadList finds the colleagues in the sheets of a file, below headings in any order. Its error is a [Fault] or a
// [*sheet.Refusal]. If nobody is found, the list still names what is hidden.
func ReadList(b []byte) (out List, _ error) {
	if len(b) > MaxFile {
		return List{}, tooMany()
	}
	book, err := sheet.Read("", b, budget())
	if err != nil {
		return List{}, err
	}
	for _, s := range book.Sheets {
		if len(book.Sheets) == 1 && !s.Hidden.Sheet {
			s.Name = ""
		}
		if err := out.add(s); err != nil {
			return List{}, err
		}
	}
	if len(out.Rows) == 0 {
		return out, Fault{Column: "file", Key: "colleague.no_rows"}
	}
	return out, nil
}

func tooMany() Fault {
	return Fault{Column: "file", Key: "colleague.too_many", Detail: strconv.Itoa(MaxRows)}
}

func (l *List) add(s catalogue.Sheet) error {
	s.Decode()
	var columns map[string]int
	var hidden []int
	tops := mergedDown(s)
	for i, cells := range s.Rows {
		switch found, twice := columnsOf(cells); {
		case twice != "" && !s.Hidden.Sheet:
			return Fault{Column: "file", Key: "colleague.two_columns", Detail: twice}
		case found != nil:
			columns = found
			continue
		case columnNumbers.MatchString(strings.Join(cells, " ") + " "):
			continue
		}
		switch row, unseen := rowAt(s, i, columns, tops); {
		case len(row.Cells) == 0:
		case s.Hidden.Row(i):
			hidden = append(hidden, i)
		case unseen != "": // without its fields, a row would give them all
			return Fault{Column: "file", Key: "colleague.hidden_column", Detail: text.Address(unseen, s.Name)}
		case len(l.Rows) == MaxRows:
			return tooMany()
		default:
			l.Rows = append(l.Rows, row)
		}
	}
	if s.Hidden.Sheet && len(hidden) > 0 {
		l.Hidden = append(l.Hidden, Fault{Key: "colleague.hidden_sheet", Detail: s.Name})
	} else if len(hidden) > 0 {
		rows := text.Address(catalogue.RowList(hidden), s.Name)
		l.Hidden = append(l.Hidden, Fault{Key: "colleague.hidden_rows", Detail: rows})
	}
	return nil
}

// rowAt reads a row, and names the hidden columns that it has text from.
func rowAt(s catalogue.Sheet, i int, columns map[string]int, tops map[catalogue.Cell]int) (row Row, unseen string) {
	row = Row{Place: text.Address(strconv.Itoa(i+1), s.Name), Cells: map[string]string{}}
	var hidden []string
	for name, j := range columns {
		at := catalogue.Cell{Row: i, Column: j}
		if top, merged := tops[at]; merged {
			at.Row = top
		}
		if v := input.Text(s.Text(at)); v != "" {
			row.Cells[name] = v
			if s.Hidden.Columns[j] && (name != givenName || oneWord.MatchString(v)) {
				hidden = append(hidden, catalogue.ColumnName(j))
			}
		}
	}
	if given := row.Cells[givenName]; oneWord.MatchString(given) || catalogue.Damaged(given) {
		row.Cells["name"] += " " + given
	}
	delete(row.Cells, givenName)
	if phone := row.Cells["phone"]; len(phone) == 9 && phone[0] != '0' { // a spreadsheet took it for a number
		row.Cells["phone"] = "0" + phone
	}
	slices.Sort(hidden)
	return row, strings.Join(hidden, ", ")
}

// mergedDown gives the top row of each cell that is merged with those above it. It says what they say.
func mergedDown(s catalogue.Sheet) map[catalogue.Cell]int {
	tops := map[catalogue.Cell]int{}
	for _, a := range s.Merged {
		for i := a.Top + 1; i <= a.Bottom; i++ {
			tops[catalogue.Cell{Row: i, Column: a.Left}] = a.Top
		}
	}
	return tops
}

// columnsOf reads a row of headings, nil for any other row. Twice is a heading that means the same as an earlier one.
func columnsOf(cells []string) (found map[string]int, twice string) {
	found = map[string]int{}
	for i, cell := range cells {
		cell, _, _ = strings.Cut(cell, "(")
		if cell == "" {
			continue
		}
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
