package migrate_test

import (
	"errors"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/directorytest/sheettest"
	"motcua/node/base/i18n"
	"motcua/node/integration/migrate"
)

var today = time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone)

func sample(t testing.TB) string {
	b, err := os.ReadFile("testdata/dossiers.csv")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func read(t *testing.T, file string) ([]*migrate.Dossier, *migrate.Book) {
	b := &migrate.Book{Kind: migrate.OfDossiers}
	if err := b.Read("a", []byte(file)); err != nil {
		t.Fatal(err)
	}
	return migrate.Dossiers(b, today), b
}

func TestUncleanCellsAreReadAlikeOrNamed(t *testing.T) {
	want, _ := read(t, sample(t))
	for _, c := range [][3]string{
		{"056190001234,0905000111", "56190001234,905000111"}, {"1.001776", "1001776"}, {"15000", "15.000 đ"},
		{"Mã hồ sơ", "MaHoSo"}, {"16/11/2026 08:30", "8h30 ngày 16/11/2026"}, {"Đang xử lý", "NULL"},
		{"16/11/2026 08:30", "2026-11-16T01:30:00Z"}, {"02/11/2026 14:00", "2/11/2026 2:00:00 CH"},
		{"16/11/2026", "11/16/2026", "date"}, {"16/11/2026", "26/11/2026", "future"}, {"15000", "15", "number"},
		{"261116-0007,1.001776,Người Thử Một", "261116-0007,1.001776,", "empty"}, {"119/", "118/", "twice"},
		{"118/2026/TN", "H32-260211-0001", "swapped"}, {"30/11/2026", "01/11/2026", "before_acceptance"},
		{"056190001234", "5.619E+10", "rounded"}, {"Đang xử lý", "Tạm dừng", "no_status"},
		{"Ngày hẹn trả", "", "no_column"}, {"Ghi chú", "SĐT", "two_columns"}, {"Thử Một", "Thử, Một", "stray_cell"},
		{"Chờ bổ sung", "Đã trả kết quả", "ended"}, {"30/11/2026", "30/11/2062", "long"},
		{"Chờ trả kết quả", "Đã xử lý xong (đã trả kết quả)", "no_status"}, {"16/11/2026", "16/11/2006", "long"},
		{"Thử Một", "Th\uFFFD Một", "damaged"},
	} {
		got, b := read(t, strings.Replace(sample(t), c[0], c[1], 1))
		first := append(b.Findings, migrate.Finding{})[0]
		if first.Code != c[2] || c[2] == "" && (len(got) != 4 || !reflect.DeepEqual(got, want)) {
			t.Errorf("%q: read otherwise, or found %+v; want %q", c[1], b.Findings, c[2])
		}
	}
}

func TestAnswersExplainAnExportAndNamesStay(t *testing.T) {
	const file = "code,Tên TTHC,name,accepted,due,Khâu\nA-001,Khai sinh,Jörg König,16/11/2026,30/11/2026,Treo\n" +
		"A-002,Khai sinh,An,16/11/2026,30/11/2026,Đã hủy"
	if _, b := read(t, file); b.Errors() != 1 {
		t.Errorf("without answers: %+v, want the doubtful column", b.Findings)
	}

	answers, err := migrate.OfDossiers.Choices().Parse([]string{"khau=status", "Treo=processing"})
	b := &migrate.Book{Kind: migrate.OfDossiers, Meanings: &catalogue.Meanings{Answers: answers}}
	if err := errors.Join(err, b.Read("a", []byte(file))); err != nil {
		t.Fatal(err)
	}
	all := migrate.Dossiers(b, today)
	if len(all) != 1 || b.Errors() > 0 {
		t.Fatalf("dossiers = %d, want 1: %+v", len(all), b.Findings)
	}
	if name := all[0].Applicant.Name; name != "Jörg König" {
		t.Errorf("name = %q", name)
	}
}

func TestOnlyAnOfficesOwnGroupIsMigrated(t *testing.T) {
	const rest = ",1.001776,An,16/11/2026,30/11/2026\n"
	const file = "code,procedure,name,accepted,due\nI. Xã Diên An\nA-001" + rest + "II. P. Vĩnh Hòa\nA-002" + rest +
		"code,paper\nA-002,Đơn"
	b := &migrate.Book{Kind: migrate.OfDossiers}
	b.ReadFor(migrate.Province{Own: "H32.22693", Day: directory.DateOf(today), Offices: khanhhoa.Offices()})
	if err := b.Read("a", []byte(file)); err != nil {
		t.Fatal(err)
	}

	all := migrate.Dossiers(b, today)
	if len(all) != 1 || all[0].Code != "A-001" {
		t.Errorf("dossiers = %+v, want A-001", all)
	}
	if b.Elsewhere != 1 || b.Errors() > 0 {
		t.Errorf("report = %+v, want one elsewhere and no error", b.Report)
	}
	if all, _ := read(t, file); len(all) != 2 || all[1].Office != "II. P. Vĩnh Hòa" {
		t.Errorf("without a province: %+v, want the groups as offices", all)
	}
}

func TestCellsOfASpreadsheetKeepTheirTime(t *testing.T) {
	accepted := today.Add(-25*time.Hour + 7*time.Minute)
	file, err := spreadsheet.Table("x", []string{"code", "procedure", "name", "accepted", "due"}, nil,
		[][]any{{"A-0001", 1.00157, "Thử", accepted, today}})
	got, b := read(t, string(file))
	if err != nil || len(got) != 1 || !got[0].Accepted.Equal(accepted) || got[0].Procedure != "1.001570" {
		t.Errorf("%+v %+v %v", got, b.Findings, err)
	}
}

// A spreadsheet with American settings takes 05/01/2027 for the 1st of May, and leaves 16/11/2026 a text.
func TestDatesThatASpreadsheetHasSwappedAreNamed(t *testing.T) {
	may := time.Date(2027, 5, 1, 0, 0, 0, 0, directory.Zone)
	for _, c := range []struct {
		accepted, due any
		want          string
	}{
		{"16/11/2026", may, "mixed_dates"}, {"16/11/2026", may.AddDate(0, 0, 12), ""}, {"02/11/2026", may, ""},
		{"16/11/2026", may.AddDate(0, 0, 4), ""}, {today.AddDate(0, 0, -20), may, ""},
	} {
		file, _ := spreadsheet.Table("x", []string{"code", "procedure", "name", "phone", "accepted", "due"}, nil,
			[][]any{{"A-0001", "1.001776", "Thử", "0905000111", c.accepted, c.due}})
		if _, b := read(t, string(file)); append(b.Findings, migrate.Finding{})[0].Code != c.want {
			t.Errorf("%v: %+v", c, b.Findings)
		}
	}
}

func TestEveryHeadingOfATemplateIsRead(t *testing.T) {
	for _, k := range []migrate.Kind{migrate.OfOffices, migrate.OfAccounts, migrate.OfDossiers, migrate.OfList} {
		for _, l := range []i18n.Lang{i18n.VI, i18n.EN} {
			file, err := migrate.Template(k, l)
			if b := (migrate.Book{Kind: k}); err != nil || b.Read("a", file) != nil || len(b.Findings) > 0 {
				t.Errorf("%s %s: %v %+v", k, l, err, b.Findings)
			}
		}
	}
}

func TestScansAreChecked(t *testing.T) {
	folder := fstest.MapFS{"to\u031b.pdf": {Data: []byte("%PDF-1.7\n")}, "b.pdf": {Data: []byte("<html>")}}
	for file, want := range map[string]string{"./tơ.pdf": "", "b.pdf": "bad_file", "../b.pdf": "no_file"} {
		var r migrate.Report
		r.CheckScans(&migrate.Dossier{Papers: []migrate.Paper{{File: file}}}, folder)
		if append(r.Findings, migrate.Finding{})[0].Code != want {
			t.Errorf("%s: %+v, want %q", file, r.Findings, want)
		}
	}
}

func FuzzBook(f *testing.F) {
	f.Add(sample(f))
	f.Add("Mã cơ quan;Tên cơ quan;Cấp\nH32.1;Sở;xã")
	f.Fuzz(func(t *testing.T, file string) {
		if b := (&migrate.Book{Kind: migrate.OfOffices}); b.Read("a", []byte(file)) == nil {
			migrate.Offices(b, catalogue.Tables{On: directory.DateOf(today)})
		}
		if b := (&migrate.Book{Kind: migrate.OfDossiers}); b.Read("a", []byte(file)) == nil {
			if len(migrate.Dossiers(b, today))+len(b.Findings) == 0 {
				t.Error("nothing was read, and nothing said")
			}
		}
	})
}

func TestNothingHiddenOrRepeatedIsMovedIn(t *testing.T) {
	const rest = ";1.001776;Thử;16/11/2026;30/11/2026;0905000111"
	dossiers := func(name string, rows ...string) catalogue.Sheet {
		return sheettest.Sheet(name, append([]string{"code;procedure;name;accepted;due;phone"}, rows...)...)
	}
	papers := func(name string, rows ...string) catalogue.Sheet {
		return sheettest.Sheet(name, append([]string{"code;paper"}, rows...)...)
	}
	first := dossiers("a", "A-001"+rest)
	for want, sheets := range map[string][]catalogue.Sheet{
		"A-001:1 hidden_rows": {
			dossiers("a", "A-001"+rest, "~A-002"+rest, "~A-003;wrong"), papers("b", "A-001;Đơn", "A-002;Đơn"),
		},
		"A-001:0 hidden_sheet":                {dossiers("~old", "A-002"+rest, "A-001"+rest), first},
		"A-001:0 !hidden_column":              {dossiers("a", "A-001"+strings.Replace(rest, ";09", ";~09", 1))},
		"A-001:1 hidden_rows !hidden_detail":  {first, papers("b", "A-001;Đơn", "~A-001;Ảnh")},
		"A-001:0 hidden_sheet !hidden_detail": {first, papers("~b", "A-001;Đơn")},
		"A-001:2 repeated":                    {first, papers("b", "A-001;Đơn", "A-001;Ảnh", "A-001;Đơn ")},
		"A-001:0 !twice":                      {dossiers("a", "A-001"+rest, "A-001"+rest)},
	} {
		for format, write := range sheettest.Formats() {
			all, b := read(t, string(write(sheets...)))
			var got []string
			for _, d := range all {
				got = append(got, fmt.Sprint(d.Code, ":", len(d.Papers)))
			}
			for _, f := range b.Findings {
				got = append(got, map[catalogue.Severity]string{catalogue.Error: "!"}[f.Severity]+f.Code)
			}
			if strings.Join(got, " ") != want {
				t.Errorf("%s: %v, want %s", format, got, want)
			}
		}
	}
}

func TestTheCheckStopsAtTooManyErrors(t *testing.T) {
	const maxErrors = 10_000
	all, b := read(t, "code,procedure,name,accepted,due\n"+strings.Repeat("x,x,x,x,x\n", maxErrors))
	if last := b.Findings[len(b.Findings)-1]; len(all) > 0 || b.Errors() != maxErrors+1 || last.Code != "many_errors" {
		t.Errorf("%d dossiers, %d errors, at last %+v", len(all), b.Errors(), last)
	}
}
