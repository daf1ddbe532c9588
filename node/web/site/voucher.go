package site

import (
	"net/http"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
)

// voucherCookie returns the name of the cookie that holds the session's voucher.
func (c *Request) voucherCookie() string {
	return "motcua-voucher" + strings.TrimPrefix(c.cookieName(), "motcua")
}

// Voucher returns the unchecked text of the session's voucher: the one given to UseVoucher, else the cookie's.
func (c *Request) Voucher() string {
	if c.voucher != nil {
		return *c.voucher
	}
	return c.Cookie(c.voucherCookie())
}

// UseVoucher makes a voucher the request's; "" is none. The directory is shown it, and it is sent to the browser
// whenever the session's cookie is set.
func (c *Request) UseVoucher(text string) {
	c.voucher = &text
	c.R = c.R.WithContext(client.WithVoucher(c.R.Context(), text))
}

// RenewVoucher has the directory vouch for the request's session, which may have begun offline. After a failure the
// session keeps the voucher that it has.
func (auth *Auth) RenewVoucher(c *Request, s session.Session, password string) {
	voucher := auth.Accounts.Vouch(c.R.Context(), s, client.Claim{Password: password})
	if k, err := c.R.Cookie(c.cookieName()); err == nil && voucher != "" {
		c.UseVoucher(voucher)
		c.SetSession(k.Value, s)
	}
}

// NeedsPassword tells a page behind [Auth.Self] that the directory changes the account only after a sign-in here.
func (c *Request) NeedsPassword(a directory.Account) bool { return a.Verifier == "" || c.lacksVoucher }

// lacksOwnVoucher tells whether a sign-in here would bring a voucher that the directory demands for changes.
func (auth *Auth) lacksOwnVoucher(c *Request) bool {
	v, _ := auth.Accounts.Env.Voucher(c.Voucher()) // zero for a local one
	own := c.Voucher() != "" && c.Session.Office == c.Here && !v.ByPasskey
	if own {
		return false
	}
	return auth.online() && !auth.Accounts.Conflicted(c.R.Context(), c.Session.Account)
}

// setVoucherCookie sets or deletes the voucher's cookie, with the attributes and the life of the session's.
func (c *Request) setVoucherCookie(session http.Cookie) {
	k := session
	k.Name = c.voucherCookie()
	k.Value = c.Voucher()

	if session.Value == "" || k.Value == "" {
		if _, err := c.R.Cookie(k.Name); err != nil {
			return
		}
		k.Value, k.MaxAge, k.Expires = "", -1, time.Time{}
	}
	http.SetCookie(c.W, &k)
}
