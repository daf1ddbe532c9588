package printtemplate

import (
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier/letter"
)

type published string

func (p published) Annex(string, directory.Date) (directory.Annex, bool) {
	return directory.Annex{Body: []byte(p)}, true
}

func TestTheFormsFollowTheCirculars(t *testing.T) {
	for day, want := range map[directory.Date]string{
		"2025-09-14": "Mẫu số 05, Thông tư số 01/2018/TT-VPCP", "2025-09-15": "Mẫu số 06, Thông tư số 03/2025/TT-VPCP",
		"2026-10-09": "Mẫu số 06, Thông tư số 03/2025/TT-VPCP", "2026-10-10": "Mẫu số 07, Thông tư số 13/2026/TT-BTP",
	} {
		s := BuiltinOn(day)
		if got := s.Fill(letter.Control, letter.Head{}, day.Time(), nil, nil).Form; got != want {
			t.Errorf("%s: the control slip is %q", day, got)
		}
		for _, k := range letter.Kinds() {
			if faults := s.faults(k, s.Forms[k]); faults != nil {
				t.Errorf("%s: %v", day, faults)
			}
		}
	}
}

func TestLintNamesFaultsAndWhatIsUnconfirmed(t *testing.T) {
	for _, c := range []struct {
		old, new, path string
		code           catalogue.Fault
	}{
		{"", "", "forms.extend.title", catalogue.Unconfirmed},
		{"{n}/PXL", "1/PXL", "forms.extend.number", catalogue.BadAnnex},
		{"{serial}/PKS", "{n}/PKS", "forms.control.number", catalogue.BadAnnex},
		{"{code}", "{cod}", "forms.receipt.subtitle", catalogue.BadAnnex},
		{"{code}", "[{code}", "forms.receipt.subtitle", catalogue.BadAnnex},
		{"{due}", "sớm", "forms.receipt", catalogue.BadAnnex},
		{`"cover"`, `"covers"`, "forms.covers", catalogue.BadAnnex},
		{"Natural disaster or force majeure.", " ", "english", catalogue.BadAnnex},
		{`"bold"`, `"fat"`, "", catalogue.BadAnnex},
	} {
		found := Lint([]byte(strings.Replace(string(Builtin()), c.old, c.new, 1)), catalogue.Tables{On: "2026-11-25"})
		named := slices.ContainsFunc(found, func(f catalogue.Finding) bool {
			return f.Path == c.path && f.Code == c.code
		})
		if !named || c.old == "" && catalogue.Count(found, catalogue.Error) > 0 {
			t.Errorf("%q for %q: %v", c.new, c.old, found)
		}
	}
}

func TestAFormOfALaterVersionGivesWayToTheBuiltInOne(t *testing.T) {
	s, err := On(published(`{"basis": "B", "colour": 1, "forms": {"9a": {},
		"stop": {"title": "T", "lines": [{"text": "{code} {later}"}]},
		"refuse": {"title": "T", "lines": [{"text": "{reason}[ ({phone})] {email}"}]}}}`), "2027-01-01")
	if err == nil || s.Forms[letter.Stop].Title == "T" {
		t.Errorf("a form with an unknown value is used: %v", err)
	}
	f := s.Fill(letter.Refuse, letter.Head{}, time.Time{}, Values{"reason": "[{name}]", "name": "An"}, nil)
	if f.Blocks[0].Text != "[{name}] "+Dots || f.Shown["name"] != "" {
		t.Errorf("%+v", f)
	}
}

// FuzzText holds that a text which passes the lint is printed without a brace or bracket left.
func FuzzText(f *testing.F) {
	f.Add("a[, {phone}] {p}", "{name}[{email}]")
	f.Add("{p}", "{p}{p}")
	f.Fuzz(func(t *testing.T, line, phrase string) {
		form := Form{Title: "T", Lines: []Line{{Label: "{reason}", Text: line}}}
		s := Set{Phrases: map[string]string{"p": phrase}, Forms: map[letter.Kind]Form{letter.Refuse: form}}
		if s.faults(letter.Refuse, form) != nil {
			return
		}
		got := s.Fill(letter.Refuse, letter.Head{}, time.Time{}, Values{"name": "An"}, nil).Text()
		if strings.ContainsAny(got, "{}[]") {
			t.Error(got)
		}
	})
}

func TestEveryStandardReasonHasItsEnglish(t *testing.T) {
	const day = "2026-10-10"
	s, err := On(published(`{"basis": "1/QĐ", "english": {"Bão.": "A storm."}}`), day)
	if err != nil {
		t.Fatal(err)
	}

	for kind, f := range s.Forms {
		for _, reason := range f.Reasons {
			if s.English[reason] == "" {
				t.Errorf("%s: %q is not translated", kind, reason)
			}
		}
	}
	if got := s.English["Bão."]; got != "A storm." {
		t.Errorf("the province's own reason = %q", got)
	}
	if got := BuiltinOn(day).English["Bão."]; got != "" {
		t.Errorf("the built-in set has taken %q from a published one", got)
	}
}

func TestADeskThatIsAnOfficeIsNamedOnce(t *testing.T) {
	const desk = "Trung tâm Phục vụ hành chính công"
	s := BuiltinOn("2027-01-04")
	for _, k := range letter.Kinds() {
		got := s.Fill(k, letter.Head{Name: desk + " tỉnh Khánh Hòa"}, time.Unix(0, 0), nil, nil).Text()
		if strings.Contains(got, desk+", "+desk) {
			t.Errorf("%s: %s", k, got)
		}
	}

	got := s.Fill(letter.Receipt, letter.Head{Name: "Ủy ban nhân dân xã Diên An"}, time.Unix(0, 0), nil, nil).Text()
	if !strings.Contains(got, desk+", Ủy ban nhân dân xã Diên An") {
		t.Errorf("a ward's slip: %s", got)
	}
}
