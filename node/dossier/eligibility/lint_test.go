package eligibility_test

import (
	"encoding/json"
	"strings"
	"sync"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	. "motcua/node/dossier/eligibility"
)

var tables = sync.OnceValue(func() catalogue.Tables {
	return catalogue.Tables{Procedures: khanhhoa.TwoTiers.Procedures()}
})

// Lint passes over lines that are the built-in ones, so each is changed a little here.
func TestTheBuiltInRulesNameOnlyWhatTheCatalogueHas(t *testing.T) {
	b := builtin(t)
	for i := range b.Sources {
		b.Sources[i].Procedures = append(b.Sources[i].Procedures, b.Sources[i].Procedures[0])
	}
	for i := range b.Rules {
		b.Rules[i].Basis, b.Rules[i].Unconfirmed = "x", ""
	}
	body, _ := json.Marshal(b)
	for _, f := range Lint(body, tables()) {
		t.Error(f.Path, f.Words("en"))
	}
}

func TestASlipInTheRulesIsNamed(t *testing.T) {
	all := tables()
	for _, x := range []struct {
		old, with, says string
		usable          bool
	}{
		{`"age": 75`, `"agee": 75`, "agee", false},
		{`"age": 75`, `"age": 75, "fact": "death"`, "either an age or a fact", false},
		{`"needs": ["poor"]`, `"needs": ["pooor"]`, "the fact pooor", false},
		{`"id": "pension_70"`, `"id": "pension_75"`, "repeated", false},
		{`"from": "2025-07-01"`, `"from": "01/07/2025"`, "valid needs", false},
		{`"done": "pension",`, ``, "give done", false},
		{`["self"]`, `["056150000001"]`, "no id of an option", false},
		{`"pension.age"`, `"pension.years"`, "1.014027: pension.years", true},
		{`"result": "permit"`, `"result": "licence"`, "1.013227: licence", true},
		{`"procedure": "1.014028"`, `"procedure": "1.999999"`, "1.999999", true},
	} {
		body, said := []byte(strings.Replace(string(Builtin()), x.old, x.with, 1)), ""
		for _, f := range Lint(body, all) {
			said += f.Words("en") + "\n"
		}
		if b, ok := Read(body); !strings.Contains(said, x.says) || ok != x.usable || !ok && len(b.Rules) > 0 {
			t.Errorf("%s: usable %v, and says %s", x.with, ok, said)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(Builtin(), []byte(`{"deceased":{"name":"A","born":"1940"},"death":{"day":"2026-11-02"}}`))
	f.Fuzz(func(_ *testing.T, body, answers []byte) {
		const on = "2026-12-01"
		b, _ := Read(body)
		d := Dossier{Chain: [32]byte{1}, Procedure: "1.000656", Answers: ReadAnswers(answers), Standing: Granted, Day: on}
		list := []Resident{{Name: "A", Identity: "056140000001", Born: "1940", Facts: []string{Poor}}}
		for _, c := range b.Cases(append(b.Listed(list, on), b.Facts(d, "")...), on) {
			c.Prefill(Known{Answers: d.Answers})
		}
	})
}
