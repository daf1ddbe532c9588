package server_test

import (
	"errors"
	"fmt"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/server"
)

func TestAnAdminMakesColleaguesWithinWhatTheProvinceAllows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, a, b := twoOffices(t)
		w.staff("chief", grantOf(commune, directory.Admin))
		time.Sleep(time.Second) // until every server knows
		chief, desk := a.by("chief", goodSum), grantOf(commune, directory.DeskOfficer)
		add := func(at *node, by client.By, id, login string, g directory.Grant) error {
			made, err := at.AddColleague(at.as(by), by, directory.Account{
				ID: directory.AccountID(id), Login: login, Kind: directory.Staff, Name: "Hoa",
				Verifier: verifierOf(goodSum), Grants: []directory.Grant{g},
			})
			if err == nil && !made[0].MustChange {
				t.Errorf("%s may keep the first password", login)
			}
			return err
		}
		for what, err := range map[string]error{
			"no admin":          add(a, a.by("officer", goodSum), "x", "hoa", desk),
			"at another office": add(b, chief, "x", "hoa", grantOf(other, directory.DeskOfficer)),
			"for another":       add(a, chief, "x", "hoa", grantOf(other, directory.DeskOfficer)),
			"a signatory":       add(a, chief, "x", "hoa", grantOf(commune, directory.Signatory)),
			"an admin":          add(a, chief, "x", "hoa", grantOf(commune, directory.Admin)),
		} {
			denied(t, what, directory.Denied, err)
		}
		denied(t, "a citizen's login", directory.Conflict, add(a, chief, "x", "nguyenvana", desk))
		denied(t, "another's id", directory.Conflict, add(a, chief, string(chief.Account), "hoa", desk))

		body := fmt.Appendf(nil, `{"roles":["desk"],"most":9,"offices":{%q:3}}`, commune)
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", server.Publication{
			Annexes: []directory.Annex{{Name: directory.StaffingAnnex, Body: body}},
		})
		denied(t, "a role held back", directory.Denied,
			add(a, chief, "x", "hoa", grantOf(commune, directory.Specialist)))
		if err := errors.Join(add(a, chief, "x", "hoa", desk), add(a, chief, "x", "hoa", desk)); err != nil {
			t.Fatal(err)
		}
		denied(t, "the fourth", directory.Invalid, add(a, chief, "y", "lan", desk))
	})
}
