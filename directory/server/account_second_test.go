package server_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/server"
)

func TestOneOperatorDoesNotReplaceBothPasswordAndFactor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, a, _ := twoOffices(t)
		totp := directory.Factor{ID: "f", Kind: directory.TOTP, Secret: make([]byte, 20)}
		for login, role := range map[string]directory.Role{
			"nam": directory.Specialist, "bao": directory.Operator, "hoa": directory.Operator,
		} {
			w.staff(login, grantOf(commune, role))
			by := a.by(login, goodSum)
			fine[[]directory.Account](t)(a.AddFactor(a.as(by), by, totp, nil))
		}
		post := func(operator, path string, want int) {
			t.Helper()
			by := a.by(operator, goodSum)
			actor := directory.Actor{Office: commune, Account: by.Account}
			ctx := server.AskedBy(t.Context(), command.By{Actor: actor, Proof: by.Verifier})
			body, answer := strings.NewReader(`{"who": "nam", "factor": "f"}`), httptest.NewRecorder()
			w.up["dir-1"].Admin().ServeHTTP(answer, httptest.NewRequestWithContext(ctx, http.MethodPost, path, body))
			if answer.Code != want {
				t.Fatalf("%s by %s = %d, want %d: %s", path, operator, answer.Code, want, answer.Body)
			}
		}
		post("bao", "/account/reset", http.StatusOK)
		post("bao", "/account/factor/remove", http.StatusForbidden)
		post("hoa", "/account/factor/remove", http.StatusOK)
		post("hoa", "/account/reset", http.StatusForbidden)
		must[server.ResetAnswer](w, "dir-1", http.MethodPost, "/account/reset", server.ResetRequest{Who: "nam"})
	})
}
