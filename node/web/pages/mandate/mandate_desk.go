package mandate

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/mandate"
	"motcua/node/web/pages/account"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const deskMandates = "/desk/mandates"

// lookUp asks who stands at the desk.
func (h *mandatePages) lookUp(c *site.Request, a directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	c.LogSearch(v.Get("identity"))
	card, fault := site.TypedCard(v.Get("identity"))
	faults := append(site.FaultIf(v != nil && card.Identity == "", "identity",
		c.Lang.T(cmp.Or(fault, "counter.bad_identity"))),
		site.FaultIf(v != nil && v.Get("seen") == "", "seen", c.Lang.T("mandate.not_seen"))...)
	if v != nil && len(faults) == 0 {
		visit := site.NewOnce()
		h.visits.Put(string(a.ID)+"/"+visit, card.Identity+"\n"+card.Name)
		return c.Redirect(deskMandates + "/" + visit)
	}
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("mandate.title"), Text: c.Lang.T("mandate.desk_lead"), Button: c.Lang.T("continue"),
		Back: c.Base() + "/desk/counter", Fields: []ui.Field{
			{Name: "identity", Label: c.Lang.T("counter.identity"), Kind: ui.TextField, Value: site.Typed(v, "identity"),
				Auto: "off", Focus: card.Identity == ""},
			{Name: "seen", Label: c.Lang.T("mandate.seen"), Kind: ui.CheckField, Value: v.Get("seen")},
		},
	}, faults)
}

// mandateVisit is a person at the desk, with the mandates under that number.
type mandateVisit struct {
	directory.Party
	officer directory.Account
	list    mandate.List
	path    string
}

func (h *mandatePages) visiting(
	next func(*site.Request, mandateVisit) error,
) site.DeskHandler {
	return func(c *site.Request, a directory.Account) (err error) {
		person, ok := h.visits.Get(string(a.ID) + "/" + c.R.PathValue("visit"))
		if !ok {
			return c.Redirect(deskMandates)
		}
		v := mandateVisit{officer: a, path: deskMandates + "/" + c.R.PathValue("visit")}
		v.Identity, v.Name, _ = strings.Cut(person, "\n")
		if v.list, err = h.Desk.Of(c.R.Context(), a, v.Identity); err != nil {
			return err
		}
		return next(c, v)
	}
}

func (h *mandatePages) deskList(c *site.Request, v mandateVisit) error {
	out := h.cards(c, v.list, v.Identity, v.path)
	out.Lead, out.Back = i18n.Address(v.Name, c.Lang.Identity(v.Identity)), c.Base()+deskMandates
	out.Buttons = []ui.Link{c.Link(v.path+"/give", "mandate.give")}
	return c.Show(out)
}

func (h *mandatePages) deskGive(c *site.Request, v mandateVisit) error {
	posted, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if posted != nil {
		v.Name = site.Typed(posted, "giver")
	}
	form := h.termsForm(c, posted, mandate.MostPower(v.Identity))
	form.Text, form.Back = c.Lang.T("mandate.desk_give", c.Lang.Identity(v.Identity)), c.Base()+v.path
	form.Fields = slices.Insert(form.Fields, 0, ui.Field{
		Name: "giver", Label: c.Lang.T("mandate.giver"), Kind: ui.TextField, Value: v.Name, Auto: "off",
		MaxBytes: directory.MaxAccountName,
	})
	m, faults := typedTerms(c, posted, form)
	faults = append(site.FaultIf(posted != nil && v.Name == "", "giver", c.Lang.T("mandate.no_name")), faults...)
	if posted == nil || len(faults) > 0 {
		return c.AskForm(form, faults)
	}
	m.Giver = v.Party
	action := dualcontrol.Action{Kind: dualcontrol.GiveMandate, Name: v.Name, Identity: v.Identity,
		Detail: h.termsOf(c, m)}
	err = h.behalf.Do(c, v.officer, action, func() error {
		return h.Desk.Give(c.R.Context(), v.officer, m, c.Once(posted))
	})
	if errors.Is(err, account.ErrAsked) {
		return nil
	}
	if err != nil {
		return besideField(c, form, err)
	}
	return c.RedirectDone(v.path, "mandate_given")
}

// termsOf says who may do what, and when.
func (h *mandatePages) termsOf(c *site.Request, m directory.Mandate) string {
	period := c.Lang.T("mandate.period", c.Lang.Day(m.Valid.From), c.Lang.Day(m.Valid.To))
	return i18n.Address(m.Agent.Name, m.Agent.Identity, h.Matter(c, m), c.Lang.T(powerWords[m.Power-1]), period)
}

func (h *mandatePages) deskEnd(c *site.Request, v mandateVisit) error {
	return h.askEnd(c, v.list, v.path,
		func(ctx context.Context, code string) error { return h.Desk.End(ctx, v.officer, v.Identity, code) })
}
