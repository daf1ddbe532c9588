//go:build e2e

package web

import (
	"encoding/json"
	"testing"

	"motcua/directory"
	dirserver "motcua/directory/server"
	"motcua/node/testkit/officetest"
)

// resetByProvince issues a code at the directory, and uses it.
func (w *entranceWorld) resetByProvince(n *node, login string) *browser {
	var issued struct{ Code string }
	must(w.t, json.Unmarshal(w.order(w.directory, "/account/reset", map[string]string{"who": login}), &issued))
	b := n.browser(w.t).get("/en/desk/reset")
	b.fill("/reset", "login", login, "code", issued.Code, "new", password, "again", password)
	return b.fill("/desk/sign-in", "login", login, "password", password)
}

func TestBehalfAResetSignatoryWaitsForAColleague(t *testing.T) {
	w := newEntranceWorld(t)
	n := &node{Office: w.a.Office(), url: w.a.url}
	n.doJob(t, "behalf/staff")
	n.officer(t, "signatory").get(confirmationsPage).sees("Nothing waits")

	head := w.resetByProvince(n, "signatory").sees("was reset", "Cán bộ desk", "Cán bộ admin")
	head.get(confirmationsPage).isAt("/en/desk/resume").enter().says("No second officer has confirmed")

	w.resetByProvince(n, "desk").get(confirmationsPage).sees("Nothing waits")
	w.order(w.directory, "/account", dirserver.AccountRequest{
		Verifier: officetest.MustOf(passwords.Hash(t.Context(), password)),
		Account: directory.Account{
			ID: "later", Login: "later", Kind: directory.Staff, Name: "Cán bộ later",
			Grants: []directory.Grant{{Office: commune, Role: directory.Signatory}},
		},
	})
	n.Accounts.RefreshStaff(t.Context())
	n.doJob(t, "behalf/staff")
	n.officer(t, "later").get(confirmationsPage).sees("Nothing waits")

	head.get("/en/desk").confirmedBy(n.officer(t, "admin")).get(confirmationsPage).sees("Nothing waits")
	head.get("/en/desk/account/history").sees("Cán bộ signatory, confirmed by Cán bộ admin")
	w.resetByProvince(n, "signatory").isAt("/en/desk/resume")
}
