package personfact

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
)

const (
	birth     = "1.001193 child.name=Lê Thị Thúy; child.born=2026-11-01; mother.name=Mai Thị Sáu"
	father    = " deceased.name=Phan Văn Cụ; deceased.paper.number=056040000111"
	marriage  = "1.000894 by=Năm; wife.name=Mai Thị Sáu; wife.paper.number=056192222222"
	certified = "1.004873 by=Sáu; status="
	pension   = "1.014027 by=Cụ; request_kind="
	allowance = "1.001776 by=Sáu; request_kind="
)

var applicants = map[string]dossier.Applicant{
	"Năm": {Name: "Hồ Văn Năm", Identity: "056090222111"},
	"Sáu": {Name: "Mai Thị Sáu", Identity: "056192222222"},
	"Cụ":  {Name: "Phan Văn Cụ", Identity: "056040000111"},
	"Trẻ": {Name: "Lê Văn Trẻ", Identity: "056207000111"},
	"Con": {Name: "Phan Văn Cụ", Identity: "056070000999"},
}

// factsIn reads "PROCEDURE ID=ANSWER; …". The ids "by" and "is" give the applicant and the standing.
func factsIn(t table, n int, said string, is standing) []fact {
	procedure, rest, _ := strings.Cut(said, " ")
	answers := map[string]string{}
	for pair := range strings.SplitSeq(rest, "; ") {
		id, answer, _ := strings.Cut(pair, "=")
		answers[id] = answer
	}
	standings := map[string]standing{"void": void, "open": open, "entered": entered, "granted": granted}
	if s, ok := standings[answers["is"]]; ok {
		is = s
	}
	by, ok := applicants[answers["by"]]
	if !ok {
		by = dossier.Applicant{Name: "Người Nộp", Identity: fmt.Sprintf("05608000000%d", n)}
	}

	stored, _ := json.Marshal(answers)
	all := t.factsOf(national(procedure), formOf(dossier.Submission{Applicant: by, Answers: stored}, nil))
	for i := range all {
		all[i].standing, all[i].at, all[i].dossier.Code = is, int64(n), fmt.Sprint(n)
		all[i].dossier.Day = "2026-11-25"
		if all[i].Since == "" {
			all[i].since = "2026-11-25"
		}
	}
	return all
}

// judged says "KIND:N" for each warning of one dossier among others, which count from 0.
func judged(t table, dossiers []string, subject int) string {
	about := func(p person) (all []fact) {
		for n, said := range dossiers {
			facts := factsIn(t, n, said, granted)
			all = append(all, slices.DeleteFunc(facts, func(f fact) bool { return n == subject || !f.person.is(p) })...)
		}
		sorting.SortStableFunc(all, inOrder)
		return all
	}
	var got []string
	for _, w := range t.judge(factsIn(t, subject, dossiers[subject], open), nil, about) {
		got = append(got, string(w.Kind)+":"+w.Source.Code)
	}
	return strings.Join(slices.Compact(got), " ")
}

func TestTheLastDossierIsHeldAgainstTheOthers(t *testing.T) {
	const onPaper = "1.001193 by=Sáu; child.name=Lê An"
	const hers = birth + "; mother.paper.number=056192222222; child.born="
	const again = marriage + "; by=Con; wife.status=divorced; wife.judgment.day="
	const named = " deceased_name=Phan Văn Cụ; deceased_on=2026-11-01"
	for name, c := range map[string][]string{ // the warnings, then the dossiers
		"second birth":         {"second_birth:0", birth, birth},
		"birth in a bundle":    {"second_birth:0", birth, "2.000986.H32" + birth[8:] + "; child.name=LE THI THUY"},
		"birth on paper":       {"second_birth:0", onPaper, onPaper},
		"twin":                 {"", birth, birth + "; child.name=Lê Thị Thủy"},
		"another mother":       {"", birth, birth + "; mother.name=Võ Thị Ba"},
		"another mother files": {"", birth, birth + "; mother.name=; requester.relation=mother"},
		"another day":          {"second_birth:0", birth + "; by=Sáu", birth + "; by=Sáu; child.born=2024-01-01"},
		"a namesake":           {"", birth, birth + "; child.born=2026-10-01"},
		"her next child":       {"", hers + "2025-11-01", hers + "2026-11-01; child.name=Lê An"},
		"three months younger": {"close_births:0", hers + "2026-08-01", hers + "2026-11-01; child.name=Lê An"},
		"twins at midnight":    {"", hers + "2026-10-31", hers + "2026-11-01; child.name=Lê An"},
		"one day off":          {"second_birth:0", hers + "2026-10-31", hers + "2026-11-01"},
		"she files herself": {
			"close_births:0", hers + "2026-08-01; is=open", onPaper + "; requester.relation=mother; child.born=2026-06-01",
		},
		"a name alone":        {"", "1.001193 child.name=Lê An", "1.001193 child.name=Lê An"},
		"nobody named":        {"", "1.000656 by=Sáu", "1.000656 by=Sáu"},
		"birth again":         {"", birth, "1.004884" + birth[8:]},
		"rejected":            {"", birth + "; is=void", birth},
		"both open":           {"asked_twice:0", birth + "; is=open", birth},
		"decided before open": {"second_birth:0", birth, birth + "; is=open", birth},
		"entered, then asked": {"", birth + "; is=open", birth + "; is=entered"},
		"both entered":        {"second_birth:0", birth + "; is=entered", birth + "; is=entered"},

		"second death":         {"second_death:0", "1.000656" + father, "2.002622" + father},
		"funeral after death":  {"", "1.000656" + father, "1.001731" + father},
		"death after funeral":  {"", "1.001731" + father, "1.000656" + father},
		"second funeral":       {"second_funeral:0", "1.001731" + father, "1.014028" + father},
		"funeral in a bundle":  {"second_funeral:0", "2.002622" + father + "; funeral=aid", "1.001731" + father},
		"bundle without it":    {"", "2.002622" + father + "; funeral=none", "1.001731" + father},
		"a namesake's funeral": {"", "1.001731" + father, "1.001731" + father + "; deceased.paper.number=056040000112"},
		"funeral in a draft": {
			"second_funeral:0", "2.002307" + named, "1.001731 draft.deceased=Phan Văn Cụ; draft.died=1/11/2026",
		},
		"a survivor's pension": {"", "2.002307" + named, "1.010824" + named + "; draft.allowances=monthly"},
		"a son of that name":   {"", "1.000656 by=Con; deceased.name=Phan Văn Cụ", pension + "grant; by=Con"},

		"single wife":          {"married:0", marriage, certified + "never"},
		"single husband":       {"married:0", marriage, certified + "never; by=Năm"},
		"single in the draft":  {"married:0", marriage, certified + "married; draft.status=single"},
		"married in the draft": {"", marriage, certified + "never; draft.status=married"},
		"status not typed":     {"", marriage, certified},
		"divorced":             {"", marriage, certified + "divorced; judgment.day=2026-12-01"},
		"divorced before":      {"married:0", marriage, certified + "divorced; judgment.day=2019-05-10"},
		"widowed before":       {"married:0", marriage, certified + "widowed; death_record.day=2019-05-10"},
		"divorced, but when":   {"married:0", marriage, certified + "divorced"},
		"divorced in the draft": {
			"", marriage, certified + "divorced; draft.judgment=số 12/2026/HNGĐ-ST ngày 1 tháng 12 năm 2026 của Tòa án",
		},
		"for her sister":         {"", marriage, certified + "never; requester.relation=sibling"},
		"about to marry":         {"", marriage + "; is=open", certified + "never"},
		"single, then marries":   {"", certified + "never", marriage + "; wife.status=never"},
		"before the marriage":    {"", marriage, certified + "never; past=true; period.until=2026-11-25"},
		"into the marriage":      {"married:0", marriage, certified + "never; draft.time=past; draft.last_day=26/11/2026"},
		"divorced, then never":   {"was_married:0", certified + "divorced", certified + "never"},
		"second marriage":        {"married:0", marriage, marriage + "; by=Con"},
		"declared divorce":       {"", marriage, again + "2026-12-01"},
		"only hers declared":     {"married:0", marriage, again + "2026-12-01; by=Năm"},
		"an older divorce":       {"married:0", marriage, again + "2019-05-10"},
		"a second, she says":     {"married:0", marriage, marriage + "; by=Con; wife.nth=2"},
		"an older one certified": {"married:0", marriage, certified + "divorced; judgment.day=2019-05-10", again},
		"an old marriage":        {"", "1.004746" + marriage[8:] + "; former.day=2005-01-01", again + "2019-05-10"},
		"certified as married":   {"married:0", certified + "married; marriage.day=2005-01-01", again + "2019-05-10"},
		"a bride of 17":          {"under_age:", marriage + "; wife.born=2008-11-26"},
		"a bride of 18":          {"", marriage + "; wife.born=2008-11-25"},
		"a bride by her number":  {"under_age:", marriage + "; wife.paper.number=056310222222"},
		"a groom of 19":          {"under_age:", marriage + "; by=Trẻ"},
		"certified divorce":      {"", marriage, certified + "divorced", marriage + "; by=Con"},
		"widow": {
			"", marriage, "1.000656 deceased.paper.number=056090222111", marriage + "; by=Con",
		},
		"marriage again": {"", marriage, "1.004746" + marriage[8:]},
		"extract":        {"", marriage, "2.000635 by=Sáu; record=marriage"},

		"second pension":       {"second_grant:0", pension + "grant", pension + "grant"},
		"pension adjusted":     {"", pension + "grant", pension + "change"},
		"pension ended":        {"", pension + "grant", pension + "end", pension + "grant"},
		"its end is open":      {"second_grant:0", pension + "grant", pension + "end; is=open", pension + "grant"},
		"granted after an end": {"second_grant:1", pension + "end", pension + "grant", pension + "grant"},
		"a daughter applies": {
			"second_grant:0", pension + "grant",
			"1.014027 by=Sáu; draft.request=grant; draft.name=Phan Văn Cụ; draft.identity=056 040 000 111",
		},
		"her own pension": {
			"", "1.014027 by=Sáu; request_kind=grant; person.name=Phan Văn Cụ", pension + "grant; by=Sáu",
		},
		"pension of the dead": {
			"died:0", "1.000656" + father, "1.014027 request_kind=grant; draft.identity=056040000111",
		},
		"ended by death":   {"", "1.000656" + father, pension + "end"},
		"second allowance": {"second_grant:0", allowance + "grant", allowance + "grant; group=disabled"},
		"also a single parent": {
			"", allowance + "grant; group=disabled", allowance + "grant; group=poor_parent",
		},
	} {
		if got := judged(builtin(), c[1:], len(c)-2); got != c[0] {
			t.Errorf("%s: warnings = %q, want %q", name, got, c[0])
		}
	}
}

func TestOfTwoGrantsOnlyTheLaterWarns(t *testing.T) {
	both := []string{pension + "grant; is=granted", pension + "grant; is=granted"}
	first, second := judged(builtin(), both, 0), judged(builtin(), both, 1)
	if first != "" || second != "second_grant:0" {
		t.Errorf("warnings = %q and %q", first, second)
	}
}

func TestAProvinceAddsProceduresByItsOffers(t *testing.T) {
	offers := `{"sources": [{"fact": "funeral", "procedures": ["1.099999", "1.000656"], "person": "deceased"}]}`
	with := tableWith([]byte(offers))
	if got := judged(with, []string{"1.001731" + father, "1.099999" + father}, 1); got != "second_funeral:0" {
		t.Errorf("warnings = %q", got)
	}
	if got := judged(with, []string{"1.000656" + father, "1.099999" + father}, 1); got != "" {
		t.Errorf("a built-in procedure has changed: warnings = %q", got)
	}
}

func TestEachConflictHasItsSentence(t *testing.T) {
	kinds := []warning.Kind{askedTwice}
	for _, s := range builtin().Sources {
		for _, fact := range s.Denies {
			kinds = append(kinds, builtin().Kinds[fact].Warning)
		}
		if s.Once || builtin().Kinds[s.Fact].Apart > 0 {
			kinds = append(kinds, builtin().Kinds[s.Fact].Warning)
		}
	}
	for _, kind := range kinds {
		if got := i18n.VI.T("warning."+string(kind), "Lê An"); !strings.Contains(got, "(Lê An)") {
			t.Errorf("%q reads %q", kind, got)
		}
	}
}

func TestAnEnteredProcedureIsTheOneThatAdoptedItsName(t *testing.T) {
	nameOf := func(code string) string {
		return map[string]string{"1.014027": "Thủ tục trợ cấp hưu trí"}[code]
	}
	for name, want := range map[string]string{"Trợ cấp hưu trí": "1.014027", "Trợ cấp": "L.000001", "": "L.000001"} {
		if got := builtin().codeOf("L.000001", name, nameOf); got != want {
			t.Errorf("code of %q = %s, want %s", name, got, want)
		}
	}
}

func TestOnlyAResultThatHoldsCounts(t *testing.T) {
	recalled := []dossier.Issue{{Amended: dossier.Amendment{At: 1}}}
	for i, c := range []struct {
		state dossier.State
		want  standing
	}{
		{dossier.State{Status: dossier.StatusAccepted}, open},
		{dossier.State{Status: dossier.StatusAccepted, Entries: []dossier.Registered{{}}}, entered},
		{dossier.State{Status: dossier.StatusStopped, Entries: []dossier.Registered{{}}}, void},
		{dossier.State{Outcome: dossier.Rejected, Issues: []dossier.Issue{{}}}, void},
		{dossier.State{Outcome: dossier.Approved, Issues: recalled}, void},
		{dossier.State{Outcome: dossier.Approved, Issues: append(recalled, dossier.Issue{})}, granted},
		{dossier.State{Outcome: dossier.Approved, Status: dossier.StatusReturned}, granted},
	} {
		if got := standingOf(&c.state); got != c.want {
			t.Errorf("case %d: standing = %d, want %d", i, got, c.want)
		}
	}
}
