package workbook_test

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/directorytest/sheettest"
	"motcua/directory/reform"
	"motcua/directory/reform/workbook"
)

func tables() catalogue.Tables {
	return catalogue.Tables{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.OfficesBeforeReform(), Fields: khanhhoa.Fields(), On: "2025-06-01",
	}
}

const (
	head  = "day,decision,act,office,to,name,level,parent,field,area,login,roles\n"
	merge = "2025-07-01,NQ 1,merge,H32.22327;H32.22330,H32.22333,UBND phường Bắc Nha Trang\n"
	all   = head + merge + `,,split,H32.22471,H32.22453;H32.900
,,open,H32.900,,UBND xã Mới,commune,H32
,,split,H32.22465,H32.22465;H32.22453
,,share,H32.22471,xã Mới,,,,,"thôn 1, thôn 2"
,,post,,H32.900,,,,,,Hoa.An,"Một cửa, ký duyệt"
,,leave,,,,,,,,ba.an
2026-01-01,NQ 2,close level,,commune,,district
,,share,,H32.05,,district,,land
`
)

func read(t *testing.T, file string) []reform.Plan {
	t.Helper()
	plans, err := workbook.Read("a.csv", []byte(file), tables())
	if err != nil {
		t.Fatal(err)
	}
	return plans
}

func TestAPlanComesBackFromItsWorkbook(t *testing.T) {
	plans := read(t, all)
	city := plans[1].Change("H32.568")
	if !city.Closes || !slices.Contains(city.To, "H32.22333") || slices.Contains(city.To, "H32.22327") ||
		plans[1].Change("H32.22333").Parent != "H32" || plans[0].Change("H32.22465").Closes ||
		len(plans[0].Shares) != 2 {
		t.Errorf("%+v\n%+v", plans[0], city)
	}
	b, err := workbook.Write(plans, tables(), []string{"a guide"})
	if again := read(t, string(b)); err != nil || !reflect.DeepEqual(plans, again) {
		t.Errorf("%+v\nwant %+v: %v", again[0], plans[0], err)
	}
}

func TestUncleanTablesMeanTheSame(t *testing.T) {
	want := read(t, head+merge)
	typed := "\uFEFFPHỤ LỤC;;;;;;\r\n\r\nSTT;NOI NHAN;Đơn vị cũ;Việc ;Ngày;Nghị quyết;Tên mới\r\n" +
		"1;h32.22333;Phường Vĩnh Hoà, UBND phuong Vinh Hai, 22333;Sáp\u00a0nhập;1/7/2025;NQ  1;" +
		"UBND phường Bắc Nha Trang\r\n"
	if got := read(t, norm.NFD.String(typed)); !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, want %+v", got, want)
	}
	s := catalogue.Sheet{
		Rows: [][]string{
			strings.Split(head, ","),
			{"45839", "NQ 1", "merge", "H32.22327", "H32.22333", "UBND phường Bắc Nha Trang"},
			{"", "", "", "H32.22330"},
		},
		Dates:  map[catalogue.Cell]catalogue.DateCell{{Row: 1}: {Date: "2025-07-01"}},
		Merged: []catalogue.Area{{Top: 1, Bottom: 2, Left: 2, Right: 2}, {Top: 1, Bottom: 2, Left: 4, Right: 4}},
	}
	got, err := workbook.ReadBook("a", catalogue.Book{Sheets: []catalogue.Sheet{s}}, tables())
	if !reflect.DeepEqual(got, want) {
		t.Errorf("with merged cells %+v: %v", got, err)
	}
}

func TestEachMistakeIsNamedWithItsRow(t *testing.T) {
	for row, code := range map[string]string{
		"31/06/2025,,close,H32.22336":          "day",
		",,melt,H32.22336":                     "act",
		",,,H32.22336,H32.22333":               "act",
		",,merge,H32.22336":                    "missing",
		",,merge,xã Không Có,H32.22333":        "office",
		",,close,H32.22336 phường Vĩnh Thọ":    "several",
		",,close,H32.22336 H32.22339":          "several",
		",,close,xã Phước Hòa; xã Ninh Thọ x":  "office",
		",,merge,H32.22336,H32.22327":          "closes",
		",,merge,H32.22327,H32.22336":          "merged_twice",
		",,rename,H32.22333,,UBND phường Khác": "twice",
		",,close,H32.22336,,Tên":               "unused",
		",,share,H32.22336,H32.22333,,,,land":  "share",
		",,share,H32.22327,H32.22333,,,,moon":  "field",
		",,post,,H32.22333,,,,,,an,editor":     "role",
		",,close level,,,,county":              "level",
	} {
		_, err := workbook.Read("a.csv", []byte(head+merge+row), tables())
		if f, _ := errors.AsType[workbook.Faults](err); len(f) != 1 || f[0].Code != code || f[0].Place.Row != 3 {
			t.Errorf("%s: %v, want %s", row, err, code)
		}
	}
}

func TestWhatWouldBeLostInSilenceIsNamed(t *testing.T) {
	const share = ",,share,H32.22327,H32.22333,,,,,"
	for row, code := range map[string]string{
		",,,phường Vĩnh Thọ": "no_act", ",,,H32.22339": "no_act", share + `"thôn 1, 2, 3"`: "area",
		share + `"thôn 1, phường Vĩnh Hòa"`: "area", share + "tổ 1; 2": "area", share + "tổ 1 đến tổ 5": "area",
		share + "tổ 1 và 2": "area",
	} {
		_, err := workbook.Read("a.csv", []byte(head+merge+row), tables())
		if f, _ := errors.AsType[workbook.Faults](err); len(f) != 1 || f[0].Code != code || f[0].Place.Row != 3 {
			t.Errorf("%s: %v, want %s", row, err, code)
		}
	}
	if got := read(t, head+merge+share+"Tổ 1 và tổ 2; Hòn Một")[0].Shares; len(got) != 3 || got[1].Area != "tổ 2" {
		t.Errorf("%+v", got)
	}
}

func TestAnOfficeKeepsEachDecision(t *testing.T) {
	p := read(t, head+"2025-07-01,112/QĐ,rename,H32.22333,,Ban A\n,12/QĐ,move,H32.22333,,,,H32")[0]
	if got := p.Change("H32.22333").Decision; got != "112/QĐ; 12/QĐ" {
		t.Errorf("decided by %q", got)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(all)
	f.Add(head + "2025-07-01,x,open,?,,a,b,c\n,,close level,,commune,,?\n,,close level,,district,,district")
	t := tables()
	t.Offices = slices.DeleteFunc(t.Offices, func(o directory.Office) bool { return o.Parent > "H32.570" })
	f.Fuzz(func(ft *testing.T, file string) {
		if plans, err := workbook.Read("a.csv", []byte(file), t); (err == nil) == (len(plans) == 0) {
			ft.Errorf("%d plans: %v", len(plans), err)
		}
	})
}

func TestAPlanWithAHiddenOrRepeatedRowIsRefused(t *testing.T) {
	const heads, row = "day;decision;act;office;to", "01/07/2025;NQ 1;merge;H32.22327;H32.22333"
	other := strings.Replace(row, "22327", "22330", 1)
	plan := func(rows ...string) catalogue.Sheet { return sheettest.Sheet("a", append([]string{heads}, rows...)...) }
	for format, write := range sheettest.Formats() {
		for want, file := range map[string][]byte{
			"":                write(plan(row, "~;;;;"), sheettest.Sheet("~lists", "a;b", "c;d")),
			"hidden_rows 3–4": write(plan(row, "~"+other, "~"+other)),
			"hidden_column E": write(plan(strings.Replace(row, ";H32.22333", ";~H32.22333", 1))),
			"hidden_sheet #2": write(plan(row), sheettest.Sheet("~#2", heads, other)),
			"repeated 2":      write(plan(row, other, row)),
		} {
			_, err := workbook.Read("a.xls", file, tables())
			faults, _ := errors.AsType[workbook.Faults](err)
			if want == "" && err != nil || want != "" && (len(faults) != 1 || faults[0].Code+" "+faults[0].Value != want) {
				t.Errorf("%s: %v, want %q", format, err, want)
			}
		}
	}
}

func TestHeadingsMayTakeTwoRows(t *testing.T) {
	plans := read(t, "PHƯƠNG ÁN\nNgày,Văn bản,Việc,Sắp xếp,,Tên mới\n,,,Đơn vị cũ,Đơn vị mới\n"+merge)
	if c := plans[0].Change("H32.22327"); !c.Closes || !slices.Contains(c.To, "H32.22333") {
		t.Errorf("%+v", c)
	}
}
