package web

import (
	"net/url"
	"slices"
	"testing"
	"time"

	"motcua/node/base/formtoken"
)

func TestFormTokensExpireAndAreForgotten(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	p, _, desk, at := scanningDesk(t)
	n := p.nodes[commune]
	p.staff("hoa", commune)
	n.Accounts.RefreshStaff(t.Context())
	used := func() (all []string) {
		n.doJob(t, "forms/sweep")
		must(t, n.Store.ForgetOnce(t.Context(), func(key string) bool {
			all = append(all, key)
			return false
		}))
		return all
	}

	ofPage := desk.get(at).link("/note").form("/note")
	ofScript := formSeen{action: ofPage.action, post: true, values: url.Values{"once": {"script-1"}}}
	send := func(f formSeen) *browser { return n.officer(t, "hoa").send(f, "", nil, "note", "Đã gọi điện") }
	send(ofScript)
	before := used()
	ofPage = n.officer(t, "hoa").get(at).link("/note").form("/note")
	send(ofPage)
	all := used()
	if len(all) == len(before) {
		t.Fatal("the form has used no token")
	}

	p.later(29 * day)
	send(ofPage).sees("Đã gọi điện")
	p.later(3 * day)
	send(ofPage).says("This page has expired")
	if got := used(); !slices.Equal(got, all) {
		t.Errorf("used tokens = %q, want %q", got, all)
	}

	p.later(90 * day)
	want := slices.DeleteFunc(before, func(key string) bool { return formtoken.Expired(key, n.Now()) })
	if got := used(); !slices.Equal(got, want) {
		t.Errorf("used tokens = %q, want %q", got, want)
	}
	send(ofPage).says("This page has expired")
	send(ofScript).sees("Đã gọi điện")
}
