package payment

import (
	"cmp"
	"net/url"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/records/selfaudit/money"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/countersign"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// moneyPages list the open matters of money, and take countersignatures.
type moneyPages struct{ money money.Service }

// unclosed counts the past days whose cash is not closed: the reader's own, and for a leader everybody's.
func (h *moneyPages) unclosed(c *site.Request, a directory.Account) ([]ui.Count, error) {
	if !h.money.MaySee(a) {
		return nil, nil
	}

	leads := h.money.Rights.Leads(a)
	all, err := c.Memo(money.GlanceKey{}, h.money.Glance)
	days := map[directory.Date]bool{}
	line := ui.Count{Label: c.Lang.T("money.unclosed"), Alarm: true}
	for _, m := range slices.Backward(all) {
		if m.Kind == money.CashUnclosed && (leads || m.Officer.Account == a.ID) {
			days[m.Day] = true
			line.URL = matterLink(c, m).URL
		}
	}

	line.N = len(days)
	return []ui.Count{line}, err
}

func matterLink(c *site.Request, m money.Matter) ui.Cell {
	if !m.Chain.IsZero() {
		return ui.Cell{Text: m.Code, URL: c.DeskURL(m.Chain)}
	}

	query := url.Values{"day": {c.Lang.Day(m.Day)}}
	if m.Books != "" {
		query.Set("office", m.Books)
	}
	return ui.Cell{Text: cmp.Or(m.Code, c.Lang.Day(m.Day)), URL: c.Base() + "/desk/cash?" + query.Encode()}
}

func matterList(c *site.Request, title string, all []money.Matter) ui.TillList {
	l := c.Lang
	out := ui.TillList{
		Title: l.T(title), Empty: l.T("credit.none"),
		Heads: ui.Heads(l, "selfcheck.records", "credit.text", "money.officer", "takings.sum"),
	}

	for _, m := range all[:min(len(all), consistency.MaxListed)] {
		amount := l.Number(m.Amount)
		if m.IsStep() { // its words have the amounts
			amount = ""
		}
		out.Rows = append(out.Rows, []ui.Cell{
			matterLink(c, m), {Text: c.In(m.What()), Small: c.In(m.Remedy())},
			{Text: m.Officer.Name, Small: m.Reason}, {Text: amount},
		})
	}
	if more := len(all) - len(out.Rows); more > 0 {
		out.Notes = []string{l.N("selfcheck.more", more)}
	}
	return out
}

func (h *moneyPages) list(c *site.Request, a directory.Account) error { return h.show(c, a, nil, nil) }

func (h *moneyPages) show(c *site.Request, a directory.Account, in url.Values, faults []ui.Problem) error {
	if !h.money.MaySee(a) {
		return directory.Errorf("open matters", directory.Denied, "they are for the desk and the office's leaders")
	}

	all, complete, err := h.money.Open(c.R.Context())
	if err != nil {
		return err
	}
	may, err := h.money.Signable(a)
	if err != nil {
		return err
	}

	out := ui.TillPage{
		Heading: c.Lang.T("money.title"), Text: c.Lang.T("money.text"), Back: c.Base() + "/desk/cash",
		Lists: []ui.TillList{matterList(c, "money.all", all)},
	}
	if !complete {
		out.Warnings = []string{c.Lang.T("money.incomplete")}
		out.Lists[0].Empty = c.Lang.T("money.none_so_far")
	}
	if signable := slices.DeleteFunc(all, func(m money.Matter) bool { return !may(m) }); len(signable) > 0 {
		out.Ask = countersignForm(c, signable, in)
	}
	return site.ShowTill(c, out, faults)
}

func countersignForm(c *site.Request, all []money.Matter, in url.Values) *ui.TillForm {
	const mostTicks = 30
	l := c.Lang
	ticks := ui.Field{Name: "matter", Label: l.T("money.checked"), Kind: ui.TicksField}
	for _, m := range all[max(0, len(all)-mostTicks):] {
		ticks.Options = append(ticks.Options, ui.Option{
			Value: m.ID(), Label: m.Code + ": " + c.In(m.What()), Hint: i18n.Address(m.Officer.Name, m.Reason),
			Chosen: slices.Contains(in["matter"], m.ID()),
		})
	}

	reason := ui.Field{Name: "reason", Label: l.T("money.reason"), Kind: ui.TextField, Value: in.Get("reason"), Max: 300}
	return &ui.TillForm{
		Button: l.T("money.sign"), Fields: []ui.Field{ticks, reason},
		MoreTitle: l.T("money.earlier"), More: []ui.Field{ui.DayField(l, "day", "cash.clear_day", in.Get("day"))},
	}
}

func (h *moneyPages) countersign(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}

	// Only a past day: more may come today than the officer has seen.
	var through directory.Date
	var faults []ui.Problem
	if site.Typed(in, "day") != "" {
		through, faults = site.TypedDay(c.Lang, in, "day")
		faults = append(faults, site.FaultIf(through >= c.Date(), "day", c.Lang.T("cash.clear_past"))...)
	}
	faults = append(faults, ui.Overlong(c.Lang, countersignForm(c, nil, in).Fields...)...)

	if len(faults) == 0 {
		chosen := func(m money.Matter) bool { return m.Day <= through || slices.Contains(in["matter"], m.ID()) }
		err = h.money.Countersign(c.R.Context(), a, chosen, site.Typed(in, "reason"))
		faults = ruleFaults(c, err, map[dossier.RuleCode]string{dossier.RuleSettled: "matter", dossier.RuleReason: "reason"})
	}
	if len(faults) > 0 {
		return h.show(c, a, in, faults)
	}
	if err != nil {
		return err
	}
	return c.RedirectDone(money.Page, "countersigned")
}

// addCountersignatures says who has countersigned the matters of a day, and why.
func addCountersignatures(c *site.Request, books payment.Books, day directory.Date, out *ui.TillList) error {
	return books.View(func(t *store.Tx) error {
		all, err := countersign.Countersignatures.List(t, string(day), consistency.MaxListed)
		for _, x := range all {
			at := c.Lang.Date(time.UnixMilli(x.At))
			out.Notes = append(out.Notes, c.Lang.T("money.signed", x.Code, c.In(x.What), x.By, at, x.ReasonIn(c.Lang)))
		}
		return err
	})
}
