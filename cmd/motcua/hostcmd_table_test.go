package main

import (
	"slices"
	"strings"
	"testing"

	"motcua/cmd/internal/commands/hostcmd"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/server"
)

func provinceOf2025() hostcmd.Province {
	return hostcmd.Province{
		Today: "2026-01-05", Offices: khanhhoa.Offices2025(),
		Machines: map[directory.OfficeCode]server.NodeStatus{
			"H32.22672": {Addr: "a.example.vn:8601", Portal: "https://xa-dien-khanh.example.vn"},
			"H32.04":    {Addr: "a.example.vn:8602", Portal: "https://noi-vu.example.vn"},
		},
	}
}

func filled(rows []hostcmd.Row) catalogue.Sheet {
	s := catalogue.Sheet{Rows: [][]string{hostcmd.Headings}}
	for _, r := range rows {
		r.Admin = "Lê Thị Hoa"
		s.Rows = append(s.Rows, r.Cells())
	}
	return s
}

func TestAPlanSharesTheOfficesOut(t *testing.T) {
	p := provinceOf2025()
	rows := p.Plan("example.vn", []string{"a.example.vn", "b.example.vn", "c.example.vn"})
	load, portals := map[string]int{"a.example.vn": len(p.Machines)}, map[directory.OfficeCode]string{}
	for _, r := range rows {
		load[r.Server]++
		portals[r.Code] = r.Portal
	}
	for name, n := range load {
		if fair := len(p.Offices) / 3; n < fair || n > fair+1 {
			t.Errorf("%s has %d of %d offices", name, n, len(p.Offices))
		}
	}
	for code, want := range map[directory.OfficeCode]string{
		"H32.02": "https://so-tu-phap.example.vn", "H32.22366": "https://phuong-nha-trang.example.vn",
		"H32.22651": "https://xa-dien-khanh-22651.example.vn", "H32.04": "",
	} {
		if portals[code] != want {
			t.Errorf("%s has the portal %q, want %q", code, portals[code], want)
		}
	}
	if _, err := hostcmd.RowsOf(filled(rows), p, nil); err != nil {
		t.Errorf("its own plan is refused: %v", err)
	}
}

func TestAWrongRowIsNamed(t *testing.T) {
	p := provinceOf2025()
	for _, c := range []struct {
		column     int
		text, want string
	}{
		{0, "H32.99999", "no open office"},
		{0, " h32 ", "has a row already"},
		{2, "", "full name of its admin"},
		{5, "https://a.example.vn", "name in the DNS"},
		{5, "../x", "name in the DNS"},
		{6, "https://10.0.0.1", "want https:// and a name"},
		{6, "https://Noi-Vu.example.vn/", "is the portal of H32.04"},
		{7, "quản trị", "login"},
		{7, "quantri.h32", "H32 has the login"},
	} {
		s := filled(p.Plan("example.vn", []string{"a.example.vn"}))
		s.Rows[3][c.column] = c.text
		if _, err := hostcmd.RowsOf(s, p, nil); err == nil || !strings.HasPrefix(err.Error(), "row 4 ") ||
			!strings.Contains(err.Error(), c.want) {
			t.Errorf("%q in column %d: %v; want row 4 and %q", c.text, c.column, err, c.want)
		}
	}
}

func TestAPlanListsOnlyTheChosenOffices(t *testing.T) {
	rows := provinceOf2025().Plan("example.vn", []string{"a.example.vn"}, "H32.22366", "H32.04")
	if len(rows) != 1 || rows[0].Code != "H32.22366" {
		t.Errorf("rows = %v, want the one chosen office that has no machine", rows)
	}
}

func TestAPlanMayHaveATitleAndAnotherOrder(t *testing.T) {
	p := provinceOf2025()
	s := filled(p.Plan("example.vn", []string{"a.example.vn"}))
	want, _ := hostcmd.RowsOf(s, p, nil)
	other := catalogue.Sheet{Rows: [][]string{{"KẾ HOẠCH"}}}
	for _, cells := range s.Rows {
		other.Rows = append(other.Rows, slices.Concat(cells[3:], cells[:3]))
	}
	if got, err := hostcmd.RowsOf(other, p, nil); err != nil || !slices.Equal(got, want) {
		t.Errorf("%d rows and %v, want the same %d", len(got), err, len(want))
	}
}
