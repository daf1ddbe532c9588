package account

import (
	"net/http"
	"net/url"

	"motcua/directory/securitylog"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// unlock asks for the password of a locked desk. The session goes on, with the second factor that it has shown.
func (h *SignInPages) unlock(c *site.Request) error {
	next := site.EntranceOf(c).Next
	query := "?next=" + url.QueryEscape(next)
	s, ok := h.auth.Session(c)
	if !ok || !h.auth.Locked(c, s) { // that page asks for whatever else is missing
		return redirectNext(c, next)
	}

	a := h.sessions.Account(s)
	password := *ui.Named(ui.SignInFields(c.Lang, ""), "password")
	password.Focus = true
	page := Unlock{
		Form: site.NewForm(), Name: a.Name, Password: password,
		Action: c.Base() + site.UnlockPath + query, SignIn: c.Base() + "/desk/sign-in" + query,
	}
	c.User, c.OwnPath = a.Name, site.UnlockPath+query
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v == nil {
		return c.Show(page)
	}
	proven, fault, err := h.prove(c, a.Login, v.Get("password"))
	if err != nil {
		return err
	}
	if fault == "fault.sign_in" || fault == "" && proven.ID != a.ID {
		fault = "fault.old_password"
	}
	if fault != "" {
		page.Problems = faultAt(c, "password", fault)
		page.Password = password.With(page.Problems)
		return c.Show(page)
	}

	h.auth.ResetIdle(c, s)
	h.auth.RenewVoucher(c, s, v.Get("password"))
	securitylog.Write(c.R.Context(), c.Log, "unlock", securitylog.OK, a.ID)
	return redirectNext(c, next)
}

// timeLeft tells a page's script whose desk is open, and for how many more seconds. A POST reports typing.
func (h *SignInPages) timeLeft(c *site.Request) error {
	var answer struct {
		Owner   string  `json:"owner"`
		Seconds float64 `json:"seconds"`
	}
	if s, ok := h.auth.Session(c); ok {
		c.Session = s
		a := h.sessions.Account(s)
		open := !h.signIns.Over(a, s) && !h.auth.Locked(c, s) && h.auth.Stage(c, a) != site.StageFactor
		if open && c.R.Method == http.MethodPost {
			h.auth.ResetIdle(c, s)
		}
		if open {
			answer.Owner = string(c.Unsent.Stamps.Owner(a.ID))
			answer.Seconds = h.auth.UntilLock(c, s).Seconds()
		}
	}

	return site.SendJSON(c, answer)
}
