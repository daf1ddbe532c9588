package meaning

import (
	"fmt"
	"strings"
	"testing"

	"motcua/directory/catalogue/tariff"
)

func TestReleasedSpellings(t *testing.T) {
	for question, want := range map[string]string{
		"deceased.name": "deceased_name", "veteran_name": "deceased_name", "deceased.paper.number": "deceased_identity",
		"death.day": DayOfDeath, "bride_id": "wife_identity", "worker": "person_name", "born": "person_born",
		"requester.relation": Relation, "parcel.site.commune": PlotCommune,
		"deceased": "", "boat_name": "", "certificate_number": "", "payout.holder": "",
	} {
		if got, _ := Of(question); got.ID != want {
			t.Errorf("meaning of %s = %q, want %q", question, got.ID, want)
		}
	}
}

func TestNoSpellingHasTwoMeanings(t *testing.T) {
	for _, m := range All() {
		for _, spelling := range m.spellings {
			if !Is(spelling, m.ID) {
				t.Errorf("%s means something else than %s", spelling, m.ID)
			}
		}
	}
}

func TestTariffsReadTheSameQuestions(t *testing.T) {
	counted := tariff.Case{}.WithAnswers(fmt.Appendf(nil, `{%q: 2, %q: 3}`, Copies, Pages))
	if want := (tariff.Case{Copies: 2, Pages: 3}); counted != want {
		t.Errorf("counts = %+v, want %+v", counted, want)
	}

	death, _ := Of(DayOfDeath)
	for _, id := range death.spellings {
		answers := fmt.Appendf(nil, `{%q: "2026-11-20"}`, id)
		if id != DayOfDeath {
			group, name, _ := strings.Cut(id, "_")
			answers = fmt.Appendf(nil, `{%q: {%q: "2026-11-20"}}`, group, name)
		}
		if got := (tariff.Case{}).WithAnswers(answers).Died; got != "2026-11-20" {
			t.Errorf("day of death in %s = %q", answers, got)
		}
	}
}
