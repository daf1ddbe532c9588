package wizard_test

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier/wizard"
)

func TestAProcedureThatHasOnlyCasesAsksWhich(t *testing.T) {
	state := khanhhoa.TwoTiers
	tables := catalogue.Tables{Procedures: state.Procedures(), Annexes: state.Annexes(), On: today}
	annex, _ := directory.AnnexOn(tables.Annexes, wizard.Annex, today)
	for _, f := range wizard.Lint(annex.Body, tables) {
		t.Errorf("%s: %s", f.Path, f.Words("en"))
	}
	book, _ := wizard.Read(annex.Body)
	found := 0
	for _, p := range tables.Procedures {
		if !wizard.NeedsSomePaper(p) {
			continue
		}
		found++
		check, questions := book.CaseOf(p)
		requires := func(a wizard.Answers) bool {
			return slices.ContainsFunc(check.PapersFor(p, a), func(r directory.Requirement) bool { return !r.Optional })
		}
		if !slices.ContainsFunc(everyAnswer(questions), requires) {
			t.Errorf("%s: no answer asks for a document", p.Code)
		}
	}
	if found < 30 {
		t.Errorf("procedures that have only cases = %d, want at least 30", found)
	}
}
