package hostcmd

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/directory/settings"
)

// Row is one office in the table.
type Row struct {
	Code                  directory.OfficeCode
	Name                  string // for the reader alone
	Admin, Phone, Address string
	Server, Portal, Login string // no server: the office gets a machine of its own, or comes later
}

// Headings are those of the table's columns.
var Headings = []string{
	"Mã / Code", "Cơ quan / Office", "Quản trị viên / Admin", "Điện thoại / Telephone", "Địa chỉ / Address",
	"Máy chủ / Server", "Trang web / Portal", "Tên đăng nhập / Login",
}

// Cells are the row's texts, in the order of the headings.
func (r Row) Cells() []string {
	return []string{string(r.Code), r.Name, r.Admin, r.Phone, r.Address, r.Server, r.Portal, r.Login}
}

func rowOf(cells []string) Row {
	c := make([]string, len(Headings))
	copy(c, cells)
	address := func(s string) string { return strings.TrimRight(strings.ToLower(input.Plain(s)), "/.") }
	return Row{
		Code: directory.OfficeCode(input.Code(c[0])), Name: input.Line(c[1]), Admin: input.Line(c[2]),
		Phone: input.Line(c[3]), Address: input.Line(c[4]), Server: address(c[5]), Portal: address(c[6]),
		Login: directory.NormalLogin(c[7]),
	}
}

func workbookOf(rows []Row) ([]byte, error) {
	s := catalogue.Sheet{Name: "Cơ quan", Rows: [][]string{Headings}}
	for _, r := range rows {
		s.Rows = append(s.Rows, r.Cells())
	}
	return spreadsheet.Blank(s)
}

// readTable reads the first sheet that is shown.
func readTable(path string) (catalogue.Sheet, error) {
	book, err := provincecmd.ReadTables(path)
	if err != nil {
		return catalogue.Sheet{}, err
	}
	first := slices.IndexFunc(book.Sheets, func(s catalogue.Sheet) bool { return !s.Hidden.Sheet })
	if first < 0 {
		return catalogue.Sheet{}, fmt.Errorf("%s shows no sheet", path)
	}
	book.Sheets[first].Decode()
	return book.Sheets[first], nil
}

func columnOf(heading string) string {
	for _, h := range Headings {
		if normalize.Fold(h) == normalize.Fold(heading) {
			return h
		}
	}
	return ""
}

// maxFaults is how many wrong rows are named at once.
const maxFaults = 10

// RowsOf checks a whole table against the province, and names the rows that are wrong.
func RowsOf(s catalogue.Sheet, p Province, m *catalogue.Meanings) (rows []Row, _ error) {
	tables, left := catalogue.FindAsking(m, s, nil, catalogue.Layout[string]{Column: columnOf, Required: Headings})
	if len(tables) != 1 || !tables[0].Whole() || tables[0].Twice() != nil || left.Rows(catalogue.NoHeadings) != nil {
		return nil, fmt.Errorf("its rows must stand below the headings that host plan writes: %s",
			strings.Join(Headings, ", "))
	}
	t := tables[0]
	var faults []error
	for _, i := range slices.Concat(t.Records, t.HiddenRecords) {
		var cells []string
		width := 0
		for _, h := range Headings {
			cells = append(cells, t.Value(i, h))
			width = max(width, t.At(h)[0]+1)
		}
		r := rowOf(cells)
		if r == (Row{}) {
			continue
		}
		if doubt := s.FirstDoubt(i, width); doubt != nil {
			faults = append(faults, doubt)
		} else if err := cmp.Or(r.check(p), r.checkBeside(rows)); err != nil {
			faults = append(faults, fmt.Errorf("row %d (%s): %w", i+1, r.Code, err))
		} else {
			rows = append(rows, r)
		}
	}
	if more := len(faults) - maxFaults; more > 0 {
		faults = append(faults[:maxFaults], fmt.Errorf("and %d more rows", more))
	}
	return rows, errors.Join(faults...)
}

func (r Row) check(p Province) error {
	switch _, open := p.office(r.Code); {
	case !open:
		return errors.New("no open office has this code; see motcua office list")
	case r.Server != "" && r.Admin == "":
		return errors.New("fill in the full name of its admin, or empty its server to host it later")
	case len(r.Admin) > directory.MaxAccountName:
		return errors.New("the admin's name is too long")
	case r.Admin != "" && !directory.ValidLogin(r.Login):
		return fmt.Errorf("login %q: want 3 to 64 of a-z, 0-9 and . _ @ -", r.Login)
	case r.Server == "":
		return nil
	}
	if other := p.holderOf(r.Portal); other != "" && other != r.Code {
		return fmt.Errorf("%s is the portal of %s; choose another", r.Portal, other)
	}
	return cmp.Or(host.CheckServer(r.Server), host.CheckPortal(r.Portal))
}

func (r Row) checkBeside(earlier []Row) error {
	for _, e := range earlier {
		switch {
		case e.Code == r.Code:
			return errors.New("the office has a row already; keep one")
		case e.Admin != "" && r.Admin != "" && e.Login == r.Login:
			return fmt.Errorf("%s has the login %s too; choose another", e.Code, r.Login)
		case e.Server != "" && r.Server != "" && settings.Host(e.Portal) == settings.Host(r.Portal):
			return fmt.Errorf("%s has the portal %s too; choose another", e.Code, r.Portal)
		}
	}
	return nil
}
