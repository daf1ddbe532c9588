package spreadsheet_test

import (
	"bytes"
	"testing"

	"github.com/xuri/excelize/v2"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
)

// TestDaysOfAWorkbook are the same whether it counts them from 1900 or from 1904, and tell what was typed; a number is
// none.
func TestDaysOfAWorkbook(t *testing.T) {
	for _, since1904 := range []bool{false, true} {
		f := excelize.NewFile()
		if err := f.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: &since1904}); err != nil {
			t.Fatal(err)
		}
		first, month := 46569, 46357 // 01/07/2027, 01/12/2026
		if since1904 {
			first, month = first-1462, month-1462
		}
		form := `dd/mm/yyyy;@`
		for i, c := range []struct {
			value int
			style excelize.Style
		}{
			{first, excelize.Style{NumFmt: 14}}, {month, excelize.Style{NumFmt: 17}},
			{month, excelize.Style{NumFmt: 16}}, {first, excelize.Style{CustomNumFmt: &form}},
			{46569, excelize.Style{}}, {5, excelize.Style{NumFmt: 14}},
		} {
			at, _ := excelize.CoordinatesToCellName(i+1, 1)
			style, err := f.NewStyle(&c.style)
			if err != nil {
				t.Fatal(err)
			}
			f.SetCellInt("Sheet1", at, int64(c.value))
			f.SetCellStyle("Sheet1", at, at, style)
		}
		var b bytes.Buffer
		if err := f.Write(&b); err != nil {
			t.Fatal(err)
		}
		book, err := spreadsheet.ReadXLSX("x.xlsx", b.Bytes())
		if err != nil {
			t.Fatal(err)
		}
		want := map[int]catalogue.DateCell{
			0: {Date: "2027-07-01", Typed: "01/07/2027"}, 1: {Date: "2026-12-01", Typed: "12/2026"},
			2: {Date: "2026-12-01", Typed: "1/12"}, 3: {Date: "2027-07-01", Typed: "01/07/2027"},
		}
		got := book.Sheets[0].Dates
		if len(got) != len(want) {
			t.Errorf("since 1904 %v: %v", since1904, got)
		}
		for j, d := range want {
			if got[catalogue.Cell{Column: j}] != d {
				t.Errorf("since 1904 %v, column %d: %v, want %v", since1904, j, got[catalogue.Cell{Column: j}], d)
			}
		}
	}
}
