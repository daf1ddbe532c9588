package terms

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/summary"
	"motcua/node/dossier/wizard"
)

const importDay directory.Date = "2026-11-24"

func importedEntry() catalogue.Entry {
	days := func(n uint16) directory.Limit { return directory.Limit{Amount: n, Unit: directory.WorkingDay} }
	e := catalogue.Entry{
		Code: "1.000001", Version: 1, Limit: days(8),
		Requirements: []directory.Requirement{{ID: "contract", Optional: true}, {ID: "deed", Optional: true}}}
	e.Longer = 10
	e.Cases = []catalogue.Case{
		{Name: "Cấp đổi", Limit: days(5)}, {Name: "Cấp lại", Limit: days(8)},
		{Name: "Mua bán", Documents: []string{"contract"}}, {Name: "Tặng cho", Documents: []string{"deed"}},
	}
	return e
}

func casesTable(procedures string) []directory.Annex {
	const island = `{"id": "island", "name": {"vi": "Đảo"}, "offices": ["H32.99"]}`
	body := `{"places": [` + island + `], "procedures": [` + procedures + `]}`
	return []directory.Annex{{Name: Annex, Body: []byte(body)}}
}

func TestTheCasesOfARecordSelectLimitAndDocuments(t *testing.T) {
	e := importedEntry()
	annexes := WithCases(nil, casesTable(""), []catalogue.Entry{e}, importDay)
	if len(annexes) != 1 {
		t.Fatalf("tables = %d, want 1", len(annexes))
	}

	tables := catalogue.Tables{Procedures: []directory.Procedure{e.Procedure}}
	tables.Offices = []directory.Office{{Code: "H32.99"}}
	if found := Lint(annexes[0].Body, tables); found != nil {
		t.Errorf("findings = %v", found)
	}

	d := TablesOn(annexes, importDay, summary.Book{}).Define(e.Procedure)
	chosen := wizard.Answers{"limit_1_000001": "1", "documents_1_000001": "4"}
	for office, want := range map[string]uint16{"H32.01": 5, "H32.99": 15} {
		got := Of(d, Situation{Day: importDay, Office: office, Chosen: chosen})
		if got.Procedure.Limit.Amount != want {
			t.Errorf("limit at %s = %d, want %d", office, got.Procedure.Limit.Amount, want)
		}
		if !slices.Equal(got.Case.Needs, []string{"deed"}) || !slices.Equal(got.Case.RulesOut, []string{"contract"}) {
			t.Errorf("needs %v, rules out %v", got.Case.Needs, got.Case.RulesOut)
		}
	}
}

func TestARecordChangesOnlyItsOwnRules(t *testing.T) {
	e := importedEntry()
	change := func(published []directory.Annex) []directory.Annex {
		return WithCases(nil, published, []catalogue.Entry{e}, importDay)
	}
	published := change(casesTable(""))

	if change(published) != nil {
		t.Error("the same record changes the table again")
	}
	if change(casesTable(`{"procedure": "1.000001"}`)) != nil {
		t.Error("a record replaces an editor's rules")
	}

	e.Details = catalogue.Details{}
	if change(published) != nil {
		t.Error("an entry that is of no record changes the table")
	}

	e.Cases = []catalogue.Case{}
	if book, _ := Read(change(published)[0].Body); len(book.Procedures)+len(book.Questions) > 0 {
		t.Errorf("a record without cases leaves %+v", book)
	}
}

func TestCasesLeaveOutADocumentThatIsRemovedOrRequiredOfEverybody(t *testing.T) {
	e := importedEntry()
	e.Requirements = []directory.Requirement{{ID: "deed"}}
	annexes := WithCases(nil, casesTable(""), []catalogue.Entry{e}, importDay)

	tables := catalogue.Tables{Procedures: []directory.Procedure{e.Procedure}}
	tables.Offices = []directory.Office{{Code: "H32.99"}}
	if found := Lint(annexes[0].Body, tables); found != nil {
		t.Errorf("findings = %v", found)
	}
}
