package server_test

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/client"
)

func TestARosterHasTheRulesOfItsOffice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, a, _ := twoOffices(t)
		rules := directory.RecommendedRules()
		rules.Networks = []directory.DeskNetwork{
			{Prefix: "10.0.0.0/24"}, {Office: commune, Prefix: "10.0.1.0/24"}, {Office: "H32.99", Prefix: "10.0.2.0/24"},
		}
		for _, p := range []directory.FactorPolicy{{Rules: &rules}, {}} { // the second must keep the rules
			must[directory.FactorPolicy](w, "dir-2", http.MethodPost, "/account/policy", p)
		}
		time.Sleep(time.Second) // of virtual time, for the followers

		got := fine[client.Roster](t)(a.Roster(t.Context(), commune)).Policy.Security()
		if got.DormantDays != rules.DormantDays {
			t.Errorf("dormant days = %d, want %d", got.DormantDays, rules.DormantDays)
		}
		if len(got.Networks) != 2 {
			t.Errorf("networks = %v, want none of another office", got.Networks)
		}
		if !got.TwoPersons {
			t.Errorf("rules = %+v", got)
		}
	})
}
