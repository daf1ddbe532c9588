package web

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/web/site"
)

// TestForgedCitizenIsSeen: a session that another office's node has made up opens nothing. One that the applicant
// began there is on her page, with the name of that office.
func TestForgedCitizenIsSeen(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	here := p.nodes[commune]
	hai := here.registered(t, "hai")
	code := file(t, hai, "")
	if hai.get("/vi/dossiers/" + code); strings.Contains(hai.text(), "đăng nhập tại") {
		t.Error("the applicant's own look at home is told apart")
	}
	victim := directory.Account{ID: p.Accounts["hai"].ID, Kind: directory.Citizen, Name: "x"}
	here.forged(t, p.nodes[island], victim, site.CitizenCookie).get("/vi/dossiers/" + code).omits("to khai.pdf")
	away := p.nodes[island].browser(t).get("/vi/sign-in").fill("/sign-in", "login", "hai", "password", password)
	away.at(here).get("/vi/dossiers/" + code).sees("to khai.pdf")
	hai.get("/vi/dossiers/" + code).sees("dịch vụ công · đăng nhập tại Ủy ban nhân dân thị trấn Trường Sa")
	if strings.Contains(hai.text(), "citizen") {
		t.Error("the name of a kind of account is shown")
	}
}
