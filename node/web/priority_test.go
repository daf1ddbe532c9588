package web

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"motcua/directory"
	"motcua/node/web/site"
)

func TestOnlySignedInStaffGoFirst(t *testing.T) {
	p := newProvince(t)
	here := p.nodes[commune]
	h, err := site.NewHost(here.Office, here.tables(nil))
	must(t, err)

	issue := func(by *node, kind directory.AccountKind) string {
		token, err := by.Issue(directory.Account{ID: "id-xa", Kind: kind})
		must(t, err)
		return token
	}
	goesFirst := func(token string) bool {
		r := httptest.NewRequest(http.MethodGet, "/vi/desk", nil)
		r.AddCookie(&http.Cookie{Name: "motcua-desk-" + string(commune), Value: token})
		return h.IsStaff(r)
	}

	own := issue(here, directory.Staff)
	if !goesFirst(own) {
		t.Error("an officer waits with the public")
	}

	s, err := here.Session(own)
	must(t, err)
	must(t, h.Sessions.End(t.Context(), s))
	for who, token := range map[string]string{
		"a stranger":                "made-up",
		"a citizen":                 issue(here, directory.Citizen),
		"another office's officer":  issue(p.nodes[island], directory.Staff),
		"an officer who signed out": own,
	} {
		if goesFirst(token) {
			t.Errorf("%s goes first", who)
		}
	}
}
