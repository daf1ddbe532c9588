package catalogue_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/directorytest/sheettest"
)

func TestARecordWithAHiddenOrDamagedCellIsHeldBack(t *testing.T) {
	const (
		heads = "Mã thủ tục;Tên thủ tục;Lĩnh vực;Thời hạn giải quyết;Kết quả;Cơ quan thực hiện;Căn cứ pháp lý;" +
			"Thành phần hồ sơ;Địa điểm"
		rest = ";Hộ tịch;5 ngày làm việc;Giấy;UBND cấp xã;Luật;Đơn;~Quầy 1"
		a, b = "1.000001;Một" + rest, "1.000002;Hai" + rest
		fees = "Mã thủ tục;Mức thu;Đơn vị tiền"
		fee  = "1.000002;8000;VND"
	)
	both := sheettest.Sheet("Thủ tục", heads, a, b)
	instead := func(old, new string) []catalogue.Sheet {
		return []catalogue.Sheet{sheettest.Sheet("Thủ tục", heads, a, strings.Replace(b, old, new, 1))}
	}
	for _, c := range []struct {
		sheets []catalogue.Sheet
		fault  catalogue.Fault
		drafts string
	}{
		{instead("1.", "~1."), catalogue.HiddenRow, "1.000001"},
		{instead("Luật", "~Luật"), catalogue.HiddenColumn, ""},
		{instead("Hộ tịch", "Lu\xe2t sư"), catalogue.BadEncoding, "1.000001"},
		{[]catalogue.Sheet{sheettest.Sheet("~Cũ", heads, a, "1.000003;Ba"+rest), both},
			catalogue.HiddenSheet, "1.000001 1.000002"},
		{[]catalogue.Sheet{both, sheettest.Sheet("Phí, lệ phí", fees, "~"+fee)}, catalogue.HiddenRow, "1.000001"},
		{[]catalogue.Sheet{both, sheettest.Sheet("Phí, lệ phí", fees, fee, fee)},
			catalogue.RepeatedRow, "1.000001 1.000002"},
	} {
		m := catalogue.NewMap(tables())
		read, err := catalogue.ReadBook("x", catalogue.Book{Sheets: c.sheets}, m, nil)
		read.Fields = m.Fresh()
		j := catalogue.Judge(read, tables(), nil, nil)
		var drafts []string
		for _, e := range j.Drafts.Entries {
			if drafts = append(drafts, e.Code); len(e.Fees) > 1 {
				t.Errorf("%s: fees %v", c.fault, e.Fees)
			}
		}
		told := slices.ContainsFunc(j.Findings, func(f catalogue.Finding) bool { return f.Code == c.fault })
		if err != nil || !told || strings.Join(drafts, " ") != c.drafts {
			t.Errorf("%s: drafts %v, %v, %v", c.fault, drafts, catalogue.TallyOf(j.Findings), err)
		}
	}
}

func TestALostLetterOfJSONPassesNowhere(t *testing.T) {
	fails := func(file string) bool {
		m := catalogue.NewMap(tables())
		c, err := catalogue.Read("x", []byte(file), m, nil)
		c.Fields = append(c.Fields, m.Fresh()...)
		return err != nil || catalogue.Count(catalogue.Lint(c, tables(), nil, nil), catalogue.Error) > 0
	}
	p := khanhhoa.Procedures()[0]
	plain, _ := json.Marshal(p)
	p.Form = []byte(`{"title":"@"}`)
	one, _ := json.Marshal(p)
	own := `{"format":"` + catalogue.Format + `",`
	for what, file := range map[string]string{
		"a form":           string(one),
		"a form in a list": "[" + string(one) + "]",
		"the own form":     own + `"procedures":[` + string(one) + "]}",
		"a field":          own + `"fields":[{"id":"x","name":{"vi":"@"}}],"procedures":[` + string(plain) + "]}",
	} {
		for letter, bad := range map[string]bool{"ê": false, "\xea": true, `\ud800`: true, "\uFFFD": true} {
			if fails(strings.Replace(file, `"@"`, `"L`+letter+`"`, 1)) != bad {
				t.Errorf("%s with %q: want a fault: %v", what, letter, bad)
			}
		}
	}
	for _, letter := range []string{"\xea", `\ud800`, "\uFFFD"} {
		_, errAnnex := catalogue.ReadAnnex([]byte(`{"annex": "x",` + "\n" + `"body": "` + letter + `"}`))
		errCalendar := catalogue.DecodeEdited([]byte("{\n"+`"decision": "`+letter+`"}`), new(directory.Calendar))
		for _, err := range []error{errAnnex, errCalendar} {
			if !strings.Contains(fmt.Sprint(err), "line 2") {
				t.Errorf("%q: %v", letter, err)
			}
		}
	}
}

func TestRowsAreListedInRuns(t *testing.T) {
	var odd []int
	for i := range 203 {
		odd = append(odd, 2*i)
	}
	if few, many := catalogue.RowList([]int{2, 4, 5, 6}), catalogue.RowList(odd); few != "3, 5–7" ||
		!strings.HasSuffix(many, "399, … (+3)") {
		t.Errorf("%s; %s", few, many)
	}
}
