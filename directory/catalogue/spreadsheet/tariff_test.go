package spreadsheet

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/directorytest/sheettest"
)

func sampleTariffs() tariff.Book {
	b, _ := tariff.Parse(tariff.Builtin())
	scope := tariff.Scope{Procedures: []string{"2.000815", "2.000720"}, Basis: "=Mẫu"}
	b.Rates = []tariff.Rate{{Scope: scope, Amount: 2000, Per: tariff.PerPage, FromPage: 3, Later: 1000, Most: 9000}}
	scope.Channels, scope.Valid = []tariff.Channel{tariff.Online, tariff.Postal}, directory.Period{To: "2027-01-02"}
	b.Rates = append(b.Rates, tariff.Rate{Scope: scope})
	return b
}

func TestTariffsComeBackFromTheirWorkbook(t *testing.T) {
	body, _ := json.Marshal(sampleTariffs())
	book, err := WriteTariffs(body)
	if err != nil || !HasTariffs(book) {
		t.Fatal(err)
	}
	file, _, err := ReadTariffs("x", book)
	if err != nil || !catalogue.IsAnnex(file) {
		t.Fatal(err)
	}
	a, _ := catalogue.ReadAnnex(file)
	if got, _ := tariff.Parse(a.Body); !reflect.DeepEqual(got, sampleTariffs()) || len(got.Reliefs) == 0 {
		t.Errorf("%+v", got)
	}
	if found := catalogue.LintTariffs(a.Body, catalogue.Tables{Procedures: khanhhoa.Procedures()}); found != nil {
		t.Error(found)
	}
}

func TestAWrongTariffIsNamed(t *testing.T) {
	tables := catalogue.Tables{Procedures: khanhhoa.Procedures()}
	for _, c := range []struct {
		row, column int
		cell, want  string
	}{
		{1, 0, "2.00072", "no procedure 2.00072"}, {1, 1, "Phí khác", "with the fee"}, {1, 2, "fax", "row 2"},
		{1, 3, "31/02/2027", "a date"}, {1, 5, "", "legal basis"}, {1, 6, "15", "no likely amount"},
		{1, 6, "", "either"}, {1, 7, "bản", "by the page"}, {2, 2, "", "same day"}, {3, 12, "150", "percentage"},
		{3, 12, "0.5", "whole number"}, {3, 12, "1", "100 or 1%"}, {0, 6, "x", "lacks the column"},
		{1, 7, "", "Tính theo"},
	} {
		rows := catalogue.TariffRows(sampleTariffs())
		rows[c.row][c.column] = c.cell
		b, places, err := catalogue.ReadTariffs(catalogue.Sheet{Rows: rows})
		body, _ := json.Marshal(b)
		for _, f := range catalogue.LintTariffs(body, tables) {
			if err == nil && (places[f.Path].Row != c.row+1 || strings.Contains(f.Words("vi"), c.want)) {
				t.Errorf("%+v: %v: %s", c, places[f.Path], f.Words("vi"))
			}
		}
		if got := fmt.Sprint(err, catalogue.LintTariffs(body, tables)); !strings.Contains(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func FuzzReadTariffs(f *testing.F) {
	f.Add("2.000815||trực tiếp|1/1/2027||x|2.000|trang|3|1000")
	f.Fuzz(func(t *testing.T, row string) {
		rows := append(catalogue.TariffRows(tariff.Book{}), strings.Split(row, "|"))
		if _, _, err := catalogue.ReadTariffs(catalogue.Sheet{Rows: rows}); err != nil &&
			!strings.HasPrefix(err.Error(), "row 2, column") {
			t.Error(err)
		}
	})
}

func TestTariffsAreTakenWholeAndOnce(t *testing.T) {
	var rows []string
	for _, cells := range catalogue.TariffRows(sampleTariffs())[:3] {
		rows = append(rows, strings.ReplaceAll(strings.ReplaceAll(strings.Join(cells, "|"), ";", ","), "|", ";"))
	}
	for format, write := range sheettest.Formats() {
		for want, last := range map[string]string{
			"<nil>": rows[2], "row 3 is hidden": "~" + rows[2], "row 3 repeats row 2": rows[1],
			"column F is hidden": strings.Replace(rows[2], "=Mẫu", "~=Mẫu", 1),
			"wrong encoding":     strings.Replace(rows[2], "Mẫu", "M\uFFFDu", 1),
		} {
			file := write(sheettest.Sheet(catalogue.TariffSheet, rows[0], rows[1], last))
			if _, _, err := ReadTariffs("a.xls", file); !HasTariffs(file) || !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("%s: %v, want %q", format, err, want)
			}
		}
	}
}

func TestWhatATariffCannotTakeIsNamed(t *testing.T) {
	head := strings.Join(catalogue.TariffRows(tariff.Book{})[0], "\t")
	const row = "\n1.004873\t\t\t15/01/2027\t\tMẫu\t1.500\thồ sơ"
	for _, c := range [][2]string{
		{"Đơn vị: xã Triệu Phong\n" + head + row, "<nil> []"},
		{"Đơn vị tính: 1.000 đồng\n" + head + row, "another unit"},
		{strings.Replace(head, "(đồng)", "(nghìn đồng)", 1) + row, `lacks the column "Mức thu (đồng)"`},
		{"Mã thủ tục,Tên khoản thu,Từ ngày,Căn cứ,Mức thu (đồng)\n1.004873,a,15/01/2027,b,9000", "lacks the column"},
		{"Mã thủ tục,Nội dung,Đơn vị tính,Mức thu\n1.004873,a,hồ sơ,9000", "lacks the column"},
		{head + "\tMức thu trực tuyến" + row, "Mức thu trực tuyến"},
	} {
		_, table, err := ReadTariffTable("a", []byte(c[0]))
		if got := fmt.Sprint(err, table.Unread); !HasTariffs([]byte(c[0])) || !strings.Contains(got, c[1]) {
			t.Errorf("%s: %s, want tariffs and %s", c[0], got, c[1])
		}
	}
	if HasTariffs([]byte("Mã thủ tục,Tên thủ tục,Tên khoản thu,Từ ngày,Mức thu\n")) {
		t.Error("procedures are taken for tariffs")
	}
}
