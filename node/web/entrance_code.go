package web

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/page"
	"motcua/node/people"
)

// codePages confirm a telephone or a mailbox, and set a lost password, by a code that is sent there.
type codePages struct {
	codes    *people.Codes
	national *nationalIdentityPages
	repeats  *repeats
	signIn   *signInPages
}

func typedWay(s string) directory.Way {
	if directory.Way(s) == directory.ByEmail {
		return directory.ByEmail
	}
	return directory.ByPhone
}

// once sends a code once for each form, and as seldom from one place as accounts are made: an SMS costs money.
func (h *codePages) once(c *call, form string, send func(context.Context) (string, error)) (ticket string, _ error) {
	return h.repeats.once(c.r.Context(), "code/"+form, func() (string, error) {
		if h.signIn.limiter.Join(c.address()) > 0 {
			return "", people.ErrManyCodes
		}
		return send(c.r.Context())
	})
}

func (h *codePages) forgot(c *call) error {
	h.signIn.gate.greet(c)
	e := h.national.entrance(c)
	if c.r.Method != http.MethodPost {
		return showWays(c, e.Forgot("", ""))
	}
	v, err := c.post()
	if err != nil {
		return err
	}
	name, way := directory.NormalLogin(typed(v, "login")), typedWay(v.Get("way"))
	if len(name) > client.MaxLogin || !directory.ValidLogin(name) && directory.Alias(name) == "" {
		return showWays(c, e.Forgot(name, way), page.Problem{Field: "login", Text: c.l.T("forgot.no_name")})
	}
	ticket, err := h.once(c, v.Get("once")+name+string(way), func(ctx context.Context) (string, error) {
		return h.codes.AskToRecover(ctx, c.l, name, way)
	})
	if err != nil {
		return refusedWays(c, e.Forgot(name, way), "way", err)
	}
	return goTo(c, e.To("/forgot/code/"+ticket))
}

func (h *codePages) recover(c *call) error {
	e := entranceOf(c)
	if c.r.Method != http.MethodPost {
		return showWays(c, e.ForgotCode())
	}
	v, err := c.post()
	if err != nil {
		return err
	}
	if faults := passwordFaults(c.l, v.Get("new"), v.Get("again")); faults != nil {
		return showWays(c, e.ForgotCode(), faults...)
	}
	var a directory.Account
	ticket := c.r.PathValue("ticket")
	_, err = h.repeats.once(c.r.Context(), "recover/"+ticket+v.Get("once"), func() (_ string, err error) {
		a, err = h.codes.Recover(c.r.Context(), ticket, v.Get("code"), v.Get("new"))
		return "", err
	})
	switch {
	case err != nil:
		return refusedWays(c, e.ForgotCode(), "code", err)
	case a.ID == "": // the form came twice, and the password is set
		c.tell(e.To("/sign-in"), "reset")
		return goTo(c, e.To("/sign-in"))
	}
	return h.signIn.enter(c, a, e.Next, "recovered")
}

func contactPage(c *call, a directory.Account) (page.Ways, directory.Way) {
	way := typedWay(c.r.PathValue("way"))
	to, _ := a.Contact(way)
	return entranceOf(c).ConfirmContact(to, way, c.r.PathValue("ticket") != ""), way
}

func (h *codePages) send(c *call, a directory.Account) error {
	p, way := contactPage(c, a)
	if !people.Reaches(a, way) {
		return c.see("/account")
	}
	if c.r.Method != http.MethodPost {
		return showWays(c, p)
	}
	v, err := c.post()
	if err != nil {
		return err
	}
	ticket, err := h.once(c, c.token(a, v), func(ctx context.Context) (string, error) {
		return h.codes.AskToConfirm(ctx, c.l, a, way)
	})
	if err != nil {
		return refusedWays(c, p, "", err)
	}
	return goTo(c, entranceOf(c).To(pathOf(c)+"/"+ticket+"/confirm"))
}

func (h *codePages) confirm(c *call, a directory.Account) error {
	p, way := contactPage(c, a)
	if c.r.Method != http.MethodPost {
		return showWays(c, p)
	}
	v, err := c.post()
	if err != nil {
		return err
	}
	if _, confirmed := a.Contact(way); !confirmed {
		if err := h.codes.Confirm(c.r.Context(), a, c.r.PathValue("ticket"), v.Get("code")); err != nil {
			return refusedWays(c, p, "code", err)
		}
	}
	return c.seeDone(cmp.Or(strings.TrimPrefix(entranceOf(c).Next, c.base()), "/account"), "contact")
}
