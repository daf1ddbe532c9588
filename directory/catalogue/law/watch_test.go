package law

import (
	"cmp"
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/directory/catalogue"
)

const today = "2026-12-26"

func noOthers(directory.Date) []Use { return nil }

func procedure(code string, version uint32, from directory.Date, basis ...string) directory.Procedure {
	return directory.Procedure{Code: code, Version: version, Valid: directory.Period{From: from}, LegalBasis: basis}
}

func impactOn(t *testing.T, r Report, number string) Impact {
	t.Helper()
	i := slices.IndexFunc(r.Impacts, func(m Impact) bool { return m.Number == number })
	if i < 0 {
		t.Fatalf("no impact on %s", number)
	}
	return r.Impacts[i]
}

//go:embed testdata/bases.txt
var uncorrected string

func TestTwoDecreesFindTheirProcedures(t *testing.T) {
	tables := catalogue.Tables{On: today}
	for line := range strings.Lines(uncorrected) {
		if f := strings.Split(strings.TrimSpace(line), "\t"); len(f) > 1 {
			tables.Procedures = append(tables.Procedures, procedure(f[0], 1, "", f[1:]...))
		}
	}
	r := Watch(Parse(nil), tables, nil, noOthers)
	building := impactOn(t, r.About("NĐ 217/2026"), "175/2024/NĐ-CP")
	land := impactOn(t, r.About("NĐ 49/2026"), "151/2025/NĐ-CP")
	if len(building.Uses) != 16 || building.Standing != Ended || len(land.Uses) != 32 || land.Standing != PartlyEnded {
		t.Errorf("building: %d %s; land: %d %s", len(building.Uses), building.Standing, len(land.Uses), land.Standing)
	}
}

func TestSpellingsOfAReference(t *testing.T) {
	x := Book{Acts: []Act{
		{Number: "60/2014/QH13", Title: "Luật Hộ tịch", To: "2020-01-01"},
		{Number: "1/2020/NĐ-CP", From: "2020-01-01", Changes: []Change{
			{Number: "175/2024/NĐ-CP", How: Repeals}, {Number: "07/2025/NĐ-CP", How: Repeals},
			{Number: "31/2024/QH15", How: Repeals}, {Number: "04/2020/TT-BTP", How: Repeals},
			{Number: "766/QĐ-TTg", How: Repeals}, {Number: "66.7/2025/NQ-CP", How: Repeals},
		}},
	}}.Index()
	for want, texts := range map[string][]string{
		"175/2024/NĐ-CP": {
			"NĐ 175/2024", "175/2024/NĐ-CP", "175/2024/NÐ-CP", "nghi dinh so 175/2024/nd-cp", "NĐ175/2024",
			norm.NFD.String("Nghị định số 175/2024/NĐ–CP ngày 30/12/2024"), "Decree 175/2024", "175 / 2024 / NĐ - CP",
			"Nghị định 175-2024-NĐ-CP", "Nghị định số 175 năm 2024", "175/2024/NĐ/CP", "１７５／２０２４／NĐ-CP",
			"Luật Xây dựng và Nghị định 175/2024", "Nghị định 175/2024/NĐ-CP - Quản lý xây dựng",
		},
		"07/2025/NĐ-CP":   {"Nghị định 7/2025/NĐ-CP"},
		"31/2024/QH15":    {"Luật Đất đai số 31/2024/QH15", "Luật Đất đai 31/2024", "31/2024/QH 15"},
		"60/2014/QH13":    {"Luật Hộ tịch 2014", "Luật hộ tịch năm 2014, Điều 14", "Luật Hộ tịch ngày 20/11/2014"},
		"04/2020/TT-BTP":  {"Thông tư 04/2020/TT-BTP, mẫu số 19"},
		"766/QĐ-TTg":      {"Bộ chỉ số (Quyết định số 766/QĐ-TTg)"},
		"66.7/2025/NQ-CP": {"66.7/2025/NQ-CP"},
		"": {
			"1175/2024/NĐ-CP", "75/2024/NĐ-CP", "175/2024/TT-BTC", "Thông tư 175/2024", "175/2024", "7/2025/NQ-CP",
			"Công bố tháng 07/2025", "04/2020/TT-BTC", "TT 04/2020", "Luật Hộ tịch", "Luật Hộ tịch 2026",
			"Nghị định 217/2026/NĐ-CP (thay thế Nghị định 175/2024/NĐ-CP)",
		},
	} {
		for _, text := range texts {
			got := ""
			for _, e := range x.Ended([]string{text}, today) {
				got += e.Number
			}
			if got != want {
				t.Errorf("%q names %q, want %q", text, got, want)
			}
		}
	}
	if got := x.cited("TT 04/2020"); len(got) != 1 || !got[0].loose {
		t.Errorf("for an editor, a circular without its issuer is %v", got)
	}
}

func TestNumbersAreSpelledAsInTheGazette(t *testing.T) {
	for typed, want := range map[string]string{
		"nđ 7/2025": "07/2025/NĐ-CP", " 1/2019/tt-blðtbxh.": "01/2019/TT-BLĐTBXH", "24/2021/qd-ttg": "24/2021/QĐ-TTg",
		"31/2024/qh15": "31/2024/QH15", "TT 04/2020": "", "175": "", "1/2020/NĐ-CP, 2/2020/NĐ-CP": "",
	} {
		if got, _ := Number(typed); got != want {
			t.Errorf("%q is %q, want %q", typed, got, want)
		}
	}
}

// province has one act of each standing, and procedures that name them in each place.
func province() (Book, catalogue.Tables) {
	b := Book{Acts: []Act{
		{Number: "90/2026/NĐ-CP", Title: "x", From: "2026-07-01", Changes: []Change{
			{Number: "01/2020/NĐ-CP", How: Repeals}, {Number: "02/2020/NĐ-CP", How: Repeals, From: "2027-03-01"},
			{Number: "03/2020/NĐ-CP", How: RepealsPart, Parts: "Điều 4"}, {Number: "04/2020/NĐ-CP", How: Amends},
		}},
		{Number: "80/2022/NĐ-CP", Title: "x", From: "2022-01-01", Changes: []Change{{Number: "01/2020/NĐ-CP", How: Amends}}},
	}}
	t := catalogue.Tables{On: today, Procedures: []directory.Procedure{
		procedure("1.000001", 1, "", "NĐ 1/2020", "01/2020/NĐ-CP", "NĐ 3/2020"),
		procedure("1.000002", 1, "", "NĐ 1/2020"), procedure("1.000002", 2, "2026-08-01", "NĐ 90/2026", "NĐ 3/2020"),
		procedure("1.000003", 1, "", "NĐ 2/2020"),
		procedure("1.000004", 1, "", "NĐ 2/2020"), procedure("1.000004", 2, "2027-03-01", "NĐ 4/2020"),
		procedure("1.000005", 1, "", "Luật Phí"),
	}}
	p := &t.Procedures[6]
	p.Fees, p.Form = []directory.Fee{{Note: directory.Text{VI: "Theo NĐ 1/2020"}}}, []byte(`{"x-source": "NĐ 1/2020"}`)
	t.Annexes = []directory.Annex{b.Annex(), {Name: "tariffs", Body: []byte(`{"rates": [
		{"procedures": ["1.000003"], "basis": "NĐ 1/2020"},
		{"procedures": ["1.000004"], "basis": "NĐ 1/2020", "valid": {"to": "2026-06-30"}}]}`)}}
	count := func(code string, version, n uint32) directory.OpenCount {
		return directory.OpenCount{Procedure: code, Version: version, Open: n}
	}
	t.Open = []directory.OpenDossiers{
		{Office: "A", At: 9, Counts: []directory.OpenCount{count("1.000001", 1, 1), count("1.000002", 2, 100)}},
		{Office: "B", At: 7, Counts: []directory.OpenCount{count("1.000002", 1, 20), count("1.000005", 1, 3)}},
	}
	return b, t
}

func TestWhatRestsOnEachChange(t *testing.T) {
	b, tables := province()
	r := Watch(b, tables, []directory.OfficeCode{"A", "B", "C"}, noOthers).Pending()
	var got []string
	for _, m := range r.Impacts {
		line := string(m.Standing) + " " + m.Number[:2] + ":"
		for _, u := range m.Uses {
			line += fmt.Sprint(" ", u.Kind, u.Procedure[7:])
		}
		got = append(got, fmt.Sprint(line, " ", TallyOf(m).Offices))
	}
	want := []string{
		"ended 01: procedure1 fee5 form5 fee3 [{B 23} {A 1}]", "will_end 02: procedure3 []",
		"partly_ended 03: procedure1 [{A 1}]",
	}
	if !slices.Equal(got, want) || r.AsOf != 7 || r.Silent != 1 {
		t.Errorf("%q, as of %d, %d silent", got, r.AsOf, r.Silent)
	}
	total := TallyOf(r.Impacts...)
	if total.Dossiers != 24 || !maps.Equal(total.Uses, map[Kind]int{Procedure: 2, Fee: 2, Form: 1}) {
		t.Errorf("what two changes touch must count once: %+v", total)
	}
	b.Acts[0].Reviewed = true
	if left := Watch(b, tables, nil, noOthers).Pending().Impacts; len(left) != 2 || left[1].How != Repeals {
		t.Errorf("after a review: %+v", left)
	}
}

func TestAnActEndsOnItsDay(t *testing.T) {
	b, _ := province()
	for day, want := range map[directory.Date]int{"2027-02-28": 0, "2027-03-01": 1} {
		if got := b.Index().Ended([]string{"NĐ 2/2020", "NĐ 3/2020", "NĐ 4/2020"}, day); len(got) != want {
			t.Errorf("%s: %+v", day, got)
		}
	}
}

func TestLintWarnsOfABasisThatHasEnded(t *testing.T) {
	_, tables := province()
	var c catalogue.Catalogue
	tables.Procedures[4].Valid.To = "2027-02-28"
	for _, p := range tables.Procedures[2:] {
		c.Entries = append(c.Entries, catalogue.Entry{Procedure: p})
	}
	var got []string
	for _, f := range LintBases(c, tables) {
		got = append(got, fmt.Sprint(f.Procedure, " ", f.Code.Severity(), " ", f.Code, " ", f.Path))
	}
	want := []string{
		"1.000003 warning basis-ends legal_basis", "1.000005 warning basis-ended fees", "1.000005 warning basis-ended form",
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestTheAnnexIsLinted(t *testing.T) {
	if found := Lint(Builtin(), catalogue.Tables{}); found != nil {
		t.Errorf("built in: %v", found)
	}
	for _, a := range Parse(nil).Acts {
		if spelled, _ := Number(a.Number); spelled != a.Number || a.Source == "" {
			t.Errorf("%s is spelled %s, and has the source %q", a.Number, spelled, a.Source)
		}
	}
	const act = `{"number": "1/2026/NĐ-CP", "title": "x"`
	changes := func(list string) string { return act + `, "from": "2026-01-01", "changes": [` + list + `]}` }
	for acts, want := range map[string]string{
		`{"number": "Thông tư 4", "title": "x"}`:                               "not the full number",
		`{"number": "1/2026/NĐ-CP"}`:                                           "needs a title",
		act + `, "form": ""}`:                                                  "unknown field",
		act + `, "from": "1/1/2026"}`:                                          "not a date",
		act + `, "from": "2026-01-02", "to": "2026-01-01"}`:                    "before its first",
		act + `, "changes": [{"number": "2/2020/NĐ-CP", "how": "amends"}]}`:    "needs its first day",
		act + `}, {"number": "01/2026/ND-CP", "title": "y"}`:                   "repeated",
		changes(`{"number": "01/2026/NĐ-CP", "how": "repeals"}`):               "itself",
		changes(`{"number": "2/2020/NĐ-CP", "how": "ends"}`):                   "must be one of",
		changes(`{"number": "2/2020/NĐ-CP", "how": "repeals", "parts": "Đ1"}`): "in part",
	} {
		found := append(Lint([]byte(`{"acts": [`+acts+`]}`), catalogue.Tables{}), catalogue.Finding{})
		if words := cmp.Or(found[0].Words("en"), "nothing"); !strings.Contains(words, want) {
			t.Errorf("%s: %s", acts, words)
		}
	}
}

func TestTheWatchCountsWhatItDoesNotKnow(t *testing.T) {
	b, _ := province()
	tables := catalogue.Tables{On: today, Procedures: []directory.Procedure{
		procedure("1.000001", 1, "", "NĐ 1/2020", "NĐ 60/2003", "60/2003/NĐ-CP"),
		procedure("1.000002", 1, "", "60/2003/NĐ-CP", "TT 04/2020"), procedure("1.000003", 1, "", "Luật Phí"),
	}}
	got := fmt.Sprint(Watch(b, tables, nil, noOthers).Pending().Coverage)
	if want := "{3 [{60/2003/NĐ-CP [1.000001 1.000002]} {04/2020/TT [1.000002]}] 3 2}"; got != want {
		t.Errorf("coverage = %s, want %s", got, want)
	}
	got = fmt.Sprint(Watch(b.With(Act{Number: "60/2003/NĐ-CP"}), tables, nil, noOthers).Coverage)
	if want := "{3 [{04/2020/TT [1.000002]}] 3 1}"; got != want {
		t.Errorf("with the act entered, coverage = %s, want %s", got, want)
	}
}

func TestTheTemporaryResolutionsEndInFebruary2027(t *testing.T) {
	basis := []string{"66.7/2025/NQ-CP", "66.16/2026/NQ-CP", "66.17/2026/NQ-CP", "66.18/2026/NQ-CP", "66.19/2026/NQ-CP"}
	for day, want := range map[directory.Date]int{"2027-02-28": 0, "2027-03-01": len(basis)} {
		if got := Parse(nil).Index().Ended(basis, day); len(got) != want {
			t.Errorf("%s: %d have ended, want %d", day, len(got), want)
		}
	}
}
