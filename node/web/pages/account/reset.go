package account

import (
	"strings"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/account/signinlog"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// resetPages let people choose a password with a code that an admin gave them.
type resetPages struct {
	log      signinlog.Log
	accounts *account.Accounts
	auth     *site.Auth
	limiter  *session.Limiter
}

func (h *resetPages) reset(c *site.Request) error { return h.askReset(c, "", nil) }

func (h *resetPages) askReset(c *site.Request, login string, faults []ui.Problem) error {
	h.auth.Greet(c)
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("reset.title"), Text: c.Lang.T("reset.lead"), Button: c.Lang.T("reset.do"),
		Back: site.EntranceOf(c).To(signInPath(c)), Action: site.EntranceOf(c).To(site.PathOf(c)),
		Fields: withPasswordRule(c, h.accounts, ResetFields(c.Lang, login)), Help: c.Lang.T("reset.none"),
	}, faults)
}

// resetDo sets a new password with a code. Whatever does not fit, strangers are told the same.
func (h *resetPages) resetDo(c *site.Request) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	login := directory.NormalLogin(site.Typed(v, "login"))
	faults := policyFaults(c, h.accounts, v.Get("new"), v.Get("again"))
	faults = append(faults, ui.Overlong(c.Lang, ui.LoginField(c.Lang, login))...)
	faults = append(faults, site.FaultIf(len(site.TypedCode(v, "code")) > client.MaxCode, "code",
		c.Lang.T("fault.reset"))...)
	if len(faults) == 0 && h.limiter.TryReset(login, c.Address()) > 0 {
		h.log.Throttled(c.R.Context(), signinlog.ResetCode)
		faults = faultAt(c, "code", "fault.too_many")
	}
	if len(faults) > 0 {
		return h.askReset(c, login, faults)
	}
	err = h.accounts.ResetPassword(c.R.Context(), login, device(c, h.limiter, login), site.TypedCode(v, "code"),
		v.Get("new"))
	if rule := passwordRule(c, h.accounts, err); rule != "" {
		h.limiter.VoidReset(login, c.Address())
		return h.askReset(c, login, []ui.Problem{{Field: "new", Text: rule}})
	}

	meant, _ := h.accounts.Named(login) // as many as can be read
	switch directory.CodeOf(err) {
	case "":
		if len(meant) == 1 { // at a shared name, the sign-in that follows tells whose code it was
			h.log.Succeeded(c.R.Context(), signinlog.ResetCode, c.Origin(), meant...)
		}
		h.limiter.VoidReset(login, c.Address())
		return c.RedirectDone(strings.TrimPrefix(site.EntranceOf(c).To(signInPath(c)), c.Base()), "reset")
	case directory.Denied, directory.NotFound, directory.Invalid:
		h.log.Failed(c.R.Context(), signinlog.ResetCode, c.Origin(), meant...)
		return h.askReset(c, login, faultAt(c, "code", "fault.reset"))
	}
	h.limiter.VoidReset(login, c.Address())
	if faults, err = changeFault(c, "code", err); err != nil {
		return err
	}
	return h.askReset(c, login, faults)
}
