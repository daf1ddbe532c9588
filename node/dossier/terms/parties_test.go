package terms

import (
	"fmt"
	"testing"
)

// formWith is a form with one question.
func formWith(id, question string) []byte {
	return fmt.Appendf(nil, `{"$schema": "https://json-schema.org/draft/2020-12/schema", "title": "Đơn",
		"type": "object", "additionalProperties": false, "properties": {%q: %s}}`, id, question)
}

func TestThePersonConcernedIsAPartyUnlessItIsAlwaysTheApplicant(t *testing.T) {
	for question, want := range map[string]int{
		`{"type": "string", "title": "Tên", "maxLength": 80}`:                                          1,
		`{"type": "string", "title": "Tên", "maxLength": 80, "x-about": "subject", "x-known": "name"}`: 0,
	} {
		p := licence()
		p.Form = formWith("person_name", question)
		d := Tables{}.Define(p)
		if d.form() == nil {
			t.Fatalf("%s cannot be read", question)
		}

		if got := len(Of(d, Situation{}).Parties()); got != want {
			t.Errorf("%s: parties = %d, want %d", question, got, want)
		}
	}
}
