//go:build e2e

package web

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/store/peer/vouched"
)

func (w *entranceWorld) ownerStopsARecovery(t *testing.T) {
	const number = "056190000311"
	w.b.register(t, ownerName, number, "0905000311")
	desk := w.a.desk(t, "desk").get("/en/desk/identity").submit("identity", number).sees("… 311")
	w.seconded(desk.submit("name", ownerName, "do", "reset", "seen", "desk"))
	taker := w.useDeskCode(t, desk, number).sees("waiting period")
	taker.get("/en/account/profile").submit("phone", "0905000312").says("cannot change its contacts")
	w.b.signIn(t, number, nextPassword).sees("waiting period").get("/en/account").isAt("/en/sign-in")

	(&node{Office: w.b.Office()}).doJob(t, "behalf/relay")
	code := ""
	for code == "" && len(w.told) > 0 {
		if m := <-w.told; m.To == "84905000311" {
			code = regexp.MustCompile(`\w{4}(-\w{4}){3}`).FindString(m.Text)
		}
	}
	owner := w.b.browser(t).get("/en/forgot").link("/stop").submit("code", "AAAA").says("is wrong")
	owner.submit("code", code).sees("is stopped").submit("login", number, "password", password).sees(ownerName)
	w.a.signIn(t, number, nextPassword).says("is not right")

	status := httptest.NewRecorder()
	w.directory.ServeHTTP(status, httptest.NewRequest(http.MethodGet, "/status", nil))
	if !strings.Contains(status.Body.String(), `"undone"`) {
		t.Errorf("the status has no alarm: %s", status.Body)
	}
}

func (w *entranceWorld) strangersAreMasked(t *testing.T) {
	const number, phone = "056190000321", "0905000321"
	ctx, a, b := vouched.Naming(t.Context(), ownerName, number), w.a.Office(), w.b.Office()
	owner := w.a.register(t, ownerName, number, phone, "email", "masked@example.vn", "login", phone)
	found, errFound := b.Proofs.Holder(ctx, number)
	read, errRead := b.Proofs.Current(ctx, found.ID)
	must(t, errFound, errRead)
	for _, got := range []directory.Account{found, read} {
		if got.Phone+got.Email != "" || got.Login == phone {
			t.Errorf("another office reads %q, %q and %q", got.Phone, got.Email, got.Login)
		}
	}
	owner.atSite(w.b.url).get("/en/account").sees("masked@example.vn")

	owner.get("/en/account/profile").submit("email", "other@example.vn")
	read, errRead = b.Proofs.Current(ctx, found.ID)
	must(t, errRead)
	if got := b.Proofs.WithContacts(ctx, read, directory.ForContacts); got.Email != "other@example.vn" {
		t.Errorf("a notice would go to %q", got.Email)
	}
	owner.get("/en/account/history").sees("An office read the contacts")

	claim := reuse.ClaimAtDesk(directory.Account{ID: "desk"}, dossier.Applicant{Name: ownerName, Identity: number})
	if _, err := b.Whom.Holder.List(ctx, string(a.Code), claim); directory.CodeOf(err) != directory.Exhausted {
		t.Errorf("a list that was not declared: %v", err)
	}
	a.Proofs.Declare(a.Accounts.WithPassword(ctx, "desk", password), directory.ForList, number)
	_, err := b.Whom.Holder.List(ctx, string(a.Code), claim)
	must(t, err)
}
