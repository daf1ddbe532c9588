package prefill_test

import (
	"testing"

	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
)

func TestADateOfThePaperIsTheDayOnWhichTheCardWasIssued(t *testing.T) {
	f, err := form.Compile([]byte(`{"type":"object","additionalProperties":false,"properties":{
		"day":{"type":"string","format":"date","title":"Ngày cấp","x-about":"subject","x-known":"paper"}}}`))
	if err != nil {
		t.Fatal(err)
	}
	for _, issued := range []string{"", "2024-08-14"} {
		var p prefill.Person
		p.Identity, p.Card.Issued = "056190000001", issued
		if got := prefill.Known(f, p, nil)["day"]; got != issued {
			t.Errorf("day = %q, want %q", got, issued)
		}
	}
}
