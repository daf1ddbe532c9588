package builtin

import (
	"encoding/json"
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
)

const (
	birth    = "1.001193"
	marriage = "1.000894"
	sketch   = `{"type": "object", "properties": {"name": {"type": "string"}}}`
)

// asReleased is the State of 2025 with sketches as the forms of birth and marriage.
func asReleased() catalogue.Tables {
	have := published(khanhhoa.TwoTiers)
	for i, p := range have.Procedures {
		if p.Code == birth || p.Code == marriage {
			have.Procedures[i].Form = json.RawMessage(sketch)
		}
	}
	return have
}

func setAnnex(have catalogue.Tables, name, body string) {
	i := slices.IndexFunc(have.Annexes, func(a directory.Annex) bool { return a.Name == name })
	have.Annexes[i].Body = json.RawMessage(body)
}

// afterPublishing returns the tables after a publication of the State of 2025, and sees that a repeat changes nothing.
func afterPublishing(t *testing.T, have catalogue.Tables) catalogue.Tables {
	t.Helper()
	p, err := ToPublish(khanhhoa.TwoTiers, have, someDay)
	if err != nil {
		t.Fatal(err)
	}
	newest := have.Newest()
	for _, v := range p.Procedures {
		if v.Version > newest[v.Code].Version {
			have.Procedures = append(have.Procedures, v)
		}
	}
	have.Annexes, have.On = slices.Concat(have.Annexes, p.Annexes), someDay
	newest = have.Newest()
	again, _ := ToPublish(khanhhoa.TwoTiers, have, someDay)
	next := func(v directory.Procedure) bool { return v.Version > newest[v.Code].Version }
	if len(again.Annexes) > 0 || slices.ContainsFunc(again.Procedures, next) {
		t.Errorf("a repeat publishes %d annexes, or next versions", len(again.Annexes))
	}
	return have
}

func TestOnlyAnAnnexThatIsAsReleasedIsRenewed(t *testing.T) {
	defer func(real []string) { superseded = real }(superseded)
	superseded = []string{digest(json.RawMessage(`{"events":[],"checks":[]}`))}
	carried, _ := directory.AnnexOn(khanhhoa.TwoTiers.Annexes(), "guides", someDay)
	for body, want := range map[string]string{
		`{"checks": [], "events": []}`: string(carried.Body), `{"events": []}`: `{"events": []}`,
	} {
		have := asReleased()
		setAnnex(have, "guides", body)
		if a, _ := directory.AnnexOn(afterPublishing(t, have).Annexes, "guides", someDay); string(a.Body) != want {
			t.Errorf("%s has become %.40s", body, a.Body)
		}
	}
}

func TestOpenMarksGoOverToTheRenewedVersion(t *testing.T) {
	have := asReleased()
	setAnnex(have, catalogue.MarksAnnex, `{"marks": [{"procedure": "1.001193", "version": 1, "check": ["fee"]}]}`)
	have = afterPublishing(t, have)
	for code, want := range map[string][]catalogue.Mark{birth: {"fee", "form"}, marriage: {"form"}, "1.000028": nil} {
		if got := have.OpenMarks().Of(have.Newest()[code]); !slices.Equal(got, want) {
			t.Errorf("%s is marked %v, want %v", code, got, want)
		}
	}
}

func TestAProvinceThatCameThroughTheReformGetsTheOfficialForms(t *testing.T) {
	have := asReleased()
	first := published(khanhhoa.ThreeTiers).Newest()[birth]
	i := slices.IndexFunc(have.Procedures, func(p directory.Procedure) bool { return p.Code == birth })
	have.Procedures[i].Version, have.Procedures[i].Valid.From = 2, "2026-01-05"
	have.Procedures = append([]directory.Procedure{first}, have.Procedures...)
	if v := afterPublishing(t, have).Newest()[birth]; v.Version != 3 || v.Valid.From != someDay {
		t.Errorf("version %d from %s", v.Version, v.Valid.From)
	}
}

func TestAChangedProcedureKeepsItsFormAndIsNamed(t *testing.T) {
	have := asReleased()
	own := have.Newest()[birth]
	own.Version, own.Valid.From, own.Decision = 2, "2026-01-05", "Quyết định 1/QĐ-UBND"
	have.Procedures = append(have.Procedures, own)
	p, _ := ToPublish(khanhhoa.TwoTiers, have, someDay)
	if named := OwnForms(khanhhoa.TwoTiers, p, have); !slices.Equal(named, []string{birth}) {
		t.Errorf("named: %v", named)
	}
}
