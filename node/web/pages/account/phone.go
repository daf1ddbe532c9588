package account

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// A telephone number is confirmed when it is given. Where no code can be sent, the person goes on and is told so.

// gatewayTime bounds the wait for a code that the person has not asked for, and can go on without.
const gatewayTime = 2 * env.AskTime

// sendUnasked is [CodePages.Once] for such a code. The ticket is "" where none was sent: there is no gateway or no
// line, or too many codes have gone out.
func (h *CodePages) sendUnasked(
	c *site.Request, once, phone string, send func(context.Context) (string, error),
) (ticket string) {
	if !h.Texts(phone) {
		return ""
	}
	ticket, _ = h.Once(c, once+phone, func(ctx context.Context) (string, error) {
		ctx, cancel := context.WithTimeout(ctx, gatewayTime)
		defer cancel()
		return send(ctx)
	})
	return ticket
}

// askToConfirm sends a code to the telephone of an account. It returns the path of the page that takes the code and
// leads on to next, or "" where no code was sent.
func (h *CodePages) askToConfirm(c *site.Request, a directory.Account, once, next string) (path string) {
	ticket := h.sendUnasked(c, string(a.ID)+once, a.Phone, func(ctx context.Context) (string, error) {
		return h.Codes.AskToConfirm(ctx, c.Lang, a, directory.ByPhone)
	})
	if ticket == "" {
		return ""
	}
	return "/account/confirm/phone/" + ticket + "/confirm?next=" + url.QueryEscape(next)
}

// Texts tells whether this office has a gateway, and an SMS can go to a number.
func (h *CodePages) Texts(phone string) bool { return h.sends(dossier.Applicant{Phone: phone}) }

// welcome returns where somebody goes who has just made an account, and the notice there.
func (h *CodePages) welcome(c *site.Request, a directory.Account, once, next string) (to, done string) {
	if path := h.askToConfirm(c, a, once, cmp.Or(next, c.Base()+"/dossiers")); path != "" {
		return c.Base() + path, "welcome"
	}
	return next, "welcome_unconfirmed"
}

// confirmChanged follows the change of a citizen's telephone number. A confirmed number opens the account, so a
// session that was left open must show the password first.
func (h *CodePages) confirmChanged(c *site.Request, a directory.Account, once string) error {
	if h.Texts(a.Phone) && signedInFor(c) >= account.AccountFresh {
		return c.RedirectDone("/sign-in?next="+url.QueryEscape(c.Base()+"/account/confirm/phone"), "profile_password")
	}
	if path := h.askToConfirm(c, a, once, c.Base()+"/account"); path != "" {
		return c.RedirectDone(path, "profile")
	}
	return c.RedirectDone("/account", "profile_unconfirmed")
}

// PhoneState is how far the confirmation of a form's telephone number is.
type PhoneState int

// The states.
const (
	PhoneUnasked   PhoneState = iota // the form has no number, or was not sent from its page
	PhoneWaits                       // the page that asks for the code has been shown
	PhoneConfirmed                   // the code was right
	PhoneUnsent                      // no code could be sent
	PhoneSkipped                     // the person says that no code came
)

// The fields that the confirmation adds to a form.
const (
	asksField   = "_confirm"
	ticketField = "_ticket"
	sentToField = "_sent_to"
	firstField  = "_first" // the form's first "once", which stays its identity
	codeField   = "phone_code"
	skipField   = "no_code"
)

// ConfirmsPhone is the hidden field of a form whose field "phone" is confirmed by [CodePages.ConfirmPhone].
func ConfirmsPhone() ui.Row { return ui.Row{Label: asksField, Value: "phone"} }

// ConfirmPhone stands between a valid form and its effect. It sends a code, and asks for it on a page that posts the
// same form again. On [PhoneWaits] the caller has nothing more to do. Otherwise v is left with the form's own fields.
func (h *CodePages) ConfirmPhone(c *site.Request, v url.Values, phone string) (PhoneState, error) {
	posted := maps.Clone(v)
	maps.DeleteFunc(v, func(name string, _ []string) bool {
		return slices.Contains([]string{ticketField, sentToField, firstField, codeField, skipField}, name)
	})
	v.Set("once", cmp.Or(posted.Get(firstField), posted.Get("once")))
	ticket := posted.Get(ticketField)
	switch {
	case phone == "" || !v.Has(asksField):
		return PhoneUnasked, nil
	case ticket == "" || posted.Get(sentToField) != phone:
		return h.sendToPhone(c, v, phone, posted.Get("once"))
	case posted.Get(skipField) != "" && site.Typed(posted, codeField) == "":
		return PhoneSkipped, nil
	}
	code := directory.NormalCode(posted.Get(codeField))
	_, err := h.Repeats.Once(c.R.Context(), strings.Join([]string{"phone", ticket, phone, code}, "/"),
		func() (string, error) { return "", h.Codes.ConfirmPhone(ticket, phone, code) })
	switch {
	case errors.Is(err, account.ErrWrongCode):
		return askForCode(c, v, phone, ticket, "code.wrong")
	case errors.Is(err, account.ErrOldCode):
		return askForCode(c, v, phone, "", "phone.old") // without a ticket, the next post sends another code
	}
	return PhoneConfirmed, err
}

func (h *CodePages) sendToPhone(c *site.Request, v url.Values, phone, once string) (PhoneState, error) {
	ticket := h.sendUnasked(c, once, phone, func(ctx context.Context) (string, error) {
		return h.Codes.AskOfPhone(ctx, c.Lang, phone)
	})
	if ticket == "" {
		return PhoneUnsent, nil
	}
	return askForCode(c, v, phone, ticket, "")
}

func askForCode(c *site.Request, v url.Values, phone, ticket, fault string) (PhoneState, error) {
	p := PhoneCode(c.Lang, phone, ticket != "")
	p.Hidden = []ui.Row{
		{Label: ticketField, Value: ticket}, {Label: sentToField, Value: phone}, {Label: firstField, Value: v.Get("once")},
	}
	for _, name := range sorting.Keys(v) {
		if name != "once" && name != "phone" {
			p.Hidden = append(p.Hidden, ui.Row{Label: name, Value: v.Get(name)})
		}
	}
	var faults []ui.Problem
	if fault != "" {
		faults = faultAt(c, p.Fields[0].Name, fault)
	}
	return PhoneWaits, c.AskForm(p, faults)
}

// PhoneCode asks for the code that went to a number, and lets the person correct the number or go on without. Where
// the code has ended, valid is false, and the page offers another.
func PhoneCode(l i18n.Lang, phone string, valid bool) ui.Ask {
	number := ui.Field{
		Name: "phone", Label: l.T("register.phone"), Hint: l.T("phone.mend"), Kind: ui.TelField, Value: phone, Width: "m",
		Auto: "tel",
	}
	if !valid {
		return ui.Ask{Heading: l.T("code.title.phone"), Fields: []ui.Field{number}, Button: l.T("code.resend")}
	}
	code := ui.CodeField(l, "code.label", "")
	code.Name, number.Section = codeField, l.T("code.none")
	return ui.Ask{
		Heading: l.T("code.title.phone"), Text: l.T("code.sent", phone) + " " + l.T("phone.last_step"),
		Fields: []ui.Field{code, number, {Name: skipField, Label: l.T("phone.skip"), Kind: ui.CheckField}},
		Button: l.T("continue"),
	}
}
