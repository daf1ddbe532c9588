//go:build e2e

package web

import (
	"net/http"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/admin"
	dirserver "motcua/directory/server"
	"motcua/node/testkit/officetest"
)

func TestTheHeadReviewsWhatWasTypedAtAShell(t *testing.T) {
	const signatories, tokens = "Signatories added directly", "Tokens issued to replace"
	w := newEntranceWorld(t)
	n := &node{Office: w.a.Office(), url: w.a.url}
	shell := http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		r.Header.Set("Content-Type", "application/json")
		w.directory.ServeHTTP(rw, r.WithContext(admin.WithShell(r.Context(), admin.Shell{User: "root"})))
	})
	hire := func(login string, office directory.OfficeCode, role directory.Role) {
		w.order(shell, "/account", dirserver.AccountRequest{
			Verifier: officetest.MustOf(passwords.Hash(t.Context(), password)),
			Account: directory.Account{
				ID: directory.AccountID("id-" + login), Login: login, Kind: directory.Staff, Name: "Cán bộ " + login,
				Grants: []directory.Grant{{Office: office, Role: role}},
			},
		})
	}

	time.Sleep(time.Second) // the second of the enrolment belongs to the office's setting up
	hire("clerk", commune, directory.DeskOfficer)
	hire("elsewhere", district, directory.Signatory)
	hire("minh", commune, directory.Signatory)
	w.order(shell, "/account/delegate", dirserver.DelegateRequest{
		From: "signatory", To: "clerk", Decision: "12/QĐ",
		Grant: directory.Grant{
			Office: commune, Role: directory.Signatory,
			Valid: directory.Period{From: n.Today(), To: n.Today().AddDays(7)},
		},
	})
	w.order(shell, "/token", dirserver.TokenRequest{Office: commune, Replace: true})
	for deadline := time.Now().Add(time.Minute); !hasToken(n.Accounts.ShellChanges()) && time.Now().Before(deadline); {
		time.Sleep(200 * time.Millisecond) // the history follows the command
		n.Accounts.RefreshStaff(t.Context())
	}
	if got := n.Accounts.ShellChanges(); len(got) != 3 {
		t.Fatalf("the office is told of %+v, want 3 commands", got)
	}
	n.doJob(t, "behalf/reviews")

	head := n.officer(t, "signatory").get("/en/desk").sees(signatories, tokens).get(confirmationsPage)
	head.sees("Cán bộ minh (minh)", "(signatory) → Cán bộ clerk (clerk)", "root@dir-1")
	n.officer(t, "minh").get(confirmationsPage).sees(tokens).omits("(minh)").fill("/confirmations").fill("/confirmations")

	for range 3 {
		head.get("/en/desk").sees(tokens).get(confirmationsPage).fill("/confirmations")
	}
	n.doJob(t, "behalf/reviews")
	head.get("/en/desk").omits(signatories).omits(tokens)
}

func hasToken(lines []directory.Operation) bool {
	return len(lines) > 0 && lines[len(lines)-1].Command == "issue token"
}
