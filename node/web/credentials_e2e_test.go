//go:build e2e

package web

import "testing"

func (w *entranceWorld) codeAfterAnotherPassword(t *testing.T) {
	owner := w.a.register(t, ownerName, "056190000771", "0905000771")
	owner.get("/en/account").link("/confirm/phone").fill("phone").submit("code", w.code(t, "84905000771")).sees()
	thief := w.forgets(t, "056190000771", "phone")
	code := w.code(t, "84905000771")
	owner.get("/en/account/password").submit("old", password, "new", nextPassword, "again", nextPassword).sees()
	thief.submit("code", code, "new", password, "again", password).says("has ended")
}
