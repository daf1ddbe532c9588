package localterms_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/dossier/localterms"
)

func sample() localterms.Entry {
	return localterms.Entry{
		Code: "1.099990", Name: directory.Text{VI: "Cấp phép thả diều"}, Field: "culture", Level: "commune",
		Decision: "1/QĐ-UBND", Result: "Giấy phép", Limit: directory.Limit{Amount: 3, Unit: directory.Day},
		Documents: []localterms.Document{{Name: "Đơn", Originals: 1}}, Fee: 5000,
	}
}

// Signed submissions and events hold these.
func TestTheVersionAndTheIDsOfAnEntryNeverChange(t *testing.T) {
	e := sample()
	p := e.Procedure()
	if want := uint32(2140775366); p.Version != want {
		t.Errorf("version = %d, want %d", p.Version, want)
	}

	ids := []string{p.Requirements[0].ID}
	for _, s := range p.Route {
		ids = append(ids, s.ID)
	}
	if want := []string{"entered_1", "check", "decide", "return"}; !slices.Equal(ids, want) {
		t.Errorf("ids = %v, want %v", ids, want)
	}
}

func TestAnEntryIsBounded(t *testing.T) {
	if e := sample(); e.Validate() != nil {
		t.Fatal(e.Validate())
	}

	for name, spoil := range map[string]func(*localterms.Entry){
		"code":           func(e *localterms.Entry) { e.Code = "1.0999900" },
		"long name":      func(e *localterms.Entry) { e.Name.EN = strings.Repeat("a", 6001) },
		"no field":       func(e *localterms.Entry) { e.Field = "" },
		"no text":        func(e *localterms.Entry) { e.Decision = "\xff" },
		"long limit":     func(e *localterms.Entry) { e.Limit.Amount = localterms.MaxLimit + 1 },
		"no unit":        func(e *localterms.Entry) { e.Limit.Unit = "" },
		"two fees":       func(e *localterms.Entry) { e.FeeByRule = true },
		"no documents":   func(e *localterms.Entry) { e.Documents = nil },
		"many documents": func(e *localterms.Entry) { e.Documents = slices.Repeat(e.Documents, localterms.MaxDocuments+1) },
		"no copies":      func(e *localterms.Entry) { e.Documents[0].Originals = 0 },
	} {
		e := sample()
		spoil(&e)
		if e.Validate() == nil {
			t.Errorf("%s: the entry is valid", name)
		}
	}
}
