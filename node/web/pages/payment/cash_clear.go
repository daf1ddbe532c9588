package payment

import (
	"net/url"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const clearPath = "/desk/cash/clear"

// addClearance says who has cleared the open cash of a day, or offers that to a leader.
func (h *cashPages) addClearance(c *site.Request, a directory.Account, x payment.Clearance, out *ui.TillPage) {
	if x.At > 0 {
		out.Lists[0].Notes = []string{c.Lang.T("cash.cleared", x.By, c.Lang.Day(x.Through), x.Reason)}
	} else if h.cash.Rights.Leads(a) {
		out.Links = []ui.Link{link(c.Lang, "cash.clear", inBooks(c, c.Base()+clearPath))}
	}
}

func clearFields(c *site.Request, in url.Values) []ui.Field {
	return []ui.Field{
		ui.DayField(c.Lang, "day", "cash.clear_day", in.Get("day")),
		{Name: "reason", Label: c.Lang.T("cash.clear_reason"), Kind: ui.TextField, Value: in.Get("reason"), Max: 300},
	}
}

func (h *cashPages) clearForm(c *site.Request, _ directory.Account) error {
	return h.askClearance(c, nil, nil)
}

func (h *cashPages) askClearance(c *site.Request, in url.Values, faults []ui.Problem) error {
	_, notes, err := officeChoice(c, h.cash.Service)
	if err != nil {
		return err
	}
	if !chosenBooks(c, h.cash.Service).AreOwn() {
		notes = append(notes, c.Lang.T("cash.clear_inherited"))
	}
	return showInBooks(c, ui.TillPage{
		Heading: c.Lang.T("cash.clear"), Text: c.Lang.T("cash.clear_text"), Warnings: notes,
		Back: inBooks(c, c.Base()+"/desk/cash"),
		Ask:  &ui.TillForm{Button: c.Lang.T("cash.clear"), Fields: clearFields(c, in)},
	}, faults)
}

func (h *cashPages) clear(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	day, faults := site.TypedDay(c.Lang, in, "day")
	faults = append(faults, ui.Overlong(c.Lang, clearFields(c, in)...)...)
	if len(faults) == 0 {
		err = chosenBooks(c, h.cash.Service).Clear(c.R.Context(), a, day, site.Typed(in, "reason"))
		faults = ruleFaults(c, err, map[dossier.RuleCode]string{dossier.RuleSettled: "day", dossier.RuleReason: "reason"})
	}
	if len(faults) > 0 {
		return h.askClearance(c, in, faults)
	}
	if err != nil {
		return err
	}
	return c.Redirect(inBooks(c, "/desk/cash?day="+url.QueryEscape(c.Lang.Day(day))))
}
