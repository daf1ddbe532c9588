package wizard_test

import (
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier/wizard"
)

const today = "2026-12-01"

func builtin(t *testing.T) (wizard.Book, catalogue.Tables) {
	b, err := wizard.Read(wizard.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	return b, catalogue.Tables{Procedures: khanhhoa.Procedures(), On: today}
}

func everyAnswer(questions []wizard.Question) []wizard.Answers {
	if len(questions) == 0 {
		return []wizard.Answers{{}}
	}
	var out []wizard.Answers
	for _, a := range everyAnswer(questions[1:]) {
		for _, o := range questions[0].Choices() {
			a[questions[0].ID] = o.ID
			out = append(out, maps.Clone(a))
		}
	}
	return out
}

func TestEveryProcedureHasOneToFiveQuestionsAndFitsSomebody(t *testing.T) {
	written, tables := builtin(t)
	for _, book := range []wizard.Book{written, {}} {
		for _, p := range tables.Procedures {
			c, questions := book.CheckOf(p, wizard.MaxQuestions)
			fits := func(a wizard.Answers) bool { _, stops := c.StopFor(a); return !stops }
			if len(questions) < 1 || len(questions) > 5 || !slices.ContainsFunc(everyAnswer(questions), fits) {
				t.Errorf("%s: %d questions, or it fits nobody", p.Code, len(questions))
			}
		}
	}
}

func TestACheckIsMadeFromTheCasesOfThePapers(t *testing.T) {
	lost := directory.Text{VI: "Trường hợp bị mất"}
	p := directory.Procedure{Subjects: []string{"business"}, Requirements: []directory.Requirement{
		{ID: "a"}, {ID: "b", Optional: true, Note: lost}, {ID: "c", Optional: true, Note: lost},
	}}
	c, questions := wizard.Book{}.CheckOf(p, wizard.MaxQuestions)
	if _, stops := c.StopFor(wizard.Answers{"applicant": "citizen"}); !stops || len(questions) != 2 {
		t.Errorf("stops: %v; %v", stops, questions)
	}
	yes, no := c.PapersFor(p, wizard.Answers{"paper_b": "yes"}), c.PapersFor(p, wizard.Answers{"paper_b": "no"})
	if len(yes) != 3 || yes[2].Optional || len(no) != 1 {
		t.Errorf("with the case %v, without %v", yes, no)
	}
}

func TestOneAnswerReachesEveryFormThatNeedsIt(t *testing.T) {
	book, tables := builtin(t)
	e, _ := book.Event("death")
	joint := e.JointForm()
	for _, s := range e.StepsFor(nil) {
		if p, ok := tables.Newest()[s.Procedure]; ok {
			if err := joint.Add(s, p, today); err != nil {
				t.Fatal(err)
			}
		}
	}
	first := joint.Parts[0]
	posted := url.Values{first.Name("deceased_name"): {"Trần Văn Ba"}, first.Name("relation"): {"other"}}
	also := map[string]string{
		"2.000635": `"record":"death"`, "1.001731": `"relation":"relative"`, "1.010824": `"relation":"Người thân khác"`,
	}
	for _, part := range joint.Parts {
		b, wrong := part.Answers(posted)
		s := string(b)
		if wrong != nil || !strings.Contains(s, "Văn Ba") || !strings.Contains(s, also[part.Procedure.Code]) {
			t.Errorf("%s: %s, %v", part.Procedure.Code, s, wrong)
		}
	}
	posted.Set(first.Name("deceased_on"), "01/01/2030")
	if _, wrong := first.Answers(posted); len(wrong) != 1 || len(joint.Parts) != 7 {
		t.Errorf("a death in the future: %v; %d parts", wrong, len(joint.Parts))
	}
}

func TestChecksStopOnlyWhomTheConditionsExclude(t *testing.T) {
	book, tables := builtin(t)
	stops := func(code string, a wizard.Answers) bool {
		c, _ := book.CheckOf(tables.Newest()[code], wizard.MaxQuestions)
		_, stops := c.StopFor(a)
		return stops
	}
	if stops("1.001776", wizard.Answers{"group": "other"}) {
		t.Error("the allowance is refused to those whom the question does not list, such as carers")
	}
	if !stops("2.001263", wizard.Answers{"domestic": "yes", "adopter": "no"}) {
		t.Error("adoption is offered to somebody too young for it")
	}
}

func TestLint(t *testing.T) {
	_, tables := builtin(t)
	for _, f := range wizard.Lint(wizard.Builtin(), tables) {
		t.Errorf("built-in: %s: %s", f.Path, f.Words("en"))
	}
	for want, spoil := range map[catalogue.Fault]func(*wizard.Event){
		catalogue.AnnexID:        func(e *wizard.Event) { e.ID = "a/b" },
		catalogue.AnnexText:      func(e *wizard.Event) { e.Name.VI = "" },
		catalogue.AnnexCount:     func(e *wizard.Event) { e.Questions = append(e.Questions, "self", "poor") },
		catalogue.NotAsked:       func(e *wizard.Event) { e.Steps[0].When["parents"] = []string{"maried"} },
		catalogue.NotInCatalogue: func(e *wizard.Event) { e.Steps[0].Fixed = map[string]string{"child_sex": "x"} },
	} {
		book, _ := wizard.Read(wizard.Builtin())
		spoil(&book.Events[0])
		body, _ := json.Marshal(book)
		if found := wizard.Lint(body, tables); len(found) != 1 || found[0].Code != want {
			t.Errorf("%v, want %s", found, want)
		}
	}
}
