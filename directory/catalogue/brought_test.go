package catalogue_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// decision is a list as the decisions of People's Committees have it: a title, sections for levels and fields, and
// "-nt-" for the cell above.
const decision = `ỦY BAN NHÂN DÂN TỈNH KHÁNH HÒA,,,,,
(Kèm theo Quyết định số 1234/QĐ-UBND),,,,,
TT,Mã số TTHC,Tên thủ tục hành chính,Thời hạn giải quyết,"Phí, lệ phí (nếu có)",Căn cứ pháp lý
A,THỦ TỤC HÀNH CHÍNH CẤP TỈNH,,,,
I,Lĩnh vực Hộ tịch,,,,
1,2.900635,Cấp bản sao,"Trong ngày làm việc, trường hợp nhận hồ sơ sau 15 giờ thì trả ngày hôm sau",8.000 đồng/bản,Luật Hộ tịch
2,2.900636,Cấp lại bản sao,- nt -,nt,-nt-
B,CẤP XÃ,,,,
1,2.900815,Chứng thực,Ngay trong ngày,2.000 đồng/trang; từ xa 1.000 đồng/trang,Nghị định 23/2015/NĐ-CP
`

func readCSV(t *testing.T, text string) catalogue.Catalogue {
	t.Helper()
	r := catalogue.NewCSV([]byte(text))
	rows, err := r.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	c, err := catalogue.ReadBook("x.csv", catalogue.Book{Sheets: []catalogue.Sheet{{Name: "x", Rows: rows}}},
		catalogue.NewMap(tables()), nil)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// TestAListOfADecisionIsRead the same whatever ends its lines and divides its cells.
func TestAListOfADecisionIsRead(t *testing.T) {
	semicolons := strings.NewReplacer(`"Phí, lệ phí (nếu có)"`, "Phí, lệ phí (nếu có)", `"Trong ngày làm việc, trường`,
		"Trong ngày làm việc, trường", `hôm sau"`, "hôm sau",
		"việc, ", "việc, ", ", lệ", ", lệ", ",", ";").Replace(decision)
	semicolons = strings.NewReplacer("Phí; lệ phí", "Phí, lệ phí", "việc; trường", "việc, trường", "trang; từ",
		"trang và từ").Replace(semicolons)
	for how, text := range map[string]string{
		"commas": decision, "an old Mac": strings.ReplaceAll(decision, "\n", "\r"),
		"Windows":                    strings.ReplaceAll(decision, "\n", "\r\n"),
		"a title without separators": "DANH MỤC\n" + decision, "semicolons": semicolons,
	} {
		c := readCSV(t, text)
		if len(c.Entries) != 3 {
			t.Errorf("%s: %d procedures", how, len(c.Entries))
			continue
		}
		first, again, commune := c.Entries[0], c.Entries[1], c.Entries[2]
		if first.Level != "province" || first.Field != "civil_status" ||
			first.Limit != (directory.Limit{Unit: directory.WorkingDay}) {
			t.Errorf("%s: %+v", how, first.Procedure)
		}
		if again.Limit != first.Limit || !reflect.DeepEqual(again.Fees, first.Fees) ||
			!slices.Equal(again.LegalBasis, first.LegalBasis) || len(again.Fees) != 1 || again.Fees[0].Amount != 8000 {
			t.Errorf("%s: like the one above: %+v", how, again.Procedure)
		}
		if commune.Level != "commune" || commune.Field != "" {
			t.Errorf("%s: of the next section: %+v", how, commune.Procedure)
		}
		if how != "semicolons" && (len(commune.Fees) != 2 || commune.Fees[0].Amount != 2000 ||
			commune.Fees[1].Amount != 1000 || !has(commune, catalogue.FeeSeveral)) {
			t.Errorf("%s: two fees in a cell: %+v %v", how, commune.Fees, commune.Found)
		}
	}
}

func has(e catalogue.Entry, f catalogue.Fault) bool {
	return slices.ContainsFunc(e.Found, func(x catalogue.Finding) bool { return x.Code == f })
}

// TestWhatASpreadsheetMadeADate is read as it was typed, and told with its column; a date is a date.
func TestWhatASpreadsheetMadeADate(t *testing.T) {
	s := catalogue.Sheet{
		Name: "x", Rows: [][]string{
			{"Mã thủ tục", "Tên thủ tục", "Quyết định công bố", "Có hiệu lực từ"}, {"1.009999", "Thử", "46357", "46569"},
		},
	}
	s.Dates = map[catalogue.Cell]catalogue.DateCell{
		{Row: 1, Column: 2}: {Date: "2026-12-01", Typed: "12/2026"},
		{Row: 1, Column: 3}: {Date: "2027-07-01", Typed: "01/07/2027"},
	}
	c, err := catalogue.ReadBook("x", catalogue.Book{Sheets: []catalogue.Sheet{s}}, catalogue.NewMap(tables()), nil)
	if err != nil || len(c.Entries) != 1 {
		t.Fatalf("%+v %v", c, err)
	}
	if e := c.Entries[0]; e.Decision != "12/2026" || e.Valid.From != "2027-07-01" || !has(e, catalogue.DateForText) ||
		!slices.Contains(e.Check, catalogue.MarkText) {
		t.Errorf("%+v %v", e.Procedure, e.Found)
	}
}

// TestOneCommaTooMany is one fault, with its line.
func TestOneCommaTooMany(t *testing.T) {
	own := "{\n \"format\": \"motcua catalogue 1\",\n \"procedures\": [\n  {\"code\": \"1.000001\"},\n ]\n}\n"
	for what, c := range map[string]struct{ text, want string }{
		"the own form": {own, "line 4, column 23: there is a comma too many"},
		"a list":       {"[\n{\"code\": \"1.000001\"},\n]", "line 2, column 21: there is a comma too many"},
		"half a file":  {own[:60], "line 4, column 9: unexpected EOF"},
	} {
		if _, err := catalogue.Read("x.json", []byte(c.text), catalogue.NewMap(tables()), nil); err == nil ||
			!strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", what, err, c.want)
		}
	}
	broken := "{\"code\": \"1.000001\", \"name\": \"x\"}\n{\"code\": \"1.000002\", \n" +
		"{\"code\": \"1.000003\", \"name\": \"x\"}\n"
	if c, err := catalogue.Read("x.jsonl", []byte(broken), catalogue.NewMap(tables()), nil); err != nil ||
		len(c.Entries) != 3 || !has(c.Entries[1], catalogue.Unreadable) {
		t.Errorf("records one a line: %v, %v", c.Entries, err)
	}
}

// TestNumbersAsOtherProgramsWriteThem count; what is none is still told.
func TestNumbersAsOtherProgramsWriteThem(t *testing.T) {
	read := func(amount, fee string) catalogue.Entry {
		text := `[{"code": "1.000001", "name": {"vi": "x"}, "limit": {"amount": ` + amount +
			`, "unit": "day"}, "fees": [{"name": {"vi": "Phí"}, "amount": ` + fee + `}]}]`
		c, err := catalogue.Read("x.json", []byte(text), catalogue.NewMap(tables()), nil)
		if err != nil || len(c.Entries) != 1 {
			t.Fatal(c, err)
		}
		return c.Entries[0]
	}
	for _, x := range []string{"12", "12.0", `"12"`, `"12.0"`, `" 12 "`, `"012"`} {
		if e := read(x, x); e.Limit.Amount != 12 || len(e.Fees) != 1 || e.Fees[0].Amount != 12 {
			t.Errorf("%s: %+v %v", x, e.Procedure, e.Found)
		}
	}
	for _, x := range []string{"12.5", `"12 ngày"`, "-1", `"1.200"`, `"15.000"`, "15.000"} {
		if e := read(x, "1"); !has(e, catalogue.Unreadable) {
			t.Errorf("%s is read: %+v", x, e.Limit)
		}
	}
}

// TestAMapOfAnOldFont leads the same words.
func TestAMapOfAnOldFont(t *testing.T) {
	m := catalogue.NewMap(tables())
	if err := m.Extend([]byte("cấp,CÊp ph\u00adêng,commune\n")); err != nil {
		t.Fatal(err)
	}
	if l, ok := m.Level("cấp phường"); !ok || l != "commune" {
		t.Errorf("%q", l)
	}
}
