package tariff

import (
	"testing"

	"motcua/directory"
)

func TestTheDayOfADeathEarnsItsExemption(t *testing.T) {
	for _, c := range []struct {
		relief, answers string
		want            bool
	}{
		{"on_time", `{"death": {"day": "2026-11-10"}}`, true},
		{"on_time", `{"deceased_on": "2026-11-25", "death": 1}`, true},
		{"on_time", `{"death": {"day": "2026-11-09"}}`, false},
		{"on_time", `{"death": {"day": "2026-11-26"}}`, false},
		{"on_time", `{"death": {"day": "2026"}}`, false},
		{"on_time", `{}`, false},
		{"on_time_30", `{"death": {"day": "2026-11-09"}}`, true},
		{"30", `{"death": {"day": "2026-11-25"}}`, false},
		{"poor", `{"death": {"day": "2026-11-25"}}`, false},
	} {
		p := directory.Procedure{Code: "1.000656", Fees: []directory.Fee{{Amount: 8000}}}
		book := Book{Reliefs: []Relief{{Procedures: []string{p.Code}, ID: c.relief, Percent: 100}}}
		proposal := book.Propose(p, Case{On: "2026-11-25"}.WithAnswers([]byte(c.answers)))
		if got := proposal.Earned == c.relief; got != c.want {
			t.Errorf("%s with %s: earned = %v, want %v", c.relief, c.answers, got, c.want)
		}
	}
}
