package formbuilder_test

import (
	"encoding/json"
	"errors"
	"maps"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/formbuilder"
	"motcua/node/catalogue/formprint"
	"motcua/node/dossier/form"
	"motcua/node/testkit/formtest"
)

const start = `{"type":"object","title":"Đơn","additionalProperties":false,"properties":{
	"sworn":{"type":"boolean","const":true,"title":"Tôi cam đoan","x-order":1}}}`

// editor works as a person does: it opens a page, changes some of its fields, and posts all of them.
type editor struct {
	t      testing.TB
	schema []byte
}

func (e *editor) open() *formbuilder.Form {
	e.t.Helper()
	f, err := formbuilder.Open(e.schema, i18n.EN)
	if err != nil {
		e.t.Fatal(err)
	}
	return f
}

// post takes names and values in turn.
func post(settings []formbuilder.Setting, typed ...string) formbuilder.Edit {
	out := formbuilder.Edit{Seen: formbuilder.Values(settings), Typed: formbuilder.Values(settings)}
	for i := 0; i < len(typed); i += 2 {
		out.Typed.Set(typed[i], typed[i+1])
	}
	return out
}

// try changes a part; "" is the form, and "+ID" adds to a group.
func (e *editor) try(id string, typed ...string) (schema []byte, now string, err error) {
	f := e.open()
	if parent, adds := strings.CutPrefix(id, "+"); adds {
		return f.Add(parent, post(f.NewSettings(parent), typed...))
	}
	if id == "" {
		schema, err = f.ChangeForm(post(f.FormSettings(), typed...))
		return schema, "", err
	}
	return f.Change(id, post(f.Settings(id), typed...))
}

func (e *editor) do(id string, typed ...string) string {
	e.t.Helper()
	schema, now, err := e.try(id, typed...)
	if err != nil {
		e.t.Fatalf("%s %q: %v", id, typed, err)
	}
	if err := formprint.Lint(schema); err != nil {
		e.t.Fatalf("%s %q: %v", id, typed, err)
	}
	e.schema = schema
	return now
}

func (e *editor) refused(want, id string, typed ...string) {
	e.t.Helper()
	_, _, err := e.try(id, typed...)
	if _, inWords := errors.AsType[form.Problems](err); !inWords || !strings.Contains(err.Error(), want) {
		e.t.Errorf("%s %q: %v, want %q", id, typed, err, want)
	}
}

func (e *editor) field(id string) form.Field {
	q, _ := e.open().Compiled().Field(id)
	return q
}

func (e *editor) asked() (ids []string) {
	for _, q := range e.open().Compiled().Parts() {
		ids = append(ids, q.ID)
	}
	return ids
}

func sameJSON(a, b []byte) bool {
	var x, y any
	return json.Unmarshal(a, &x) == nil && json.Unmarshal(b, &y) == nil && reflect.DeepEqual(x, y)
}

// household has a part of each sort, and each way in which parts depend on each other.
func household(t testing.TB) *editor {
	built.once.Do(func() { built.schema = buildHousehold(t) })
	return &editor{t, built.schema}
}

var built struct {
	once   sync.Once
	schema []byte
}

func buildHousehold(t testing.TB) []byte {
	e := &editor{t, []byte(start)}
	e.do("+", "question", "Chủ hộ", "question_en", "Head", "answer", "person", "must", "true")
	e.do("+", "question", "Hình thức", "question_en", "Way", "answer", "choice", "must", "true",
		"options", "Tiền mặt | Cash\nChuyển khoản | Transfer\nBưu điện | Post")
	e.do("+", "question", "Số tài khoản", "question_en", "Account", "answer", "line", "must", "true",
		"when", "hinh_thuc=chuyen_khoan")
	e.do("+", "question", "Nơi kinh doanh", "question_en", "Seat", "answer", "place")
	e.do("noi_kinh_doanh", "same_as", "chu_ho.residence")
	e.do("+", "question", "Thành viên", "question_en", "Members", "answer", "table", "options", "Họ tên | Name\nNgày vào")
	e.do("thanh_vien.ngay_vao", "answer", "date")
	e.do("+", "question", "Ngày bắt đầu", "question_en", "First day", "answer", "date")
	e.do("ngay_bat_dau", "not_before", "chu_ho.born", "not_after_today", "true", "words", "true")
	e.do("", "name", "Giấy đề nghị", "first_day", "1/7/2025", "source", "Mẫu số 1",
		"signer.1", "Chủ hộ", "signer_name.1", "chu_ho.name", "signer.2", "Thành viên", "signer_name.2", "thanh_vien.ho_ten")
	return e.schema
}

func TestABuiltFormAsksWhatTheEditorSaid(t *testing.T) {
	e := household(t)
	want := "chu_ho hinh_thuc so_tai_khoan noi_kinh_doanh_same noi_kinh_doanh thanh_vien ngay_bat_dau sworn"
	if got := strings.Join(e.asked(), " "); got != want {
		t.Errorf("parts %s", got)
	}
	f := e.open().Compiled().On("2026-12-01")
	if a := f.About(); a.Name.VI != "Giấy đề nghị" || a.From != "2025-07-01" || a.Source != "Mẫu số 1" {
		t.Errorf("%+v", a)
	}
	v := formtest.Sample(f)
	v.Set("noi_kinh_doanh_same", "true")
	v.Set("ngay_bat_dau", "01/02/2026")
	answers, problems := f.Decode(v)
	said := f.Say(answers)
	if problems != nil || said["noi_kinh_doanh"].VI == "" || said["noi_kinh_doanh"] != said["chu_ho.residence"] ||
		len(f.Signers(answers)) != 3 || !e.field("ngay_bat_dau").InWords {
		t.Errorf("%v\n%s", problems, answers)
	}
	for id, change := range map[string]url.Values{
		"so_tai_khoan": {"hinh_thuc": {"chuyen_khoan"}, "so_tai_khoan": {""}},
		"ngay_bat_dau": {"ngay_bat_dau": {"01/01/1901"}},
	} {
		wrong := maps.Clone(v)
		maps.Copy(wrong, change)
		if _, problems := f.Decode(wrong); len(problems) != 1 || problems[0].Field != id {
			t.Errorf("%v: %v", change, problems)
		}
	}
	e.do("so_tai_khoan", "when_or", "hinh_thuc=buu_dien", "question", "Tài khoản hoặc địa chỉ")
	if q := e.field("so_tai_khoan"); len(q.Shown[0].Is) != 2 || !q.Required {
		t.Errorf("%+v", q)
	}
	e.do("so_tai_khoan", "when", "")
	if q := e.field("so_tai_khoan"); q.Shown != nil || !q.Required {
		t.Errorf("%+v", q)
	}
	e.do("chu_ho", "about", "subject")
	if q := e.field("chu_ho.name"); q.Known != "subject.name" {
		t.Errorf("known as %q", q.Known)
	}
}

func TestIdsComeFromLabelsAndStay(t *testing.T) {
	e := &editor{t, []byte(start)}
	for _, c := range [][2]string{
		{"Họ và tên", "ho_va_ten"}, {"Họ và tên", "ho_va_ten_2"}, {"3 năm", "q_3_nam"}, {"Today", "today_2"}, {"?", "q"},
		{"Diện tích đất đề nghị chuyển mục đích sử dụng", "dien_tich_dat_de_nghi_chuyen"},
	} {
		if id := e.do("+", "question", c[0], "answer", "line"); id != c[1] {
			t.Errorf("%q has the id %s", c[0], id)
		}
	}
	if id := e.do("+", "question", "Số bản sao", "answer", "copies"); id != "copies" {
		t.Errorf("fees do not count %s", id)
	}
	e.do("+", "question", "Loại", "answer", "choice", "options", "A\nB\nC")
	e.do("loai", "question", "Hạng", "option.a", "Nhất", "option.b", "", "option_at.c", "1", "options", "B")
	want := []form.Option{{Value: "c", Label: directory.Text{VI: "C"}}, {Value: "a", Label: directory.Text{VI: "Nhất"}},
		{Value: "b_2", Label: directory.Text{VI: "B"}}}
	if got := e.field("loai").Options; !slices.Equal(got, want) {
		t.Errorf("%v", got)
	}
}

func TestAChangeInABlockStaysInItsPlace(t *testing.T) {
	e := household(t)
	e.do("+", "question", "Vợ", "answer", "person")
	e.do("vo.residence.street", "question", "Thôn", "must", "true")
	e.do("+vo.residence", "question", "Tổ", "answer", "line")
	e.do("vo.paper.issuer", "remove", "true")
	for _, id := range []string{"chu_ho.residence", "noi_kinh_doanh"} {
		if q := e.field(id + ".street"); q.Label.VI == "Thôn" || q.Required || e.open().Has(id+".to") {
			t.Errorf("%s has changed too", id)
		}
	}
	f := e.open().Compiled()
	v := formtest.Sample(f)
	v.Set("vo.residence.to", "Tổ 7")
	answers, _ := f.Decode(v)
	said := f.Say(answers)
	if !strings.HasSuffix(said["vo.residence"].VI, ", Tổ 7") || strings.Contains(said["vo.paper"].VI, "nơi cấp") ||
		!e.open().Has("chu_ho.paper.issuer") || e.field("chu_ho").Block != "person" {
		t.Error(said["vo.residence"], said["vo.paper"])
	}
}

func TestWhatOthersDependOnIsRefusedByName(t *testing.T) {
	e := household(t)
	for want, edit := range map[string][]string{
		"“Account” still needs “Way”":            {"hinh_thuc", "remove", "true"},
		"“Account” needs “Way” to keep its kind": {"hinh_thuc", "answer", "line"},
		"“Account” must stand after “Way”":       {"hinh_thuc", "order", "3"},
		"still needs the option “Transfer”":      {"hinh_thuc", "option.chuyen_khoan", ""},
		"“Seat” still needs “Head – Residence”":  {"chu_ho.residence", "remove", "true"},
		"“First day” still needs":                {"chu_ho.born", "remove", "true"},
		"The signer “Chủ hộ”":                    {"chu_ho.name", "answer", "number"},
		"The signer “Thành viên”":                {"thanh_vien", "remove", "true"},
		"not in the same table":                  {"hinh_thuc", "within", "thanh_vien"},
		"worded as one line":                     {"+noi_kinh_doanh", "question", "A", "answer", "group", "options", "B"},
		"at least one question":                  {"+", "question", "A", "answer", "table"},
		"Give 1 to 400 options":                  {"+", "question", "A", "answer", "ticks"},
		"stands twice":                           {"hinh_thuc", "options", "Tiền mặt"},
		"from its list":                          {"so_tai_khoan", "when", "sworn"},
		"from 1 to 10,000":                       {"so_tai_khoan", "max_length", "0"},
		"from 5 to 50":                           {"thanh_vien", "min_rows", "5", "max_rows", "4"},
		"needs its Vietnamese":                   {"so_tai_khoan", "hint_en", "Digits"},
		"too long":                               {"so_tai_khoan", "hint", strings.Repeat("ệ", 400)},
		"First day of the form":                  {"", "first_day", "31/02/2026"},
	} {
		e.refused(want, edit[0], edit[1:]...)
	}
	(&editor{t, []byte(start)}).refused("only part", "sworn", "remove", "true")
}

func TestAMoveCarriesConditionsAndSigners(t *testing.T) {
	e := household(t)
	if id := e.do("hinh_thuc", "within", "chu_ho"); id != "chu_ho.hinh_thuc" || !e.field(id).Required ||
		e.field("so_tai_khoan").Shown[0].Field != id {
		t.Errorf("%s: %+v", id, e.field("so_tai_khoan"))
	}
	e.do("chu_ho", "sensitive", "true")
	if e.do("chu_ho.name", "within", "", "order", "1"); !e.field("name").Sensitive {
		t.Error("an answer has become one for statistics by its move")
	}
	f := e.open().Compiled()
	answers, _ := f.Decode(url.Values{"name": {"Hoa"}})
	if e.asked()[0] != "name" || f.Signers(answers)[0].Name != "Hoa" {
		t.Error(e.asked(), f.Signers(answers))
	}
}

func TestThePrintedLayoutFollowsOrSaysWhatItNeeds(t *testing.T) {
	e := household(t)
	e.do("", "signer.2", "")
	e.schema = []byte(strings.Replace(string(e.schema), "{", `{"x-print":{"implied":["sworn"],"lines":[
		"# Tên: {^chu_ho.name} | Giới tính: {chu_ho.sex}", "Dân tộc {chu_ho.ethnicity}, quốc tịch {chu_ho.nationality}",
		"[hinh_thuc=buu_dien] Bưu điện", {"only":"asked","lines":["# Bắt đầu","Năm {ngay_bat_dau.year}"]},
		{"rows":"thanh_vien","widths":[1,5,4],"table":[["TT","Tên","Ngày"],["{#}","{ho_ten}","{ngay_vao}"]]}]},`, 1))
	e.refused("Dân tộc {chu_ho.ethnicity}", "chu_ho.ethnicity", "remove", "true")
	e.refused("[hinh_thuc=buu_dien]", "hinh_thuc", "option.buu_dien", "")
	e.refused("{nobody}", "chu_ho.ethnicity", "print.2", "{nobody}")
	e.do("chu_ho.ethnicity", "remove", "true", "print.2", "Quốc tịch {chu_ho.nationality}\n~ Ghi rõ")
	e.do("chu_ho.sex", "remove", "true")
	e.do("chu_ho.name", "within", "")
	e.do("ngay_bat_dau", "remove", "true")
	e.do("thanh_vien.ngay_vao", "remove", "true")
	e.do("thanh_vien", "within", "chu_ho")
	e.do("sworn", "must", "")
	want := `{"lines":["# Tên: {^name}","Quốc tịch {chu_ho.nationality}","~ Ghi rõ","[hinh_thuc=buu_dien] Bưu điện",
		{"rows":"chu_ho.thanh_vien","widths":[1,5],"table":[["TT","Tên"],["{#}","{ho_ten}"]]}]}`
	if got := e.open().Compiled().Print(); !sameJSON(got, []byte(want)) {
		t.Errorf("%s", got)
	}
	if e.do("chu_ho.thanh_vien", "remove", "true"); strings.Contains(string(e.schema), "TT") {
		t.Errorf("%s", e.open().Compiled().Print())
	}
}

func ids(items []formbuilder.Item) (out []string) {
	for _, item := range items {
		out = append(append(out, item.ID), ids(item.Parts)...)
	}
	return out
}

func TestAMarkOfDoubtIsSetAndSettled(t *testing.T) {
	e := household(t)
	e.do("", "unsure", "Chưa thấy công báo")
	e.do("chu_ho.sex", "unsure", "Chỉ có ở một bản")
	if got := e.open().Doubts(); len(got) != 2 || got[1] != (formbuilder.Doubt{
		ID: "chu_ho.sex", Label: "Head – Sex", Note: "Chỉ có ở một bản",
	}) {
		t.Errorf("%v", got)
	}
	e.do("", "settled", "true")
	if e.do("chu_ho.sex", "settled", "true"); e.open().Doubts() != nil {
		t.Errorf("%v", e.open().Doubts())
	}
}

func TestABirthLosesABoundThatItDidNotState(t *testing.T) {
	e := &editor{t, []byte(start)}
	e.do("+", "question", "Ngày sinh", "answer", "date")
	e.do("ngay_sinh", "not_after_today", "", "year_alone", "")
	if _, notAfter := e.field("ngay_sinh").Bounds(); notAfter != nil || e.field("ngay_sinh").YearAlone {
		t.Errorf("%s", e.schema)
	}
}

func TestTwoPagesAtOnceLoseNothing(t *testing.T) {
	e := household(t)
	const id = "so_tai_khoan"
	shown := e.open().Settings(id)
	e.do(id, "hint", "Ghi đủ số", "question_en", "Bank account")
	e.do("+", "question", "Đầu tiên", "answer", "line", "order", "1")
	saved, _, err := e.open().Change(id, post(shown, "question", "Tài khoản"))
	e.schema = saved
	if q := e.field(id); err != nil || q.Hint.VI == "" || q.Label.VI != "Tài khoản" || q.Label.EN != "Bank account" ||
		e.asked()[3] != id {
		t.Errorf("%v: %+v in %v", err, q, e.asked())
	}
	late := post(shown, "hint", "Khác")
	if _, _, err = e.open().Change(id, late); err == nil || !strings.Contains(err.Error(), "to: Ghi đủ số") {
		t.Errorf("the same setting: %v", err)
	}
	again := formbuilder.Values(formbuilder.Retyped(e.open().Settings(id), late))
	if again.Get("hint") != "Khác" || again.Get("question") != "Tài khoản" {
		t.Errorf("the page comes back with %v", again)
	}
}

func TestTwoVersionsAreMerged(t *testing.T) {
	base := household(t)
	mine, theirs := *base, *base
	mine.do("+", "question", "Điện thoại", "answer", "phone", "must", "true")
	mine.do("chu_ho.sex", "question", "Giới")
	mine.do("ngay_bat_dau", "remove", "true")
	theirs.do("+", "question", "Nhận tiền", "answer", "payout", "must", "true", "order", "2")
	theirs.do("+", "question", "Vốn", "answer", "amount")
	theirs.do("chu_ho.residence.street", "question", "Thôn")
	wrap := func(e editor) []byte { return []byte(`{"form":` + string(e.schema) + `}`) }
	b, ok := formbuilder.Merge(wrap(*base), wrap(mine), wrap(theirs))
	var p struct{ Form json.RawMessage }
	if err := json.Unmarshal(b, &p); err != nil || !ok {
		t.Fatal(ok, err)
	}
	e := &editor{t, p.Form}
	all := e.asked()
	if !e.field("dien_thoai").Required || !e.field("nhan_tien").Required || e.open().Has("ngay_bat_dau") ||
		e.field("chu_ho.sex").Label.VI != "Giới" || e.field("chu_ho.residence.street").Label.VI != "Thôn" ||
		all[len(all)-1] != "sworn" {
		t.Errorf("%s", p.Form)
	}
	theirs.do("chu_ho.sex", "question", "Nam hay nữ")
	if _, ok := formbuilder.Merge(wrap(*base), wrap(mine), wrap(theirs)); ok {
		t.Error("two labels of one question are merged")
	}
}

func TestADiffSaysEachChangeInWords(t *testing.T) {
	for _, c := range [][]string{
		{"“Head – Residence – House, street, hamlet”: Must be answered: no → yes",
			"chu_ho.residence.street", "must", "true"},
		{"“Members”: adds “Tuổi” (Whole number)", "+thanh_vien", "question", "Tuổi", "answer", "number"},
		{"“Members – Ngày vào” is removed", "thanh_vien.ngay_vao", "remove", "true"},
		{"“Members” moves to place 1", "thanh_vien", "order", "1"},
		{"“Members” moves to place 8", "thanh_vien", "order", "8"},
		{"“Way”: Option: Bưu điện → Qua bưu điện", "hinh_thuc", "option.buu_dien", "Qua bưu điện"},
		{"“Way”: “Option” is set: Séc", "hinh_thuc", "options", "Séc"},
		{"“Account”: Only when: “Way” is “Transfer” → “Way” is “Post”",
			"so_tai_khoan", "when", "hinh_thuc=buu_dien"},
		{"Form: First day of the form: 01/07/2025 → 01/01/2027", "", "first_day", "01/01/2027"},
		{"“Members”: Most rows: 10 → 20", "thanh_vien", "max_rows", "20"},
	} {
		e, want, edit := household(t), c[0], c[1:]
		before := e.schema
		e.do(edit[0], edit[1:]...)
		if got := formbuilder.Diff(before, e.schema); len(got) != 1 || got[0].EN != want || got[0].VI == want {
			t.Errorf("%q: %q", edit, got)
		}
	}
	e := household(t)
	other := strings.Replace(string(e.schema), `"maxLength":200,"type":"string","x-label":{"en":"Account"`,
		`"maxLength":200,"pattern":"^[0-9]+$","type":"string","x-label":{"en":"Account"`, 1)
	if got := formbuilder.Diff(e.schema, []byte(other)); len(got) != 1 ||
		got[0].EN != "“Account”: Pattern: – → ^[0-9]+$" {
		t.Errorf("%q", got)
	}
}

func TestPlainChangesKeepAFormReadableForEarlierNodes(t *testing.T) {
	e := &editor{t, []byte(start)}
	e.do("+", "question", "Loại", "answer", "choice", "options", "A")
	e.do("+", "question", "Ngày", "answer", "date", "hint", "Ghi rõ")
	e.do("ngay", "not_after_today", "true")
	if e.do("", "name", "Đơn khác"); !formbuilder.Flat(e.schema) {
		t.Errorf("%s", e.schema)
	}
	for _, edit := range [][]string{
		{"", "first_day", "01/01/2027"}, {"ngay", "when", "loai=a"}, {"ngay", "answer", "time"}, {"loai", "answer", "ticks"},
	} {
		if schema, _, err := e.try(edit[0], edit[1:]...); err != nil || formbuilder.Flat(schema) {
			t.Errorf("%q: %v", edit, err)
		}
	}
}

// FuzzChange: whatever is typed into a setting, the form stays sound or the change is refused in words.
func FuzzChange(f *testing.F) {
	e := household(f)
	all := append(ids(e.open().Outline()), "", "+", "+thanh_vien")
	f.Add(uint8(3), uint8(2), "date")
	f.Add(uint8(20), uint8(9), "!hinh_thuc=%zz,")
	f.Fuzz(func(t *testing.T, part, setting uint8, value string) {
		e, id := &editor{t, e.schema}, all[int(part)%len(all)]
		settings, typed := e.open().FormSettings(), []string{}
		if strings.HasPrefix(id, "+") {
			settings, typed = e.open().NewSettings(id[1:]), []string{"question", "A", "answer", "line"}
		} else if id != "" {
			settings = e.open().Settings(id)
		}
		s := settings[int(setting)%len(settings)]
		if s.Choices != nil && len(value)%2 == 1 {
			value = s.Choices[len(value)/2%len(s.Choices)].Value
		}
		schema, _, err := e.try(id, append(typed, s.Name, value)...)
		if err == nil {
			err = form.Lint(schema)
		} else if words := err.Error(); !strings.Contains(words, "does not fit the form") &&
			(!strings.Contains(words, "⟦") && !strings.Contains(words, "%!") || strings.ContainsAny(value, "⟦%")) {
			err = nil
		}
		if err != nil {
			t.Errorf("%s, %s=%q: %v", id, s.Name, value, err)
		}
	})
}
