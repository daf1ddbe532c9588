package form

import (
	"bytes"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"motcua/directory"
)

const household = `{"type": "object", "title": "Hộ", "additionalProperties": false, "required": ["owner", "kind"],
 "x-from": "2026-07-01", "x-source": "Mẫu số 1",
 "x-signers": [{"x-label": {"vi": "Chủ hộ"}, "name": "owner.name"}, {"x-label": {"vi": "Người thay"}, "name": "agent.name"},
  {"x-label": {"vi": "Thành viên"}, "each": "members", "name": "name"}],
 "properties": {
 "owner": {"type": "object", "title": "Owner", "x-order": 1, "x-about": "subject", "additionalProperties": false,
  "required": ["name"], "properties": {"name": {"$ref": "#/$defs/name", "x-order": 1},
   "born": {"$ref": "#/$defs/born", "x-words": true, "x-order": 2}, "home": {"$ref": "#/$defs/place", "x-order": 3}}},
 "kind": {"type": "string", "title": "Kind", "enum": ["alone", "family"], "x-order": 2},
 "members": {"type": "array", "title": "Members", "maxItems": 3, "x-order": 3,
  "x-when": {"field": "kind", "is": ["family"], "required": true},
  "items": {"type": "object", "additionalProperties": false, "required": ["name"], "properties": {
   "name": {"$ref": "#/$defs/name", "x-order": 1}, "born": {"$ref": "#/$defs/born", "x-order": 2},
   "head": {"type": "boolean", "title": "Head", "x-one": true, "x-order": 3}}}},
 "wants": {"type": "array", "title": "Wants", "uniqueItems": true, "items": {"enum": ["copy", "loan"]}, "x-order": 4},
 "amount": {"type": "integer", "title": "Amount", "minimum": 1, "maximum": 999999999, "x-words": true, "x-order": 5,
  "x-when": {"field": "wants", "is": ["loan"], "required": true}},
 "at": {"type": "string", "title": "At", "x-widget": "time", "x-order": 6},
 "self": {"type": "boolean", "title": "Self", "x-order": 7},
 "agent": {"type": "object", "title": "Agent", "x-order": 8, "additionalProperties": false, "required": ["name"],
  "x-same": {"as": "owner", "when": {"field": "self"}}, "properties": {"name": {"$ref": "#/$defs/name", "x-order": 1},
   "phone": {"$ref": "#/$defs/phone", "x-order": 2}}}}}`

func withBlocks(t testing.TB, schema string) []byte {
	t.Helper()
	b, err := directory.WithBlocks([]byte(schema))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func householdForm(t testing.TB) *Form {
	t.Helper()
	f, err := Compile(withBlocks(t, household))
	if err != nil {
		t.Fatal(err)
	}
	return f.On("2026-12-26")
}

// posted reads "a=1&b=2", whose values need no escaping.
func posted(query string) url.Values {
	v := url.Values{}
	for pair := range strings.SplitSeq(query, "&") {
		id, value, _ := strings.Cut(pair, "=")
		v.Add(id, value)
	}
	return v
}

const (
	alone  = "owner.name=Hồng&kind=alone"
	family = "owner.name=Hồng&owner.born=15/4/2005&owner.home.street=25 Lê Lợi&owner.home.commune=p. nha trang" +
		"&kind=family&members.2.name=An&members.2.head=on&members.3.name=&members.10.name=Bình&members.10.born=1950" +
		"&members.7.name=Gone&members.7._drop=on&wants=loan&wants=copy&amount=1.505.000&at=7h5&self=on&agent.name=Hidden"
	familyAnswers = `{"agent":{"name":"Hồng"},"amount":1505000,"at":"07:05","kind":"family",` +
		`"members":[{"head":true,"name":"An"},{"born":"1950","name":"Bình"}],"owner":{"born":"2005-04-15",` +
		`"home":{"commune":{"code":"22366","name":"Phường Nha Trang, tỉnh Khánh Hòa"},"street":"25 Lê Lợi"},` +
		`"name":"Hồng"},"self":true,"wants":["copy","loan"]}`
)

func TestAnswersNestAsTheFormDoes(t *testing.T) {
	f := householdForm(t)
	answers, problems := f.Decode(posted(family))
	if string(answers) != familyAnswers || len(problems) > 0 {
		t.Fatalf("%s\n%v", answers, problems)
	}
	var shown []string
	for _, row := range f.Show(answers) {
		shown = append(shown, row.Section.VI+"|"+row.Label.VI+"|"+row.Value.VI)
	}
	want := `Owner|Họ, chữ đệm, tên|Hồng
|Ngày, tháng, năm sinh|15/04/2005 (Ngày mười lăm, tháng tư, năm hai nghìn không trăm linh năm)
|Địa chỉ|25 Lê Lợi, Phường Nha Trang, tỉnh Khánh Hòa
Nội dung khác|Kind|family
|Members|1. Họ, chữ đệm, tên: An; Head: Có
2. Họ, chữ đệm, tên: Bình; Ngày, tháng, năm sinh: 1950
|Wants|copy; loan
|Amount|1.505.000 (Một triệu năm trăm linh năm nghìn đồng)
|At|07:05
|Self|Có
Agent|Họ, chữ đệm, tên|Hồng
|Điện thoại|`
	if got := strings.Join(shown, "\n"); got != want {
		t.Errorf("shown:\n%s", got)
	}
	said := f.Say(answers)
	for id, want := range map[string]string{
		"owner.born.month": "04", "owner.home.commune.code": "22366", "members.2.name": "Bình", "members.count": "2",
		"at.minute": "05", "members.2.born.words": "Năm một nghìn chín trăm năm mươi", "members.2.born.day": "",
	} {
		if said[id].VI != want {
			t.Errorf("%s is said as %q, want %q", id, said[id].VI, want)
		}
	}
	if got := fmt.Sprint(f.Signers(answers)); got != "[{{Chủ hộ } Hồng} {{Người thay } Hồng} {{Thành viên } An} "+
		"{{Thành viên } Bình}]" {
		t.Errorf("signers %s", got)
	}
}

func TestWhatIsNotShownHasNoAnswer(t *testing.T) {
	f := householdForm(t)
	answers, problems := f.Decode(posted(alone + "&members.1.born=never&amount=x&owner.home.country=Đức"))
	if want := `{"kind":"alone","owner":{"name":"Hồng"},"self":false}`; string(answers) != want || len(problems) > 0 {
		t.Errorf("%s %v", answers, problems)
	}
	if n := len(f.Signers(answers)); n != 1 {
		t.Errorf("%d people sign", n)
	}
}

func TestProblemsNameTheirGroupAndRow(t *testing.T) {
	f := householdForm(t)
	const members = "owner.name=Hồng&kind=family&members.1.name=An&members.1.head=on"
	for query, want := range map[string]string{
		"kind=alone":                     "owner.name: Enter full name (Owner)",
		"kind=alone&self=on":             "owner.name: Enter full name (Owner)",
		"owner.name=Hồng&kind=family":    "members: “Members” needs at least 1 row(s)",
		members + "&members.5.born=1950": "members.2.name: Members, row 2: Enter full name",
		members + "&members.1.born=2030": "members.1.born: Members, row 1: Date of birth " +
			"must not be after today (26/12/2026)",
		members + "&members.2.name=Ba&members.2.head=on": "members: Tick “Head” in exactly one row of “Members”",
		members + "&members.2.name=Ba&members.3.name=Ca&members.4.name=Da": "members: “Members” takes at most 3 rows. " +
			"Attach the rest as a file",
		alone + "&wants=loan":             "amount: Enter amount",
		alone + "&wants=copy,gift":        "wants: Select wants from the list",
		alone + "&at=25:00":               "at: Enter at as hour:minute, for example 14:05",
		alone + "&at=2 giờ chiều":         "at: Enter at as hour:minute, for example 14:05",
		alone + "&agent.phone=0905123456": "agent.name: Enter full name (Agent)",
		alone + "&owner.home.abroad=on":   "owner.home.country: Enter country (Owner – Place)",
		alone + "&owner.home.commune=Cam": "owner.home.commune: Select commune and province (Owner – Place) from the " +
			"list. Did you mean: ",
	} {
		_, problems := f.Decode(posted(query))
		if len(problems) != 1 || !strings.HasPrefix(problems[0].Field+": "+problems[0].Message.EN, want) {
			t.Errorf("%s: %v, want %s", query, problems, want)
		}
	}
}

func TestValidateRefusesNestedAnswersThatDecodeNeverMakes(t *testing.T) {
	f := householdForm(t)
	for _, c := range [][2]string{
		{`"22366"`, `"00004"`}, {`"kind":"family"`, `"kind":"alone"`}, {`["copy",`, `["loan",`}, {`"07:05"`, `"7:05"`},
		{`"head":true`, `"head":true,"spy":1`}, {`"street"`, `"spy"`}, {`"self":true`, `"owner.name":"Lan","self":true`},
		{`{"name":"Hồng"}`, `"Hồng"`}, {`{"name":"Hồng"}`, `{}`}, {`["copy","loan"]`, `"loan"`},
	} {
		if p, err := f.Validate([]byte(strings.Replace(familyAnswers, c[0], c[1], 1))); len(p) == 0 || err != nil {
			t.Errorf("%s: problems %v, error %v", c[1], p, err)
		}
	}
	for _, c := range [][2]string{
		{`"code":"22366",`, ``}, {`"copy"`, `["copy"]`}, {`"An"`, `{"a":1}`}, {`{"name":"Hồng"}`, `[1]`},
		{`true`, strings.Repeat("[", 9000)},
	} {
		if _, err := f.Validate([]byte(strings.Replace(familyAnswers, c[0], c[1], 1))); !errors.Is(err, ErrAnswers) {
			t.Errorf("%.20s: %v", c[1], err)
		}
	}
}

func TestACopyFollowsTheCorrectionOfItsOriginal(t *testing.T) {
	f := householdForm(t).Amending([]byte(familyAnswers), []string{"owner.name", "owner.home"})
	answers, problems := f.Decode(posted("owner.name=Hường&kind=alone"))
	got := f.Values(answers)
	if len(problems) > 0 || got["agent.name"] != "Hường" || got["members.2.name"] != "Bình" ||
		got["owner.home.street"] != "" {
		t.Errorf("%s %v", answers, problems)
	}
}

func TestTwoWindowsKeepEachOthersRows(t *testing.T) {
	f := householdForm(t)
	mine := posted(strings.Replace(family, "7h5", "8h", 1) + "&" + SeenField + "=" + f.Seen([]byte(familyAnswers)))
	saved := strings.Replace(familyAnswers, `,{"born":"1950","name":"Bình"}`, "", 1)
	merged, clashes := f.Merge(mine, []byte(saved))
	answers, _ := f.Decode(merged)
	if len(clashes) > 0 || string(answers) != strings.Replace(saved, "07:05", "08:00", 1) {
		t.Errorf("%s %v", answers, clashes)
	}
}

func TestOneWrongCellCostsNoRow(t *testing.T) {
	f := householdForm(t)
	answers, problems := f.Decode(posted(strings.NewReplacer("1950", "19500", "&members.2.head=on", "").Replace(family)))
	if got := f.Sound(answers, nil, problems); !bytes.Contains(got, []byte(`[{"name":"An"},{"name":"Bình"}]`)) {
		t.Errorf("%s", got)
	}
}

func TestAnswersOfAFlatFormMoveIntoGroups(t *testing.T) {
	got := householdForm(t).Fit([]byte(`{"owner_name":"Hồng","kind":"alone","gone":{"a":1}}`))
	if string(got) != `{"kind":"alone","owner":{"name":"Hồng"},"self":false}` {
		t.Errorf("%s", got)
	}
}

func TestCompileRefusesWhatAPageCouldNotAsk(t *testing.T) {
	for _, c := range [][3]string{
		{`"#/$defs/phone"`, `"#/$defs/nothing"`, "names no block"},
		{`"#/$defs/phone"`, `"#/$defs/phone", "maxLength": 3`, "beside $ref"},
		{`"field": "wants"`, `"field": "self"`, "no field before"},
		{`"field": "wants", "is": ["loan"]`, `"field": "owner.name"`, "no box, choice or ticks"},
		{`["loan"], "required"`, `["gift"], "required"`, "no option"},
		{`["owner", "kind"]`, `["amount"]`, "cannot be listed in required"},
		{`"maxItems": 3`, `"maxItems": 51`, "maxItems"},
		{`"uniqueItems": true, `, ``, "uniqueItems"},
		{`"as": "owner"`, `"as": "agent"`, "no group before"},
		{`"name": "owner.name"`, `"name": "owner.born"`, "no text"},
		{`"title": "Self"`, `"title": "Self", "x-one": true`, "only a box in a row"},
		{`"title": "Agent"`, `"title": "Agent", "x-line": {"vi": "{name}"}`, "leaves out {phone}"},
		{`"x-about": "subject"`, `"x-about": "aunt"`, "x-about"},
		{`"2026-07-01"`, `"1/7/2026"`, "x-from"},
		{`"x-source": "Mẫu số 1"`, `"$defs": {"phone": {"type": "object", "title": "Loop", "additionalProperties": false,
			"properties": {"a": {"$ref": "#/$defs/phone"}}}}`, "deep"},
	} {
		if err := Lint(withBlocks(t, strings.Replace(household, c[0], c[1], 1))); !strings.Contains(fmt.Sprint(err), c[2]) {
			t.Errorf("%s: %v, want %s", c[1], err, c[2])
		}
	}
}

func FuzzNestedAnswers(f *testing.F) {
	form := householdForm(f)
	f.Add([]byte(familyAnswers), family)
	f.Fuzz(func(t *testing.T, answers []byte, query string) {
		problems, _ := form.Validate(answers)
		form.Show(answers)
		form.Say(answers)
		form.Signers(answers)
		form.Sound(answers, form.Fit(answers), problems)
		form.Amending(answers, []string{"owner"}).Decode(posted(query))
		if made, problems := form.Decode(posted(query)); len(problems) == 0 {
			if problems, err := form.Validate(made); len(problems) > 0 || err != nil {
				t.Errorf("%s was made, and is refused: %v %v", made, problems, err)
			}
		}
	})
}

func TestAPlaceSaysItsCommuneAndProvinceOnce(t *testing.T) {
	f := householdForm(t)
	for street, want := range map[string]string{
		"25 Lê Lợi, Nha Trang, Khánh Hoà":                 "25 Lê Lợi",
		"Tổ 2, 25 Lê Lợi,phường Nha Trang,tỉnh Khánh Hòa": "Tổ 2, 25 Lê Lợi",
		"25 Lê Lợi, Lộc Thọ, Khánh Hòa":                   "25 Lê Lợi, Lộc Thọ",
		"25, Nha Trang":                                   "25, Nha Trang", // may be a street
		"Tổ 1, thôn Khánh Hòa":                            "Tổ 1, thôn Khánh Hòa",
		"Khánh Hòa":                                       "Khánh Hòa",
	} {
		answers, _ := f.Decode(posted(alone + "&owner.home.commune=p. nha trang&owner.home.street=" + street))
		if got := f.Say(answers)["owner.home"].VI; got != want+", Phường Nha Trang, tỉnh Khánh Hòa" {
			t.Errorf("%q is said as %q", street, got)
		}
		if kept := f.Values(answers)["owner.home.street"]; kept != street {
			t.Errorf("%q is kept as %q", street, kept)
		}
	}
}
