package spreadsheet_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory/catalogue/spreadsheet"
)

// TestAPrescribedForm has its headings in levels, as a workbook, and one for each column as a table; a name that looks
// like a formula stays one.
func TestAPrescribedForm(t *testing.T) {
	f := spreadsheet.Form{
		Name: "Biểu 1", Above: []string{"TÌNH HÌNH", "Quý IV"}, Below: []string{"Người lập biểu", "Thủ trưởng đơn vị"},
		Head: []spreadsheet.Heading{
			{Text: "Lĩnh vực", Width: 30}, {Text: "Tiếp nhận", Under: []spreadsheet.Heading{{Text: "Tổng số"},
				{Text: "Trong kỳ", Under: []spreadsheet.Heading{{Text: "Trực tuyến"}, {Text: "Trực tiếp"}}}}},
		},
		Rows: [][]any{{"=1+1", int64(1200), int64(700), int64(500)}},
	}
	b, err := f.XLSX()
	if err != nil {
		t.Fatal(err)
	}
	book, err := spreadsheet.ReadXLSX("x.xlsx", b)
	if err != nil || len(book.Sheets) != 1 {
		t.Fatalf("%+v %v", book, err)
	}
	rows := book.Sheets[0].Rows
	for i, want := range [][]string{{"TÌNH HÌNH"}, {"Quý IV"}, {"Lĩnh vực", "Tiếp nhận"}, {"", "Tổng số", "Trong kỳ"},
		{"", "", "Trực tuyến", "Trực tiếp"}, {"=1+1", "1200", "700", "500"}, {},
		{"Người lập biểu", "", "Thủ trưởng đơn vị"}} {
		if i >= len(rows) || !slices.Equal(rows[i], want) {
			t.Errorf("row %d of %q, want %q", i, rows, want)
		}
	}
	table, err := f.CSV()
	if want := "\ufeffLĩnh vực,\"Tiếp nhận, Tổng số\",\"Tiếp nhận, Trong kỳ, Trực tuyến\",\"Tiếp nhận, Trong kỳ, " +
		"Trực tiếp\"\r\n'=1+1,1200,700,500\r\n"; err != nil || string(table) != want {
		t.Errorf("as a table: %q, want %q: %v", table, want, err)
	}
	f.Name = strings.Repeat("x", 40)
	if _, err := f.XLSX(); err == nil {
		t.Error("a sheet whose name is too long")
	}
}
