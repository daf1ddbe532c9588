package account

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/account/signinlog"
	"motcua/node/dossier"
	"motcua/node/store/peer/vouched"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// CodePages confirm a telephone or a mailbox, and set a lost password, by a code that is sent there.
type CodePages struct {
	Codes    *account.Codes
	national *nationalIdentityPages
	Repeats  *site.Repeats
	signIn   *SignInPages
	sends    func(dossier.Applicant) bool        // tells whether this office has a way to bring somebody a code
	centre   func() (directory.OfficeCode, bool) // if that is another office, and has a node
}

func typedWay(s string) directory.Way {
	if directory.Way(s) == directory.ByEmail {
		return directory.ByEmail
	}
	return directory.ByPhone
}

// Once sends a code once for each form, and as seldom from one place as accounts are made: an SMS costs money. Codes
// are counted by themselves, so that one does not use up the turn of the form that it confirms.
func (h *CodePages) Once(
	c *site.Request, form string, send func(context.Context) (string, error),
) (ticket string, _ error) {
	return h.Repeats.Once(c.R.Context(), "code/"+form, func() (string, error) {
		if h.signIn.Limiter.Join("codes of "+session.Place(c.Address())) > 0 {
			return "", account.ErrManyCodes
		}
		return send(c.R.Context())
	})
}

// recoveringPortal returns the centre's portal, if the directory takes recoveries by a code only from there.
func (h *CodePages) recoveringPortal() string {
	if _, isOther := h.centre(); !isOther {
		return ""
	}
	return strings.TrimSuffix(h.signIn.Accounts.CentrePortal(), "/")
}

// forgotPage also asks for the owner's name: the directory finds nobody without it.
func (h *CodePages) forgotPage(e ui.Entrance, login, owner string, way directory.Way) ui.Ways {
	page := e.Forgot(login, way)
	if portal := h.recoveringPortal(); portal != "" {
		page.Parts[0] = ui.Way{
			Title: e.T("forgot.by_code"), Text: e.T("forgot.at_centre"),
			Links: []ui.Link{{URL: portal + "/" + string(e.Lang) + "/forgot", Label: e.T("forgot.to_centre")}},
		}
	} else {
		page.Parts[0].Fields = slices.Insert(page.Parts[0].Fields, 1, ui.Field{
			Name: "name", Label: e.T("register.name"), Hint: e.T("register.name_hint"), Kind: ui.TextField,
			Value: owner, MaxBytes: directory.MaxAccountName, Auto: "name",
		})
	}
	return page
}

func (h *CodePages) forgot(c *site.Request) error {
	h.signIn.auth.Greet(c)
	e := h.national.entrance(c)
	if c.R.Method != http.MethodPost || h.recoveringPortal() != "" {
		return showWays(c, h.forgotPage(e, "", "", ""))
	}
	v, err := c.Post()
	if err != nil {
		return err
	}
	name, way := directory.NormalLogin(site.Typed(v, "login")), typedWay(v.Get("way"))
	owner := site.Typed(v, "name")
	again := h.forgotPage(e, name, owner, way)
	if len(name) > client.MaxLogin || !directory.ValidLogin(name) && directory.Alias(name) == "" {
		return showWays(c, again, faultAt(c, "login", "forgot.no_name")...)
	}
	if owner == "" || len(owner) > directory.MaxAccountName {
		return showWays(c, again, faultAt(c, "name", "fault.name")...)
	}

	ticket, err := h.Once(c, c.PostID(), func(ctx context.Context) (string, error) {
		return h.Codes.AskToRecover(vouched.Naming(ctx, owner, ""), c.Lang, name, way)
	})
	if err != nil {
		return refusedWays(c, again, "way", err)
	}
	return goTo(c, e.To("/forgot/code/"+ticket))
}

func (h *CodePages) recover(c *site.Request) error {
	e := site.EntranceOf(c)
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v == nil {
		return showWays(c, e.ForgotCode())
	}
	if faults := passwordFaults(c.Lang, v.Get("new"), v.Get("again")); faults != nil {
		return showWays(c, e.ForgotCode(), faults...)
	}
	var a directory.Account
	ticket := c.R.PathValue("ticket")
	_, err = h.Repeats.Once(c.R.Context(), "recover/"+c.PostID(), func() (_ string, err error) {
		a, err = h.Codes.Recover(c.R.Context(), ticket, v.Get("code"), v.Get("new"))
		return "", err
	})
	if errors.Is(err, account.ErrWrongCode) {
		h.signIn.log.Failed(c.R.Context(), signinlog.SentCode, c.Origin(), h.Codes.SentTo(ticket)...)
	}
	switch {
	case err != nil:
		return refusedWays(c, e.ForgotCode(), "code", err)
	case a.ID == "": // the form came twice, and the password is set
		c.SetNotice(e.To("/sign-in"), "reset")
		return goTo(c, e.To("/sign-in"))
	}
	return h.signIn.enter(c, a, signinlog.SentCode, client.Claim{Password: v.Get("new")}, e.Next, "recovered")
}

func contactPage(c *site.Request, a directory.Account) (ui.Ways, directory.Way) {
	way := typedWay(c.R.PathValue("way"))
	to, _ := a.Contact(way)
	return site.EntranceOf(c).ConfirmContact(to, way, c.R.PathValue("ticket") != ""), way
}

func (h *CodePages) send(c *site.Request, a directory.Account) error {
	p, way := contactPage(c, a)
	if !account.Reaches(a, way) {
		return c.Redirect("/account")
	}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v == nil {
		return showWays(c, p)
	}
	ticket, err := h.Once(c, c.Token(a, v), func(ctx context.Context) (string, error) {
		return h.Codes.AskToConfirm(ctx, c.Lang, a, way)
	})
	if err != nil {
		return refusedWays(c, p, "", err)
	}
	return goTo(c, site.EntranceOf(c).To(site.PathOf(c)+"/"+ticket+"/confirm"))
}

func (h *CodePages) confirm(c *site.Request, a directory.Account) error {
	p, way := contactPage(c, a)
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v == nil {
		return showWays(c, p)
	}
	if _, confirmed := a.Contact(way); !confirmed {
		if err := h.Codes.Confirm(c.R.Context(), a, c.R.PathValue("ticket"), v.Get("code")); err != nil {
			return refusedWays(c, p, "code", err)
		}
	}
	return c.RedirectDone(cmp.Or(strings.TrimPrefix(site.EntranceOf(c).Next, c.Base()), "/account"), "contact")
}
