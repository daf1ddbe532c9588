package web

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/mandate"
	"motcua/node/page"
	"motcua/node/text"
)

const deskMandates = "/desk/mandates"

// lookUp asks who stands at the desk.
func (h *mandatePages) lookUp(c *call, a directory.Account) error {
	v, err := postedForm(c)
	if err != nil {
		return err
	}
	card, fault := typedCard(v.Get("identity"))
	faults := append(faultIf(v != nil && card.Identity == "", "identity", c.l.T(cmp.Or(fault, "counter.bad_identity"))),
		faultIf(v != nil && v.Get("seen") == "", "seen", c.l.T("mandate.not_seen"))...)
	if v != nil && len(faults) == 0 {
		visit := newOnce()
		h.visits.put(string(a.ID)+"/"+visit, card.Identity+"\n"+card.Name)
		return c.see(deskMandates + "/" + visit)
	}
	return c.askForm(page.Ask{
		Heading: c.l.T("mandate.title"), Text: c.l.T("mandate.desk_lead"), Button: c.l.T("continue"),
		Back: c.base() + "/desk/counter", Fields: []page.Field{
			{Name: "identity", Label: c.l.T("counter.identity"), Kind: page.TextField, Value: typed(v, "identity"),
				Auto: "off", Focus: card.Identity == ""},
			{Name: "seen", Label: c.l.T("mandate.seen"), Kind: page.CheckField, Value: v.Get("seen")},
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

func (h *mandatePages) visiting(next func(*call, mandateVisit) error) func(*call, directory.Account) error {
	return func(c *call, a directory.Account) (err error) {
		person, ok := h.visits.get(string(a.ID) + "/" + c.r.PathValue("visit"))
		if !ok {
			return c.see(deskMandates)
		}
		v := mandateVisit{officer: a, path: deskMandates + "/" + c.r.PathValue("visit")}
		v.Identity, v.Name, _ = strings.Cut(person, "\n")
		if v.list, err = h.desk.Of(c.r.Context(), a, v.Identity); err != nil {
			return err
		}
		return next(c, v)
	}
}

func (h *mandatePages) deskList(c *call, v mandateVisit) error {
	out := h.cards(c, v.list, v.Identity, v.path)
	out.Lead, out.Back = text.Address(v.Name, c.l.Identity(v.Identity)), c.base()+deskMandates
	out.Buttons = []page.Link{{URL: c.base() + v.path + "/give", Label: c.l.T("mandate.give")}}
	return c.show(out)
}

func (h *mandatePages) deskGive(c *call, v mandateVisit) error {
	posted, err := postedForm(c)
	if err != nil {
		return err
	}
	if posted != nil {
		v.Name = typed(posted, "giver")
	}
	form := h.termsForm(c, posted, mandate.MostPower(v.Identity))
	form.Text, form.Back = c.l.T("mandate.desk_give", c.l.Identity(v.Identity)), c.base()+v.path
	form.Fields = slices.Insert(form.Fields, 0, page.Field{
		Name: "giver", Label: c.l.T("mandate.giver"), Kind: page.TextField, Value: v.Name, Auto: "off",
		MaxBytes: directory.MaxAccountName,
	})
	m, faults := typedTerms(c, posted, form)
	faults = append(faultIf(posted != nil && v.Name == "", "giver", c.l.T("mandate.no_name")), faults...)
	if posted == nil || len(faults) > 0 {
		return c.askForm(form, faults)
	}
	m.Giver = v.Party
	if err := h.desk.Give(c.r.Context(), v.officer, m, posted.Get("once")); err != nil {
		return besideField(c, form, err)
	}
	return c.seeDone(v.path, "mandate_given")
}

func (h *mandatePages) deskEnd(c *call, v mandateVisit) error {
	return h.askEnd(c, v.list, v.path,
		func(ctx context.Context, code string) error { return h.desk.End(ctx, v.officer, v.Identity, code) })
}
