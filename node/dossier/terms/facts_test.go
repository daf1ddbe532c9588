package terms

import (
	"encoding/json"
	"strings"
	"testing"

	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier"
	"motcua/node/dossier/wizard"
)

func TestEveryAnswerIsStatedWithoutItsQuestion(t *testing.T) {
	facts := map[string]string{}
	for _, annex := range khanhhoa.TwoTiers.Annexes() {
		var book struct{ Questions []wizard.Question }
		if json.Unmarshal(annex.Body, &book) != nil {
			continue
		}
		for _, q := range book.Questions {
			for _, o := range q.Choices() {
				fact := factOf(dossier.CaseAnswer{ID: q.ID, Option: o.ID, Question: q.Text, Chosen: o.Text})
				if facts[q.ID+"/"+o.ID] = fact; strings.Contains(fact, "?") || strings.HasPrefix(fact, "Ông/bà") {
					t.Errorf("%s/%s: %s", q.ID, o.ID, fact)
				}
			}
		}
	}

	for id, want := range map[string]string{
		"born_abroad/yes":        "Trẻ sinh ở nước ngoài",
		"born_abroad/no":         "",
		"seagoing/yes":           "Phương tiện là tàu biển",
		"land_transfer/transfer": "Trường hợp: Mua bán, tặng cho, thừa kế, đổi đất hoặc góp vốn",
	} {
		if got, asked := facts[id]; !asked || got != want {
			t.Errorf("%s = %q, want %q", id, got, want)
		}
	}
}
