package web

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
)

// in fails unless a page is open to the browser, or else closed to it.
func (b *browser) in(page string, want bool) {
	b.t.Helper()
	if got := !strings.Contains(b.get(page).path, "/sign-in"); got != want {
		b.t.Errorf("signed in: %v, want %v", got, want)
	}
}

func TestOtherPlacesAreSignedOutAtOnce(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	const page = "/vi/account"
	at := func(c directory.OfficeCode) *browser { return p.nodes[c].browser(t).get(page).signInAs("hai").sees() }
	home, away := p.nodes[commune].registered(t, "hai"), at(island)
	home.get(page).fill("/sign-ins", "id", "").sees("Đã đăng xuất mọi nơi")
	away.get("/vi/").lacks("Nguyễn Văn Hải")
	away.in(page, false)

	home = at(commune)
	p.setLine(commune, false)
	home.fill("/sign-ins", "id", "").sees("chưa đăng xuất được")
	p.setLine(commune, true)
	p.later(time.Minute)

	home, away = at(commune), at(island)
	second := at(commune)
	at(district)
	p.setLine(district, false)
	home.link("/password").fill("/password", "old", password, "new", password+"2", "again", password+"2").sees("Đã đổi")
	home.lacks(`name="id"`) // no other sign-in is listed
	away.in(page, false)
	second.in(page, false)
	p.later(time.Minute)
	late := at(district) // with the old password, which is all that this office knows
	p.setLine(district, true)
	late.in(page, false)

	home.in(page, true)
	xa := p.nodes[commune].officer(t, "xa")
	for _, login := range []string{"hai", "xa"} {
		_, err := p.nodes[island].Accounts.Servers.Access.Disable(t.Context(), client.By{}, p.Accounts[login].ID, "x")
		must(t, err)
	}
	home.in(page, false)
	xa.in("/vi/desk", false)
}

func TestUseProlongsASession(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	hai, xa, idle := n.registered(t, "hai"), n.officer(t, "xa"), n.officer(t, "xa")
	hai.get("/vi/sign-in").fill("/sign-in", "login", "hai", "password", password, "stay", "true")
	const step = session.StaffLife - time.Hour
	for age := step; age < session.MaxLife+step; age += step {
		p.later(step)
		hai.in("/vi/dossiers", age < session.MaxLife)
		if age == step && !strings.Contains(hai.header.Get("Set-Cookie"), "Max-Age=86400") {
			t.Errorf("the cookie is not prolonged: %v", hai.header)
		}
		xa.in("/vi/desk", age < session.MaxLife)
		if age > step {
			idle.in("/vi/desk", false)
		}
	}

	// A copy of the cookie is of no use after the sign-out, also where another office has signed it.
	away := hai.signInAs("hai").at(p.nodes[island]).get("/vi/dossiers").sees()
	u, err := url.Parse(away.base)
	must(t, err)
	cookies := away.client.Jar.Cookies(u)
	away.fill("/sign-out").client.Jar.SetCookies(u, cookies)
	away.in("/vi/dossiers", false)
}

func TestAResetNamesThePerson(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	a := p.Accounts["xa"]
	a.Grants = append(a.Grants, directory.Grant{Office: commune, Role: directory.Admin})
	p.putAccount(a)
	p.nodes[island].registered(t, "hai")
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/staff/reset")
	p.later(time.Hour) // the admin has to show the password again, and the form is kept
	xa.fill("/staff/reset", "login", "hai").signInAs("xa").fill("/staff/reset")
	xa.secondedAt(p.nodes[commune]).sees("Nguyễn Văn Hải", "056185000123")
}

func TestAResetThatIsRefusedSaysWhy(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.putAccount(withRole(p.Accounts["xa"], directory.Grant{Office: commune, Role: directory.Admin}))
	p.putAccount(directory.Account{ID: "hai", Login: "hai", Disabled: true})
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/staff/reset")
	xa.fill("/staff/reset", "login", "khong.ai").secondedAt(p.nodes[commune]).says("Không có tên đăng nhập này")
	xa.fill("/staff/reset", "login", "hai").secondedAt(p.nodes[commune]).says("đang bị khóa")
}

// TestFormsUnderAHostName: without Sec-Fetch-Site, as over plain HTTP, the origin decides.
func TestFormsUnderAHostName(t *testing.T) {
	t.Parallel()
	b := newProvince(t).nodes[commune].browser(t).get("/vi/track")
	if got := b.header.Get("Referrer-Policy"); got != "same-origin" {
		t.Errorf("Referrer-Policy: %s", got)
	}
	for origin, refused := range map[string]bool{"http://xa.test": false, "http://other.test": true, "null": true} {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, b.base+"/vi/track", nil)
		must(t, err)
		r.Host = "xa.test"
		r.Header.Set("Origin", origin)
		if b.do(r); (b.status == http.StatusForbidden) != refused {
			t.Errorf("from %s: %d", origin, b.status)
		}
	}
}
