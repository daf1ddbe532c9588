package site

import (
	"errors"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/web/ui"
)

// Holds tells whether a citizen's session, with the text of its voucher, is valid at this portal. Without the
// directory's voucher it is valid only at the office that signed it.
func (auth *Auth) Holds(c *Request, s session.Session, voucher string) bool {
	v, err := auth.Accounts.Env.Voucher(voucher)
	if err == nil && s.VouchedBy(v) && v.Opens(auth.sessions.Account(s)) {
		c.onlyAt = ""
		return true
	}
	c.onlyAt = s.Office
	return s.Office == c.Here
}

// isLocal tells whether a citizen is signed in with a session that other offices do not accept.
func (c *Request) isLocal() bool { return c.onlyAt == c.Here && c.Session.Office == c.Here }

func signInAgain(c *Request) ui.Link {
	next := url.QueryEscape(c.Base() + "/dossiers")
	return c.Link("/sign-in?next="+next, "local.again")
}

// localAlarms say what a session without a voucher lacks. Filing is not disturbed with that.
func localAlarms(c *Request) []ui.Alarm {
	elsewhere := c.onlyAt != "" && c.onlyAt != c.Here && c.Voucher() == ""
	switch path := PathOf(c); {
	case elsewhere && path == "/sign-in":
		return []ui.Alarm{{Text: c.Lang.T("local.elsewhere")}}
	case c.isLocal() && !strings.HasPrefix(path, "/drafts/"):
		return []ui.Alarm{{Text: c.Lang.T("local.here"), Do: signInAgain(c)}}
	}
	return nil
}

// showLocal shows the page for an error that may come from a missing voucher, and tells whether it has.
func showLocal(c *Request, err error) bool {
	code := directory.CodeOf(err)
	ofDossier := strings.Contains(c.R.Pattern, "/dossiers/{code}")
	hidden := ofDossier && (code == directory.NotFound || code == directory.Denied)
	if !c.isLocal() || !hidden && !errors.Is(err, directory.ErrVoucher) {
		return false
	}

	page := ui.Worded(c.Lang, "local")
	page.Link = signInAgain(c)
	c.onlyAt = "" // the page says it all
	showTrouble(c, StatusOf(err), page)
	return true
}

// lacksOfficersVoucher tells whether a sign-in would bring the voucher that other offices demand of a desk.
func (auth *Auth) lacksOfficersVoucher(c *Request) bool {
	return !auth.Accounts.IsOfficersVoucher(c.Voucher()) && auth.online()
}

// voucherAlarm says what a desk without that voucher cannot do.
func voucherAlarm(c *Request) []ui.Alarm {
	if !c.unvouched {
		return nil
	}
	again := c.Link("/desk/sign-in", "local.again")
	return []ui.Alarm{{Text: c.Lang.T("local.desk"), Do: again}}
}
