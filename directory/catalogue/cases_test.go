package catalogue_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"motcua/directory/catalogue"
)

// byCases has an application in both cases, a contract in one, and a plan that only some of the other need.
const byCases = `"executionCases": [
{"name": "a) Đối với trường hợp chuyển nhượng:", "profileComponents": [
  {"name": "Đơn", "originalQty": 1, "attachments": [{"fileName": "Mẫu số 18.docx"}]},
  {"name": "Hợp đồng", "originalQty": 1}]},
{"name": "b) Đối với trường hợp tặng cho:", "profileComponents": [
  {"name": "- Đơn", "originalQty": 1}, {"name": "Sơ đồ; bản vẽ đối với trường hợp tách thửa", "copyQty": 1}]}]`

func draftOf(t *testing.T, members string) catalogue.Entry {
	t.Helper()
	_, j := read(t, changedRecord(t, members))
	if len(j.Drafts.Entries) != 1 {
		t.Fatalf("%s is held back: %v", members, j.Findings)
	}
	return j.Drafts.Entries[0]
}

func TestGroupsOfDocumentsBecomeCases(t *testing.T) {
	e := draftOf(t, byCases)

	if got := termsOf(e); !strings.HasSuffix(got, " 1+0 1+0? 0+1? []") {
		t.Errorf("terms = %s", got)
	}
	want := []catalogue.Case{
		{Name: "Đối với trường hợp chuyển nhượng", Documents: []string{"hop_dong"}}, {Name: "Đối với trường hợp tặng cho"},
	}
	if !reflect.DeepEqual(e.Cases, want) {
		t.Errorf("cases = %+v", e.Cases)
	}
	if !slices.Equal(e.Files["don"], []string{"Mẫu số 18.docx"}) {
		t.Errorf("files = %v", e.Files)
	}
	if got := e.Wording["requirements/hop_dong"]; got != "Đối với trường hợp chuyển nhượng\nHợp đồng" {
		t.Errorf("wording = %q", got)
	}
}

func TestAMarkIsOnItsRowAndSaysWhy(t *testing.T) {
	fees := `{"type": "FEE", "value": 9000}, {"type": "SERVICE_FEE", "value": 45}`
	const documents = `"executionCases": [{"profileComponents": [{"name": "Đơn", "originalQty": 1},
		{"name": "Sơ đồ; bản vẽ đối với trường hợp tách thửa", "copyQty": 1}]}], `
	e := draftOf(t, documents+channel(5, "WORKING_DAY", "", fees))

	var rows []string
	for _, d := range e.Doubts {
		rows = append(rows, string(d.Mark)+" "+d.Row)
		if d.Why.VI == "" || d.Why.EN == "" || d.Why.VI == d.Why.EN {
			t.Errorf("reason = %+v", d.Why)
		}
	}
	if want := []string{"fee Lệ phí", "requirements " + e.Requirements[1].ID}; !slices.Equal(rows, want) {
		t.Errorf("doubtful rows = %q, want %q", rows, want)
	}
}

func TestLimitsAreReadByCase(t *testing.T) {
	const remote = "Đối với các xã miền núi, hải đảo thì thời gian thực hiện "
	for _, c := range []struct {
		number      int
		prose, want string
	}{
		{30, "Không quá 20 ngày làm việc. " + remote + "được tăng thêm 10 ngày.", "20 +10 []"},
		{13, remote + "không quá 23 ngày làm việc.", "13 +10 []"},
		{0, "Không quá 15 ngày làm việc (trong đó thẩm định 12 ngày làm việc).\n" +
			"Thời gian thực hiện tại xã: 03 ngày làm việc", "15 +0 []"},
		{5, "Không quá 05 ngày làm việc đối với trường hợp cấp đổi; không quá 8 ngày làm việc đối với trường hợp mất.",
			"8 +0 [] đối với trường hợp cấp đổi=5 đối với trường hợp mất=8"},
		{9, "9 ngày làm việc (hoặc 7 ngày làm việc đối với nhà ở)", "9 +0 [] đối với nhà ở=7 Trường hợp khác=9"},
		{15, "Không quá 15 ngày làm việc. Xã ở xa được kéo dài thêm 20 ngày.", "15 +0 [limit]"},
		{15, "Không quá 10 ngày làm việc", "10 +0 [limit]"},
		{0, "Không quá 7,5 ngày làm việc. " + remote + "được tăng thêm 10 ngày.", "60 +0 [limit]"},
	} {
		e := draftOf(t, channel(c.number, "WORKING_DAY", c.prose, `{"value": 0}`))

		got := fmt.Sprintf("%d +%d %v", e.Limit.Amount, e.Longer, e.Check)
		for _, x := range e.Cases {
			got += fmt.Sprintf(" %s=%d", x.Name, x.Limit.Amount)
		}
		if got != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.prose, got, c.want)
		}
	}
}

func TestAWorkbookKeepsCasesAndReasons(t *testing.T) {
	e := draftOf(t, byCases)
	book := catalogue.WriteBook(catalogue.Catalogue{Entries: []catalogue.Entry{e}}, tables())

	back, err := catalogue.ReadBook("x", book, catalogue.NewMap(tables()), nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := back.Entries[0].Details; !reflect.DeepEqual(got, e.Details) {
		t.Errorf("details = %+v\nwant %+v", got, e.Details)
	}
}

func TestTheWordingOfALimitHasNoCodes(t *testing.T) {
	units := map[string]string{"WORKING_DAY": "ngày làm việc", "DAY": "ngày", "HOUR": "giờ", "MONTH": "tháng"}
	for unit, words := range units {
		e := draftOf(t, fmt.Sprintf(`"executionMethods": [{"processingTime": 6, "processingTimeUnit": %q}]`, unit))
		if got := e.Wording["limit"]; got != "6 "+words {
			t.Errorf("wording of %s = %q", unit, got)
		}
	}
}

func TestAnotherProvincesProcedureIsNamedWithoutAMark(t *testing.T) {
	e := draftOf(t, `"departmentPromulgateCode": "H24", "departmentPromulgateName": "UBND Thành phố Hải Phòng"`)

	namesIt := func(f catalogue.Finding) bool {
		return strings.Contains(f.Words("en"), "by UBND Thành phố Hải Phòng")
	}
	if !slices.ContainsFunc(e.Found, namesIt) {
		t.Errorf("findings = %v", e.Found)
	}
	if slices.Contains(e.Check, catalogue.MarkOffice) {
		t.Errorf("doubts = %v", e.Doubts)
	}
}

func TestTheNameOfACaseEndsBeforeTheDayFromWhichItCounts(t *testing.T) {
	e := draftOf(t, `"executionMethods": [{"description": "10 ngày làm việc đối với công trình `+
		`(hoặc 7 ngày làm việc đối với nhà ở riêng lẻ) kể từ ngày nhận đủ hồ sơ hợp lệ."}]`)
	if len(e.Cases) != 2 || e.Cases[1].Name != "đối với nhà ở riêng lẻ" {
		t.Errorf("cases = %+v", e.Cases)
	}
}
