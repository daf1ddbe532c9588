package retention_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/store"
	"motcua/node/store/retention"
)

// published is a catalogue with annexes, in which a procedure's version 1 is of civil status.
type published []directory.Annex

func (p published) Annex(name string, on directory.Date) (directory.Annex, bool) {
	return directory.AnnexOn(p, name, on)
}

func (published) Procedure(code string, version uint32) (directory.Procedure, bool) {
	return directory.Procedure{Code: code, Field: "civil_status"}, version == 1
}

func at(day directory.Date) int64 { return day.Time().UnixMilli() }

func TestADossierHasTheTermOfItsProcedureOrOfHowItEnded(t *testing.T) {
	s := retention.On(published{}, "2026-06-01")
	for name, c := range map[string]struct {
		row   store.Row
		class string
		until directory.Date
	}{
		"returned": {
			store.Row{Procedure: "2.001035", Code: "c", Status: "returned"}, "certified_transactions", "2046-12-31",
		},
		"a variant": {
			store.Row{Procedure: "2.000884.H32", Code: "c", Status: "returned"}, "certified_signatures", "2028-12-31",
		},
		"open":      {store.Row{Procedure: "2.000884", Code: "c", Status: "done"}, "certified_signatures", ""},
		"refused":   {store.Row{Procedure: "2.001035", Status: "refused"}, "not_accepted", "2028-12-31"},
		"withdrawn": {store.Row{Procedure: "2.001035", Status: "stopped"}, "not_accepted", "2028-12-31"},
		"stopped":   {store.Row{Procedure: "2.001035", Code: "c", Status: "stopped"}, "stopped", "2028-12-31"},
		"stopped after an entry in a register": {
			store.Row{Procedure: "2.001035", Code: "c", Status: "stopped", Entered: true},
			"certified_transactions", "2046-12-31",
		},
		"stopped after a decision": {
			store.Row{Procedure: "2.001035", Code: "c", Status: "stopped", Decided: 1}, "certified_transactions", "2046-12-31",
		},
	} {
		c.row.Updated = at("2026-01-01")
		if got := s.Dossier(c.row); got.Class.ID != c.class || got.Until != c.until {
			t.Errorf("%s: %q until %q, want %q until %q", name, got.Class.ID, got.Until, c.class, c.until)
		}
	}
	birth := s.Dossier(store.Row{Procedure: "1.001193", ProcVersion: 1, Code: "c", Status: "returned", Updated: 1})
	if !birth.Class.Permanent || birth.Over("9999-12-31") {
		t.Errorf("a birth: %+v", birth)
	}
	if term := s.Year(retention.Outgoing, 1990); term.Class.ID != "" || term.Over("9999-12-31") {
		t.Errorf("a book without a class: %+v", term)
	}
	if term := s.Year(retention.Looks, 2026); term.Over("2027-12-31") || !term.Over("2028-01-01") {
		t.Errorf("a look of 31 December 2026 is kept until %s", term.Until)
	}
}

func TestAScheduleThatCannotBeReadKeepsEverything(t *testing.T) {
	class := `{"id":"a","name":{"vi":"A"},"basis":"b","books":["refused"],"days":30`
	annexes := published{
		{Name: retention.Annex, From: "2027-01-01", Body: []byte(`{"classes":[` + class + `}]}`)},
		{Name: retention.Annex, From: "2028-01-01", Body: []byte(`{"classes":[` + class + `,"unless":"later"}]}`)},
	}
	row := store.Row{Status: "refused", Updated: at("2026-03-01")}
	for day, want := range map[directory.Date]directory.Date{
		"2026-12-31": "2028-12-31", "2027-01-01": "2026-03-31", "2028-01-01": "",
	} {
		s := retention.On(annexes, day)
		if got := s.Dossier(row).Until; got != want || s.DraftDays() != 60 {
			t.Errorf("on %s: until %q, want %q; drafts %d days", day, got, want, s.DraftDays())
		}
	}
}

func TestLintRefusesPeriodsThatTheLawDoesNotAllow(t *testing.T) {
	for change, want := range map[string]string{
		`"years":1,"procedures":["9.000001"]`:  "at least 2",
		`"days":900,"fields":["land"]`:         "at least 2",
		`"years":71`:                           "at most 70",
		`"days":-1`:                            "above zero",
		`"years":5,"permanent":true`:           "one of years",
		`"days":365,"books":["journals"]`:      "12 months",
		`"years":5,"procedures":["2.000884"]`:  "has a class already",
		`"years":5,"books":["letters"]`:        "no book is named",
		`"permanent":true,"books":["drafts"]`:  "60 to 366 days",
		`"years":5,"books":["outgoing"],"x":1`: "unknown field",
		`"years":5,"books":["outgoing"]`:       "",
	} {
		class := `{"id":"own","name":{"vi":"Riêng"},"basis":"12/QĐ-UBND",` + change + `},`
		body := strings.Replace(string(retention.Builtin()), "[", "["+class, 1)
		var errors []string
		for _, f := range retention.Lint([]byte(body), catalogue.Tables{}) {
			if f.Code.Severity() == catalogue.Error {
				errors = append(errors, f.Words("en"))
			}
		}
		if got := strings.Join(errors, "; "); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: %q, want %q", change, got, want)
		}
	}
}

func TestTheEditorIsToldWhatHasNoClassAndWhatIsUnconfirmed(t *testing.T) {
	tables := catalogue.Tables{On: "2026-06-01", Procedures: []directory.Procedure{
		{Code: "1.000001", Version: 1, Field: "land"}, {Code: "1.000002", Version: 1, Field: "land"},
		{Code: "2.000884", Version: 1, Field: "authentication"},
	}}
	var got []string
	for _, f := range retention.Lint(retention.Builtin(), tables) {
		got = append(got, string(f.Code)+" "+strings.Join(f.Args, " "))
	}
	for _, want := range []string{
		"no-retention land 2", "book-kept outgoing", "book-kept complaints", "unconfirmed quy chế lưu trữ của tỉnh",
	} {
		if !slices.Contains(got, want) {
			t.Errorf("no %q in %q", want, got)
		}
	}

	entries := []catalogue.Entry{{Procedure: tables.Procedures[2]}}
	retention.Label(entries, tables)
	retention.CheckLabels(entries, tables)
	if b, _ := json.Marshal(entries); !strings.Contains(string(b), `"retention":"certified_signatures"`) {
		t.Errorf("exported as %s", b)
	}
	entries[0].Retention = "accounting"
	if retention.CheckLabels(entries, tables); len(entries[0].Found) != 1 {
		t.Errorf("an edited class gives %v", entries[0].Found)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(retention.Builtin())
	f.Add([]byte(`{"classes":[{"id":"a","name":{"vi":"A"},"basis":"b","days":1,"books":["looks"]}]}`))
	f.Fuzz(func(t *testing.T, body []byte) {
		retention.Lint(body, catalogue.Tables{})
		if retention.Read(body).Year(retention.Looks, 2026).Over("2027-12-31") {
			t.Error("a log ends within twelve months")
		}
	})
}
