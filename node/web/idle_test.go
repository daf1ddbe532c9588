package web

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"motcua/node/web/site"
)

// idleOffice is an office whose desks lock after 15 minutes.
func idleOffice(t *testing.T) *node {
	p := newProvince(t).byDefault()
	p.staff("xa", commune)
	n := p.nodes[commune]
	n.Accounts.RefreshStaff(t.Context())
	return n
}

// inBackground sends a request as a page's script does, and returns the answer.
func (b *browser) inBackground(method, path string) string {
	b.t.Helper()
	r, err := http.NewRequestWithContext(b.t.Context(), method, b.base+path, nil)
	must(b.t, err)
	r.Header.Set("Motcua-Background", "1")
	tab := *b
	return tab.do(r).body
}

func (p *province) journalHas(t *testing.T, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if want := "msg=security " + line; !strings.Contains(p.log.String(), want) {
			t.Errorf("the log lacks %q:\n%s", want, p.log.String())
		}
	}
}

const (
	lockedWords  = "Màn hình đã khóa"
	timeLeftPath = "/vi/desk/unlock/left"
)

func TestAnIdleDeskLocksOfflineAndKeepsWhatWasTyped(t *testing.T) {
	t.Parallel()
	n := idleOffice(t)
	const page = "/vi/desk/account/profile"
	xa, hai := n.officer(t, "xa").get(page), n.registered(t, "hai")
	n.p.setLine(commune, false)

	n.p.later(15 * time.Minute)
	xa.fill(page, "phone", "0905111222").sees(lockedWords, "vẫn được giữ").lacks("0905111222")
	xa.fill(xa.path, "password", "sai").says("không đúng")
	xa.fill(xa.path, "password", password).sees("Chưa gửi.")
	if got := xa.form(page).values.Get("phone"); got != "0905111222" {
		t.Errorf("phone = %q after unlocking", got)
	}

	hai.in("/vi/dossiers", true)
	n.p.journalHas(t, "event=lock outcome=ok account=id-xa", "event=unlock outcome=ok account=id-xa")
}

func TestUnlockingBringsAMissingVoucher(t *testing.T) {
	t.Parallel()
	n := idleOffice(t)
	xa := n.officer(t, "xa")

	n.p.later(15 * time.Minute)
	xa.get("/vi/desk").sees(lockedWords)
	xa.fill(xa.path, "password", password)

	address, err := url.Parse(n.url)
	must(t, err)
	for _, k := range xa.client.Jar.Cookies(address) {
		if strings.HasPrefix(k.Name, "motcua-voucher-desk") {
			return
		}
	}
	t.Error("the unlocked desk has no voucher")
}

func TestTypingKeepsADeskOpenAndPollingDoesNot(t *testing.T) {
	t.Parallel()
	n := idleOffice(t)
	typist, reader, absent := n.officer(t, "xa"), n.officer(t, "xa"), n.officer(t, "xa")

	n.p.later(10 * time.Minute)
	typist.inBackground(http.MethodPost, timeLeftPath)
	reader.get("/vi/desk")
	absent.inBackground(http.MethodGet, timeLeftPath)
	absent.inBackground(http.MethodGet, "/vi/desk")

	n.p.later(10 * time.Minute)
	typist.get("/vi/desk/list").isAt("/vi/desk/list")
	reader.get("/vi/desk/list").isAt("/vi/desk/list")
	if got := absent.inBackground(http.MethodPost, timeLeftPath); !strings.Contains(got, `"seconds":0}`) {
		t.Errorf("typing at a locked desk is answered %s", got)
	}
	absent.get("/vi/hall").isAt("/vi/hall")
	n.restartPages()
	absent.get("/vi/desk").sees(lockedWords)
}

func TestAnAnswerIsNotShownAgainWithASecretOrAtALockedDesk(t *testing.T) {
	t.Parallel()
	n := idleOffice(t)
	xa := n.officer(t, "xa")
	xa.client.Transport = navigator{}

	xa.get("/vi/desk/account/factors/totp").fill("/totp", "code", "1")
	secret := xa.form("/totp").values.Get("secret")
	xa.get(xa.path).lacks(secret)

	shown := xa.get("/vi/desk/account/profile").fill("/profile", "phone", "not-a-phone").path
	n.p.later(15 * time.Minute)
	xa.get(shown).sees(lockedWords).lacks("not-a-phone")
	xa.fill(xa.path, "password", password).isAt(shown)
}

// lastingCookies notes for each cookie whether it outlives the browser.
type lastingCookies map[string]bool

func (l lastingCookies) RoundTrip(r *http.Request) (*http.Response, error) {
	res, err := http.DefaultTransport.RoundTrip(r)
	if err == nil {
		for _, k := range res.Cookies() {
			l[k.Name] = k.MaxAge > 0
		}
	}
	return res, err
}

func TestASessionEndsWithTheBrowserUnlessAskedToStay(t *testing.T) {
	t.Parallel()
	n := idleOffice(t)
	n.registered(t, "hai")
	for _, who := range []struct{ login, signIn, page, cookie string }{
		{"hai", "/vi/sign-in", "/vi/dossiers", site.CitizenCookie},
		{"xa", "/vi/desk/sign-in", "/vi/desk/list", "motcua-desk-" + string(commune)},
	} {
		b, lasts := n.browser(t), lastingCookies{}
		b.client.Transport = lasts
		for _, stay := range []string{"", "true", ""} {
			check := func(when string) {
				if got, want := lasts[who.cookie], stay != ""; got != want {
					t.Errorf("%s, %s: the cookie outlives the browser = %t, want %t", who.login, when, got, want)
				}
			}
			b.get(who.signIn).fill("/sign-in", "login", who.login, "password", password, "stay", stay)
			check("signed in")

			n.p.later(11 * time.Minute)
			b.get(who.page).isAt(who.page)
			check("prolonged")
		}
	}
}

func TestSecurityEventsReachTheJournal(t *testing.T) {
	t.Parallel()
	n := idleOffice(t)
	n.browser(t).get("/vi/sign-in").signInAs("nobody")
	xa := n.officer(t, "xa")
	xa.send(formSeen{action: "/vi/desk/find", post: true, values: url.Values{"find": {"Trần Kín"}}}, "", nil)
	xa.get("/vi/desk/list").get("/vi/desk/staff").get("/vi/desk").fill("/sign-out")

	from := " office=" + string(commune) + " source=127.0.0.1"
	n.p.journalHas(t,
		`event=sign_in outcome=failed account=""`+from,
		"event=sign_in outcome=ok account=id-xa"+from+" way=password",
		"event=search outcome=ok account=id-xa"+from,
		"event=view outcome=ok account=id-xa"+from+` route="GET /vi/desk/list"`,
		"event=access outcome=refused account=id-xa"+from,
		"event=sign_out outcome=ok account=id-xa"+from,
	)
	if strings.Contains(n.p.log.String(), "Kín") {
		t.Error("the log has the words of a search")
	}
}
