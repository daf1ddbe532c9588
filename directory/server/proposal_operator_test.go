package server_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/command"
	"motcua/directory/server"
)

func TestAnOperatorsRequestBecomesAProposal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, a, _ := twoOffices(t)
		totp := directory.Factor{ID: "f", Kind: directory.TOTP, Secret: make([]byte, 20)}
		operators := map[string]command.By{}
		for _, login := range []string{"bao", "hoa"} {
			w.staff(login, grantOf(commune, directory.Operator))
			by := a.by(login, goodSum)
			fine[[]directory.Account](t)(a.AddFactor(a.as(by), by, totp, nil))
			operators[login] = command.By{Actor: directory.Actor{Office: commune, Account: by.Account}, Proof: by.Verifier}
		}
		post := func(operator, path string, q any) (out struct{ Proposal string }) {
			t.Helper()
			ctx := server.AskedBy(t.Context(), operators[operator])
			body, answer := bytes.NewReader(fine[[]byte](t)(json.Marshal(q))), httptest.NewRecorder()
			w.up["dir-1"].Admin().ServeHTTP(answer, httptest.NewRequestWithContext(ctx, http.MethodPost, path, body))
			if json.Unmarshal(answer.Body.Bytes(), &out) != nil {
				t.Fatalf("%s by %s: %s", path, operator, answer.Body)
			}
			return out
		}

		policy := directory.FactorPolicy{Rules: &directory.SecurityRules{TwoPersons: true}}
		must[directory.FactorPolicy](w, "dir-1", http.MethodPost, "/account/policy", policy)
		w.staff("nam", grantOf(commune, directory.DeskOfficer))
		if id := post("bao", "/account/reset", server.ResetRequest{Who: "nam"}).Proposal; id != "" {
			t.Errorf("the reset of a clerk waits as %s", id)
		}

		signs := []directory.Grant{grantOf(commune, directory.Signatory)}
		lan := directory.Account{ID: "lan", Login: "lan", Name: "Lan", Kind: directory.Staff, Grants: signs}
		for _, c := range []struct {
			path, action string
			request      any
		}{
			{"/account", "account", server.AccountRequest{Account: lan, Verifier: verifierOf(goodSum)}},
			{"/account/grants", "grant", server.GrantsRequest{Who: "nam", Add: signs}},
			{"/account/reset", "reset", server.ResetRequest{Who: "lan"}},
		} {
			id := post("bao", c.path, c.request).Proposal
			shown := string(must[json.RawMessage](w, "dir-1", http.MethodGet, "/proposal?id="+id, nil))
			for words, want := range map[string]bool{`"action":"` + c.action: true, "signatory": true, "argon2": false} {
				if strings.Contains(shown, words) != want {
					t.Errorf("has %s: want %t in %s", words, want, shown)
				}
			}
			post("hoa", "/proposal/approve", admin.Decision{ID: id})
		}
	})
}
