package spreadsheet

import (
	"fmt"
	"strings"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/directorytest/sheettest"
)

func TestATotalIsKnownByItsWholeLabel(t *testing.T) {
	for label, want := range map[string]bool{
		"Tổng cộng": true, "TONG SO: 12 nguoi": true, "Cộng phát sinh": true, "(+) Tổng tiền gửi vào": true,
		"Tổng ghi có/Total credit": true, "Lũy kế từ đầu năm": true,
		"Tống Nam": false, "Tòng Thị Ba": false, "TONG VAN HAI": false, "Tổng công ty A": false, "Cộng hòa": false,
	} {
		if got := catalogue.IsTotal(label); got != want {
			t.Errorf("IsTotal(%q) = %v", label, got)
		}
	}
}

func TestTariffsAreNeverReadAsProcedures(t *testing.T) {
	s := catalogue.Sheet{Rows: append([][]string{{"BIỂU MỨC THU"}}, catalogue.TariffRows(tariff.Book{})...)}
	book := catalogue.Book{Sheets: []catalogue.Sheet{s}}
	_, err := catalogue.ReadBook("a", book, catalogue.NewMap(catalogue.Tables{}), nil)
	if err == nil || !strings.Contains(err.Error(), "tariffs") {
		t.Errorf("error = %v, want one about tariffs", err)
	}
}

// FuzzFind wants each row with text to be a record or left out, and only once.
func FuzzFind(f *testing.F) {
	f.Add("title\nn;;a;b\nLê;An;1;nt\n~Võ;Ba;nt\nTổng;2\nb;a\n1;2", []byte{1, 0, 0, 1, 2, 2, 1, 0})
	f.Add("n;;x;\nHọ;Tên;a;~b\n(1);(2)\nLê;An;13/1/2020 8:00\nNgười lập", []byte{})
	layout := catalogue.Layout[int]{
		Column:   func(heading string) int { return map[string]int{"n": 1, "a": 2, "b": 3}[heading] },
		Required: []int{1, 2}, Instead: map[int][]int{2: {3}}, Person: 1, Ditto: []int{2},
	}
	f.Fuzz(func(t *testing.T, text string, areas []byte) {
		s := sheettest.Sheet("A", strings.Split(text, "\n")...)
		for ; len(areas) >= 4; areas = areas[4:] {
			top, left := int(areas[0]%8), int(areas[1]%8)
			s.Merged = append(s.Merged,
				catalogue.Area{Top: top, Left: left, Bottom: top + int(areas[2]%4), Right: left + int(areas[3]%4)})
		}
		tables, left := catalogue.Find(s, layout)
		times := make([]int, len(s.Rows))
		for _, table := range tables {
			table.Unread()
			table.HiddenColumns()
			table.CountDates(2, 3)
			for _, row := range table.Records {
				table.Value(row, 1)
				table.Moment(row, 2)
				times[row]++
			}
		}
		for _, o := range left {
			for _, row := range o.Rows {
				times[row]++
			}
		}
		for i, cells := range s.Rows {
			if want := min(1, len(strings.TrimSpace(strings.Join(cells, " ")))); times[i] != want {
				t.Errorf("row %d is accounted for %d times, want %d", i+1, times[i], want)
			}
		}
	})
}

func TestAColumnWithoutHeadingIsJudgedAsAWhole(t *testing.T) {
	layout := catalogue.Layout[int]{
		Column:   func(heading string) int { return map[string]int{"n": 1, "a": 2}[heading] },
		Required: []int{1, 2}, Person: 1,
	}
	for rows, want := range map[string]string{
		"Lê Văn Một;Nam;1|Võ Thị Hai;Nữ;2":    "Lê Văn Một [B] []",
		"Võ Thị Hai;Vợ;1|Lê Văn Một;Chủ hộ;2": "Võ Thị Hai [B] []",
		"Võ Thị Hai;Mới;1|Lê Văn Một;;2":      "Võ Thị Hai [B] []",
		"Lê Hải;Nam;1|Võ Thị;Hai;2":           "Lê Hải Nam [] []",
		"Võ Thị Thu;Hà;1":                     "Võ Thị Thu Hà [] [1]",
	} {
		tables, _ := catalogue.Find(sheettest.Sheet("A", strings.Split("n;;a|"+rows, "|")...), layout)
		if got := fmt.Sprint(tables[0].Value(1, 1), " ", tables[0].Unread(), tables[0].Guessed); got != want {
			t.Errorf("%s: %s, want %s", rows, got, want)
		}
	}
}

func TestProceduresAreFoundBelowTitlesAndTwoRowsOfHeadings(t *testing.T) {
	const plain = "STT;Mã;Tên;Kết quả"
	for _, head := range [][]string{
		{"THỦ TỤC HÀNH CHÍNH", plain},
		{"Thủ tục;mới ban hành", plain},
		{"Mã;12;Lĩnh vực;Hộ tịch", "", plain},
		{"STT;Thủ tục hành chính;;Kết quả", ";Mã;Tên"},
		{"STT;Thủ tục hành chính;;Kết quả;;Phân loại", ";Mã;Tên;Giấy;Tệp;Lĩnh vực"},
	} {
		s := sheettest.Sheet("", append(head, "1;1.099001;Cấp phép;Giấy phép")...)
		book := catalogue.Book{Sheets: []catalogue.Sheet{s}}
		c, err := catalogue.ReadBook("a", book, catalogue.NewMap(catalogue.Tables{}), nil)
		if err != nil || len(c.Entries) != 1 {
			t.Fatalf("%q: %d records, %v", head, len(c.Entries), err)
		}
		if p := c.Entries[0].Procedure; p.Code != "1.099001" || p.Name.VI != "Cấp phép" || p.Result.VI != "Giấy phép" {
			t.Errorf("%q: %+v", head, p)
		}
	}
}
