package web

import (
	"strings"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
)

// resetPages let people choose a password with a code that an admin gave them.
type resetPages struct {
	accounts *people.Accounts
	gate     *gate
	limiter  *session.Limiter
}

func (h *resetPages) reset(c *call) error { return h.askReset(c, "", nil) }

func (h *resetPages) askReset(c *call, login string, faults []page.Problem) error {
	h.gate.greet(c)
	return c.askForm(page.Ask{
		Heading: c.l.T("reset.title"), Text: c.l.T("reset.lead"), Button: c.l.T("reset.do"),
		Back: entranceOf(c).To(signInPath(c)), Action: entranceOf(c).To(pathOf(c)),
		Fields: page.ResetFields(c.l, login), Help: c.l.T("reset.none"),
	}, faults)
}

// resetDo sets a new password with a code. Whatever does not fit, strangers are told the same.
func (h *resetPages) resetDo(c *call) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	login := directory.NormalLogin(typed(v, "login"))
	faults := passwordFaults(c.l, v.Get("new"), v.Get("again"))
	faults = append(faults, page.Overlong(c.l, page.LoginField(c.l, login))...)
	faults = append(faults, faultIf(len(typedCode(v, "code")) > client.MaxCode, "code", c.l.T("fault.reset"))...)
	if len(faults) == 0 && h.limiter.TryReset(login, c.address()) > 0 {
		faults = []page.Problem{{Field: "code", Text: c.l.T("fault.too_many")}}
	}
	if len(faults) > 0 {
		return h.askReset(c, login, faults)
	}
	err = h.accounts.ResetPassword(c.r.Context(), login, device(c, h.limiter, login), typedCode(v, "code"),
		v.Get("new"))
	switch directory.CodeOf(err) {
	case "":
		h.limiter.VoidReset(login, c.address())
		return c.seeDone(strings.TrimPrefix(entranceOf(c).To(signInPath(c)), c.base()), "reset")
	case directory.Denied, directory.NotFound, directory.Invalid:
		return h.askReset(c, login, []page.Problem{{Field: "code", Text: c.l.T("fault.reset")}})
	}
	h.limiter.VoidReset(login, c.address())
	if faults, err = changeFault(c.l, "code", err); err != nil {
		return err
	}
	return h.askReset(c, login, faults)
}
