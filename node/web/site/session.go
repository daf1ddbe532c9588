package site

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// CitizenCookie is the name of a citizen's session cookie, which is valid at every node. A desk's cookie includes its
// office, so that several desks on one host do not sign each other out.
const CitizenCookie = "motcua-citizen"

const deskCookiePrefix = "motcua-desk-"

func (c *Request) cookieName() string {
	if c.Site == ui.Desk {
		return deskCookiePrefix + string(c.Here)
	}
	return CitizenCookie
}

// SetSession sets the session cookie, for [Request.SessionLife].
func (c *Request) SetSession(token string, s session.Session) {
	c.SetCookie(token, c.SessionLife(s))
}

// stayCookie names the cookie that is there while its owner wants to stay signed in. A request does not tell the life
// of the session's own cookie.
func (c *Request) stayCookie() string { return c.cookieName() + "-stay" }

func (c *Request) hasStayCookie() bool { return len(c.R.CookiesNamed(c.stayCookie())) > 0 }

// Stay says whether the session that begins with this request outlives the browser.
func (c *Request) Stay(asked bool) { c.stays = asked }

// SessionLife returns how long the browser keeps the cookies of a session. Zero means until it is closed.
func (c *Request) SessionLife(s session.Session) time.Duration {
	if !c.stays {
		return 0
	}
	now := c.Now()
	return s.UsedAt(now).Sub(now)
}

// SetCookie sets the session cookie of the portal or the desk. A negative life deletes it.
func (c *Request) SetCookie(token string, life time.Duration) {
	if life < 0 && browserOf(c) != "" {
		http.SetCookie(c.W, c.NewCookie(browserCookie, "", -1))
	}
	k := c.NewCookie(c.cookieName(), token, int(life/time.Second))
	http.SetCookie(c.W, k)
	c.setVoucherCookie(*k)

	k.Name, k.Value = c.stayCookie(), "1"
	if life <= 0 {
		k.MaxAge = -1
	}
	if life > 0 || c.hasStayCookie() {
		http.SetCookie(c.W, k)
	}
}

// NewCookie makes a cookie for the whole site that no script can read. maxAge is as in [http.Cookie].
func (c *Request) NewCookie(name, value string, maxAge int) *http.Cookie {
	return &http.Cookie{
		Name: name, Value: value, Path: "/", MaxAge: maxAge, HttpOnly: true, SameSite: http.SameSiteLaxMode,
		Secure: c.R.TLS != nil,
	}
}

// Cookie returns the value of a cookie, or "" if the request has none of that name.
func (c *Request) Cookie(name string) string {
	k, err := c.R.Cookie(name)
	if err != nil {
		return ""
	}
	return k.Value
}

// hasEnded tells whether a session was ended, as far as this node knows.
func (auth *Auth) hasEnded(s session.Session) bool {
	return auth.signIns.Over(auth.sessions.Account(s), s)
}

// SignedOut deletes the session cookie and redirects: at the portal to path, at the desk to the sign-in.
func (c *Request) SignedOut(path, done string) error {
	c.SetCookie("", -time.Second)
	if c.Site == ui.Desk {
		path = "/desk/sign-in"
	}
	return c.RedirectDone(path, done)
}

// Session returns the session in the request's cookie, and false if there is none with a valid signature.
// [Auth.Current] tells whether it has ended. For a citizen's, see [Auth.Holds]. A desk accepts only its own, so
// that no other office can act in the name of its officers.
func (auth *Auth) Session(c *Request) (session.Session, bool) {
	k, err := c.R.Cookie(c.cookieName())
	if err != nil {
		return session.Session{}, false
	}
	s, err := auth.Signer.Session(k.Value)
	if errors.Is(err, session.ErrExpired) && s.Account != "" {
		err = nil // use may have prolonged it
	}
	staff := c.Site == ui.Desk
	if err != nil || (s.Kind == directory.Staff) != staff || staff && s.Office != c.Here {
		return session.Session{}, false
	}
	if !staff && !auth.Holds(c, s, c.Voucher()) {
		return session.Session{}, false
	}
	return s, true
}

// Current returns the current account of a session, and whether the session is still valid.
func (auth *Auth) Current(ctx context.Context, s session.Session) (directory.Account, bool) {
	if auth.online() && !auth.hasEnded(s) {
		auth.sessions.Refresh(ctx, s.Account)
	}
	a := auth.sessions.Account(s)
	return a, !auth.signIns.Over(a, s)
}

// Prolong is [Auth.Current] for a request from the session's own browser. It also extends the session.
func (auth *Auth) Prolong(c *Request, s session.Session) (directory.Account, bool) {
	a, ok := auth.Current(c.R.Context(), s)
	if !ok {
		return a, false
	}
	longer, err := auth.sessions.Prolong(c.R.Context(), s, c.Origin())
	if err != nil {
		c.Log.Warn("session not prolonged", "err", err)
	}
	if k, err := c.R.Cookie(c.cookieName()); longer && err == nil {
		c.SetSession(k.Value, s)
	}
	return a, true
}

// Origin is where a session is used, for its owner's list.
func (c *Request) Origin() account.Origin {
	return account.Origin{Agent: BrowserName(c.R.UserAgent()), Place: c.Address()}
}

// browsers maps a word of the User-Agent header to a browser's name. The more specific words come first.
var browsers = [][2]string{
	{"Edg/", "Edge"}, {"OPR/", "Opera"}, {"coc_coc_browser", "Cốc Cốc"}, {"Firefox/", "Firefox"},
	{"Chrome/", "Chrome"}, {"Safari/", "Safari"},
}

// systems maps a word of the User-Agent header to an operating system.
var systems = [][2]string{
	{"Android", "Android"}, {"iPhone", "iPhone"}, {"iPad", "iPad"}, {"Windows", "Windows"}, {"Mac OS X", "macOS"},
	{"Linux", "Linux"},
}

// BrowserName names the browser and operating system of a User-Agent header.
func BrowserName(userAgent string) string {
	find := func(in [][2]string) string {
		for _, x := range in {
			if strings.Contains(userAgent, x[0]) {
				return x[1]
			}
		}
		return ""
	}
	return i18n.Address(find(browsers), find(systems))
}
