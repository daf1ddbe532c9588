package staff

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/lazy"
	"motcua/node/base/i18n"
	"motcua/node/base/officematch"
	"motcua/node/dossier/form"
)

// Columns name what is asked of a colleague, as controls of a form and in the keys of their words.
func Columns() []string { return []string{"name", "login", "role", "field", "phone", "email"} }

// headings match what people write above each column, folded. A column of fields that is overlooked would give every
// field, so any heading that speaks of them counts.
var headings = map[string]func() *regexp.Regexp{
	"name": lazy.Regexp(
		`^((ho (chu dem )?(va )?)?ten( can bo| cong chuc| vien chuc| nhan vien| cbcc| day du| khai sinh)*|(full ?)?name)$`),
	"login":  lazy.Regexp(`^((ten )?(tai khoan|(tai khoan )?dang nhap)|login|user ?name)$`),
	"role":   lazy.Regexp(`^(vai tro( (tren|trong) (he thong|phan mem)| duoc (giao|phan cong))?|roles?)$`),
	"field":  lazy.Regexp(`\b(linh ?vuc|fields?)\b`),
	"phone":  lazy.Regexp(`^((so )?(dien thoai|dt|di dong)( di dong| lien he)?|sdt|phone|telephone)$`),
	"email":  lazy.Regexp(`^(dia chi )?(thu dien tu|e ?mail)( cong vu)?$`),
	"office": lazy.Regexp(`^((ma |ten )?(co quan|don vi|co quan don vi)( cong tac)?|office)$`),
}

// HeadsFields tells whether a heading is that of the fields of work.
func HeadsFields(heading string) bool { return columnOf(heading) == "field" }

func workbookLayout() catalogue.Layout[string] {
	return catalogue.Layout[string]{
		Column: columnOf, Required: []string{"name", "role"}, Person: "name",
		Ditto: []string{"role", "field", "office"},
	}
}

func columnOf(heading string) string {
	bare := catalogue.BareHeading(heading)
	for _, c := range append(Columns(), "office") {
		if headings[c]().MatchString(bare) {
			return c
		}
	}
	return ""
}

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
func budget() spreadsheet.Budget {
	return spreadsheet.Budget{File: MaxFile, Unpacked: 32 << 20, Rows: 20_000, Cells: 200_000, Text: 2 << 20}
}

// Fault is something that the admin can mend. Key names its words, which take Detail if it is not empty.
type Fault struct{ Place, Column, Key, Detail string }

func (f Fault) Error() string { return "refused: " + f.Key }
func (f Fault) Unwrap() error { return Problems(f) }

// Problems words faults for a form. The fault of a workbook's row names that row, and belongs to no field.
func Problems(faults ...Fault) (out form.Problems) {
	for _, f := range faults {
		p := form.Problem{Field: f.Column, Message: i18n.BothFrom(f.in)}
		if f.Place != "" {
			p.Field = ""
		}
		out = append(out, p)
	}
	return out
}

func (f Fault) in(l i18n.Lang) string {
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
	// Hidden names the rows and sheets that were left out because nobody sees them, or as another office's.
	Hidden []Fault
	// LeftOut has every row with text that is not among Rows, and Unread the headings that were not understood.
	LeftOut catalogue.Omissions
	Unread  []string
}

// Read is [ReadList] for those who need only the rows. Its error is a [Fault].
func Read(b []byte) (out []Row, err error) {
	list, err := ReadList(b)
	if _, refused := errors.AsType[*spreadsheet.Refusal](err); refused {
		err = Fault{Column: "file", Key: "colleague.unreadable"}
	}
	return list.Rows, err
}

// ReadList finds the colleagues in the sheets of a file, below headings in any order. Its error is a [Fault] or a
// [*spreadsheet.Refusal]. If nobody is found, the list still names what is hidden.
func ReadList(b []byte) (List, error) { return readList(b, nil, nil) }

// ReadAsking is [Maker.ReadList] with what the admin has said of unknown headings, roles and offices.
func (m Maker) ReadAsking(b []byte, offices []directory.Office, said *catalogue.Meanings) (List, error) {
	province := officematch.Province{Own: m.Staff.Code, Day: m.Staff.Today(), Offices: offices}
	return readList(b, officematch.NewChart(province.WithFormer(m.Staff.Directory.Office)), said)
}

// ExplainRoles replaces each unknown word of a row's roles by the role that it was said to mean.
func (r Row) ExplainRoles(said *catalogue.Meanings) {
	words := split(r.Cells["role"], roleMarks)
	for i, word := range words {
		known := false
		for role := range roleWords {
			known = known || namesRole(word, role)
		}
		if known {
			continue
		}
		if role := said.Ask("role", word); role != "" {
			words[i] = role
			r.Cells["role"] = strings.Join(words, ";")
		}
	}
}

func columnNamed(_, answer string) string {
	if headings[answer] == nil {
		return ""
	}
	return answer
}

func readList(b []byte, offices *officematch.Chart, said *catalogue.Meanings) (out List, _ error) {
	if len(b) > MaxFile {
		return List{}, tooMany()
	}
	book, err := spreadsheet.Read("", b, budget())
	if err != nil {
		return List{}, err
	}
	for _, s := range book.Sheets {
		opt := officematch.Options{Meanings: said, Sheet: s.Name, Parts: true}
		if len(book.Sheets) == 1 && !s.Hidden.Sheet {
			s.Name = ""
		}
		if err := out.add(s, offices, opt); err != nil {
			return List{}, err
		}
	}
	for _, row := range out.Rows {
		row.ExplainRoles(said)
	}
	if len(out.Rows) == 0 {
		return out, Fault{Column: "file", Key: "colleague.no_rows"}
	}
	return out, nil
}

func tooMany() Fault {
	return Fault{Column: "file", Key: "colleague.too_many", Detail: strconv.Itoa(MaxRows)}
}

func (l *List) add(s catalogue.Sheet, offices *officematch.Chart, opt officematch.Options) error {
	s.Decode()
	tables, left := catalogue.FindAsking(opt.Meanings, s, columnNamed, workbookLayout())
	var verdicts map[int]officematch.Verdict
	if offices != nil {
		verdicts = officematch.Sort(offices, tables, &left, opt)
	}
	l.LeftOut = append(l.LeftOut, left...)
	var hidden []int
	for _, t := range tables {
		hidden = append(hidden, t.HiddenRecords...)
		if err := l.leaveOut(t, verdicts); err != nil {
			return err
		}
		if err := l.addTable(t); err != nil {
			return err
		}
	}
	if s.Hidden.Sheet && len(hidden) > 0 {
		l.Hidden = append(l.Hidden, Fault{Key: "colleague.hidden_sheet", Detail: s.Name})
	} else if len(hidden) > 0 {
		rows := i18n.Address(catalogue.RowList(hidden), s.Name)
		l.Hidden = append(l.Hidden, Fault{Key: "colleague.hidden_rows", Detail: rows})
	}
	return nil
}

func (l *List) addTable(t *catalogue.Table[string]) error {
	ofOffice := func(j int) bool { return t.Columns[j] == "office" } // it gives nothing to an account
	twice := slices.DeleteFunc(t.Twice(), ofOffice)
	hidden := slices.DeleteFunc(t.HiddenColumns(), ofOffice)
	switch {
	case len(t.Records) == 0:
		return nil
	case len(twice) > 0:
		return Fault{Column: "file", Key: "colleague.two_columns", Detail: fmt.Sprintf("%.80s", t.Headings[twice[0]])}
	case len(hidden) > 0: // without its fields, a row would give them all
		column := i18n.Address(catalogue.ColumnName(hidden[0]), t.Name)
		return Fault{Column: "file", Key: "colleague.hidden_column", Detail: column}
	case len(l.Rows)+len(t.Records) > MaxRows:
		return tooMany()
	}
	l.Unread = append(l.Unread, t.Unread()...)
	for _, i := range t.Records {
		l.Rows = append(l.Rows, rowAt(t, i))
	}
	return nil
}

func rowAt(t *catalogue.Table[string], i int) Row {
	row := Row{Place: i18n.Address(strconv.Itoa(i+1), t.Name), Cells: map[string]string{}}
	for _, c := range Columns() {
		v := t.Value(i, c)
		if at := t.At(c); c == "field" && at != nil { // an empty cell gives every field, and "#N/A" must not
			v = t.Typed(i, at[0])
		}
		if v != "" {
			row.Cells[c] = v
		}
	}
	if phone := row.Cells["phone"]; len(phone) == 9 && phone[0] != '0' { // a spreadsheet took it for a number
		row.Cells["phone"] = "0" + phone
	}
	return row
}

// Blank is a workbook to be filled in.
func Blank(l i18n.Lang) ([]byte, error) {
	var heads []string
	for _, c := range Columns() {
		heads = append(heads, l.T("colleague.column."+c))
	}
	heads[2] += " (" + l.Role(directory.DeskOfficer) + "; " + l.Role(directory.Specialist) + ")"
	return spreadsheet.Table(l.T("nav.staff"), heads, []float64{30, 22, 44, 30, 16, 30}, nil)
}
