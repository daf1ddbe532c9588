package terms

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/summary"
	"motcua/node/dossier"
	"motcua/node/dossier/wizard"
)

const licenceRules = `{
"questions": [{"id": "again", "text": {"vi": "Cấp lại?"}}],
"places": [{"id": "island", "name": {"vi": "Hải đảo"}, "communes": ["22736"], "offices": ["H32.22736"], "basis": "-"}],
"procedures": [{"procedure": "1.000001", "questions": ["again"],
	"from_form": {"again": [{"option": "yes", "when": {"why": ["lost"]}}, {"option": "no"}]},
	"limits": [{"when": {"again": ["yes"]}, "limit": {"amount": 3, "unit": "working_day"}}],
	"longer": [{"place": "island", "days": 10, "field": "commune"}],
	"fees": {"Cấp mới": {"again": ["no"]}, "Cấp lại": {"again": ["yes"]}},
	"documents": {"report": {"again": ["yes"]}},
	"uses": {"card": "shown"}}]}`

func licence() directory.Procedure {
	return directory.Procedure{
		Code: "1.000001", Version: 1, Limit: directory.Limit{Amount: 5, Unit: directory.WorkingDay},
		Fees: []directory.Fee{
			{Name: directory.Text{VI: "Cấp mới"}, Amount: 40_000}, {Name: directory.Text{VI: "Cấp lại"}, Amount: 20_000},
		},
		Requirements: []directory.Requirement{{ID: "request"}, {ID: "card"}, {ID: "report", Optional: true}},
		Route:        []directory.Step{{ID: "decide", Budget: 20}},
		Form: []byte(`{"$schema": "https://json-schema.org/draft/2020-12/schema", "title": "Đơn",
			"type": "object", "additionalProperties": false, "required": ["why"], "properties": {
			"why": {"type": "string", "title": "Lý do", "enum": ["first", "lost"]},
			"commune": {"type": "object", "title": "Xã", "x-list": "communes"}}}`),
	}
}

func define(t *testing.T, p directory.Procedure) Definition {
	t.Helper()
	book, err := Read([]byte(licenceRules))
	if err != nil {
		t.Fatal(err)
	}
	return Tables{Cases: book}.Define(p)
}

// describe words the limit in days, the fee, and the documents that are due.
func describe(t Terms) string {
	words := []string{fmt.Sprint(t.Procedure.Limit.Amount), fmt.Sprint(t.Fees.Total())}
	if t.Fees.Open() {
		words[1] = "open"
	}
	for _, r := range t.Missing(func(string) bool { return false }) {
		words = append(words, r.ID)
	}
	return strings.Join(words, " ")
}

func TestCaseAndPlaceSelectTheTerms(t *testing.T) {
	const island = "H32.22736"
	again := wizard.Answers{"again": "yes"}
	first := []byte(`{"why":"first"}`)
	plotIn := func(code string) []byte { return fmt.Appendf(nil, `{"commune":{"code":%q,"name":"Xã"}}`, code) }

	for name, c := range map[string]struct {
		Situation
		want string
	}{
		"no case":               {Situation{}, "5 open"},
		"a removed option":      {Situation{Chosen: wizard.Answers{"again": "maybe"}}, "5 open"},
		"chosen":                {Situation{Chosen: again}, "3 20000 report"},
		"by the form":           {Situation{Answers: []byte(`{"why":"lost"}`)}, "3 20000 report"},
		"the form goes first":   {Situation{Chosen: again, Answers: first}, "5 40000"},
		"on paper":              {Situation{Chosen: again, Channel: dossier.InPerson}, "3 20000 request card report"},
		"typed at the counter":  {Situation{Answers: first, Channel: dossier.InPerson}, "5 40000 card"},
		"by post":               {Situation{Channel: dossier.Postal}, "5 open request"},
		"an island's office":    {Situation{Chosen: again, Office: island}, "13 20000 report"},
		"a plot on the island":  {Situation{Answers: plotIn("22736")}, "15 open"},
		"a plot in the city":    {Situation{Answers: plotIn("22366"), Office: island}, "5 open"},
		"accepted without case": {Situation{Chosen: again, Answers: first, Office: island, Accepted: true}, "5 open"},
	} {
		if got := describe(Of(define(t, licence()), c.Situation)); got != c.want {
			t.Errorf("%s: terms = %q, want %q", name, got, c.want)
		}
	}
}

func TestAnAcceptedDossierKeepsItsTermsWithoutTheTable(t *testing.T) {
	kept := Of(define(t, licence()), Situation{Chosen: wizard.Answers{"again": "yes"}}).Case

	later := Of(Tables{}.Define(licence()), Situation{Accepted: true, Kept: kept})
	if got, want := describe(later), "3 20000 report"; got != want {
		t.Errorf("terms = %q, want %q", got, want)
	}
	if got := later.Procedure.Route[0].Budget; got != 12 {
		t.Errorf("budget = %d quarters, want 12", got)
	}
}

func TestAQuestionIsAskedWhereTheFormHasLostItsOption(t *testing.T) {
	if q := Of(define(t, licence()), Situation{}).Questions[0]; !q.InForm {
		t.Error("a question that the form answers is asked")
	}

	p := licence()
	p.Form = []byte(strings.Replace(string(p.Form), `"lost"`, `"mat"`, 1))
	got := Of(define(t, p), Situation{Answers: []byte(`{"why":"mat"}`)})
	if q := got.Questions[0]; q.InForm || !got.Unsure() {
		t.Errorf("question = %+v, want an open one", q)
	}
}

func TestTheCounterGoesOnWithAFormThatCannotBeRead(t *testing.T) {
	p := licence()
	p.Form = []byte(`{"type": "of a later version"}`)
	p.Requirements[0] = AsForm(p.Requirements[0])

	got := Of(define(t, p), Situation{Answers: []byte(`{"why":"lost"}`), Channel: dossier.InPerson})
	if want := "5 open request card"; describe(got) != want {
		t.Errorf("terms = %q, want %q", describe(got), want)
	}
}

func TestAQuestionIsOpenOnlyWhileItsAnswerMatters(t *testing.T) {
	d := define(t, licence())
	d.Questions = append(d.Questions, wizard.Question{ID: "urgent"})
	d.Rules.Limits[0].When["urgent"] = []string{"yes"}

	for again, want := range map[string]bool{"yes": true, "no": false} {
		urgent := Of(d, Situation{Chosen: wizard.Answers{"again": again}}).Questions[1]
		if urgent.Open != want {
			t.Errorf("again = %s: open = %v, want %v", again, urgent.Open, want)
		}
	}
}

func TestAProcedureWithoutRulesRecordsNoCase(t *testing.T) {
	if got := Of(Tables{}.Define(licence()), Situation{}).Case; got != nil {
		t.Errorf("case = %+v, want none", got)
	}
}

func TestWhoMustSignGetsNoPost(t *testing.T) {
	for why, sent := range map[summary.Why]bool{summary.Sign: false, summary.Collect: false, summary.Originals: true,
		"": true} {
		delivery := Of(Definition{Card: summary.Summary{Why: why}}, Situation{}).Delivery
		for _, wish := range []dossier.Delivery{{Method: dossier.ByPost}, {Method: dossier.AtDesk, Desk: "H32.01"}} {
			if got := delivery.Allows(wish); got != sent {
				t.Errorf("%q allows %v = %v, want %v", why, wish, got, sent)
			}
		}
	}
}

func TestLintNamesEachMistake(t *testing.T) {
	tables := catalogue.Tables{
		Procedures: []directory.Procedure{licence()}, Offices: []directory.Office{{Code: "H32.22736"}},
	}
	if found := Lint([]byte(licenceRules), tables); len(found) > 0 {
		t.Fatalf("sound rules: %+v", found)
	}

	for _, c := range []struct{ right, wrong string }{
		{`"uses"`, `"usage"`}, {`"shown"`, `"seen"`}, {`"card"`, `"passport"`}, {`"report"`, `"request"`},
		{`"Cấp mới"`, `"Cấp đổi"`}, {`"working_day"`, `"week"`}, {`"lost"`, `"torn"`}, {`"why"`, `"cause"`},
		{`"island"`, `"hills"`}, {`"commune"`, `"ward"`}, {`"H32.22736"`, `"H32.1"`}, {`"yes"`, `"oui"`},
		{`"again"`, `"anew"`}, {`"1.000001"`, `"1.000002"`},
	} {
		names := func(f catalogue.Finding) bool {
			said := strings.Join(f.Args, " ")
			return strings.Contains(said, strings.Trim(c.wrong, `"`)) || strings.Contains(said, strings.Trim(c.right, `"`))
		}
		found := Lint([]byte(strings.Replace(licenceRules, c.right, c.wrong, 1)), tables)
		if !slices.ContainsFunc(found, names) {
			t.Errorf("%s for %s: findings = %+v", c.wrong, c.right, found)
		}
	}
}

func TestTheEmbeddedCasesPassTheLint(t *testing.T) {
	state := khanhhoa.TwoTiers
	tables := catalogue.Tables{Procedures: state.Procedures(), Offices: state.Offices(), Annexes: state.Annexes()}
	cases, _ := directory.AnnexOn(tables.Annexes, Annex, "")
	for _, f := range Lint(cases.Body, tables) {
		t.Errorf("%s: %s %v", f.Path, f.Code, f.Args)
	}
}
