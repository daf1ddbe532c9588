package hostcmd

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/cmd/internal/host"
	"motcua/cmd/internal/provincecmd"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/directory/common"
	"motcua/directory/fold"
	"motcua/directory/input"
)

// row is one office in the table.
type row struct {
	code                  directory.OfficeCode
	name                  string // for the reader alone
	admin, phone, address string
	server, portal, login string // no server: the office gets a machine of its own, or comes later
}

var headings = []string{
	"Mã / Code", "Cơ quan / Office", "Quản trị viên / Admin", "Điện thoại / Telephone", "Địa chỉ / Address",
	"Máy chủ / Server", "Trang web / Portal", "Tên đăng nhập / Login",
}

func (r row) cells() []string {
	return []string{string(r.code), r.name, r.admin, r.phone, r.address, r.server, r.portal, r.login}
}

func rowOf(cells []string) row {
	c := make([]string, len(headings))
	copy(c, cells)
	address := func(s string) string { return strings.TrimRight(strings.ToLower(input.Plain(s)), "/.") }
	return row{
		code: directory.OfficeCode(input.Code(c[0])), name: input.Line(c[1]), admin: input.Line(c[2]),
		phone: input.Line(c[3]), address: input.Line(c[4]), server: address(c[5]), portal: address(c[6]),
		login: directory.NormalLogin(c[7]),
	}
}

func workbookOf(rows []row) ([]byte, error) {
	s := catalogue.Sheet{Name: "Cơ quan", Rows: [][]string{headings}}
	for _, r := range rows {
		s.Rows = append(s.Rows, r.cells())
	}
	return sheet.Blank(s)
}

// readTable reads the first sheet that is shown.
func readTable(path string) (catalogue.Sheet, error) {
	budget := sheet.Upload()
	b, err := provincecmd.FileStart(path, int64(budget.File)+1)
	if err != nil {
		return catalogue.Sheet{}, err
	}
	book, err := sheet.Read(path, b, budget)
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
	for _, h := range headings {
		if fold.Fold(h) == fold.Fold(heading) {
			return h
		}
	}
	return ""
}

// maxFaults is how many wrong rows are named at once.
const maxFaults = 10

// rowsOf checks a whole table against the province, and names the rows that are wrong.
func rowsOf(s catalogue.Sheet, p province, m *catalogue.Meanings) (rows []row, _ error) {
	tables, left := catalogue.FindAsking(m, s, nil, catalogue.Layout[string]{Column: columnOf, Required: headings})
	if len(tables) != 1 || !tables[0].Whole() || tables[0].Twice() != nil || left.Rows(catalogue.NoHeadings) != nil {
		return nil, fmt.Errorf("its rows must stand below the headings that host plan writes: %s",
			strings.Join(headings, ", "))
	}
	t := tables[0]
	var faults []error
	for _, i := range slices.Concat(t.Records, t.HiddenRecords) {
		var cells []string
		width := 0
		for _, h := range headings {
			cells = append(cells, t.Value(i, h))
			width = max(width, t.At(h)[0]+1)
		}
		r := rowOf(cells)
		if r == (row{}) {
			continue
		}
		if doubt := s.FirstDoubt(i, width); doubt != nil {
			faults = append(faults, doubt)
		} else if err := cmp.Or(r.check(p), r.checkBeside(rows)); err != nil {
			faults = append(faults, fmt.Errorf("row %d (%s): %w", i+1, r.code, err))
		} else {
			rows = append(rows, r)
		}
	}
	if more := len(faults) - maxFaults; more > 0 {
		faults = append(faults[:maxFaults], fmt.Errorf("and %d more rows", more))
	}
	return rows, errors.Join(faults...)
}

func (r row) check(p province) error {
	switch _, open := p.office(r.code); {
	case !open:
		return errors.New("no open office has this code; see motcua office list")
	case r.server != "" && r.admin == "":
		return errors.New("fill in the full name of its admin, or empty its server to host it later")
	case len(r.admin) > directory.MaxAccountName:
		return errors.New("the admin's name is too long")
	case r.admin != "" && !directory.ValidLogin(r.login):
		return fmt.Errorf("login %q: want 3 to 64 of a-z, 0-9 and . _ @ -", r.login)
	case r.server == "":
		return nil
	}
	if other := p.holderOf(r.portal); other != "" && other != r.code {
		return fmt.Errorf("%s is the portal of %s; choose another", r.portal, other)
	}
	return cmp.Or(host.CheckServer(r.server), host.CheckPortal(r.portal))
}

func (r row) checkBeside(earlier []row) error {
	for _, e := range earlier {
		switch {
		case e.code == r.code:
			return errors.New("the office has a row already; keep one")
		case e.admin != "" && r.admin != "" && e.login == r.login:
			return fmt.Errorf("%s has the login %s too; choose another", e.code, r.login)
		case e.server != "" && r.server != "" && common.Host(e.portal) == common.Host(r.portal):
			return fmt.Errorf("%s has the portal %s too; choose another", e.code, r.portal)
		}
	}
	return nil
}
