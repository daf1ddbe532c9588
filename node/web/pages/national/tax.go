package national

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const taxesPath = "/desk/national/taxes"

// taxPages show the notices and payments of land tax that the nation has pushed.
type taxPages struct {
	branch *bridge.Branch
	sees   func(directory.Account, directory.Procedure) bool
}

func (h *taxPages) onDesk(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	news, err := h.branch.Taxes(cmp.Or(s.Dossier.Root, s.Dossier.Chain))
	s.Page.Liaison.Notices = append(s.Page.Liaison.Notices, taxNotices(c.Lang, news, true)...)
	return err
}

func (h *taxPages) onPortal(c *site.Request, s portal.DossierSlot) error {
	v, at := s.Dossier, string(c.Here)
	if v.Source == query.FromHolder && v.Code != "" {
		at = string(v.Office.Code)
	}
	news, err := h.branch.TaxesAt(c.R.Context(), at, v.Chain)
	s.Page.Liaison.Notices = append(s.Page.Liaison.Notices, taxNotices(c.Lang, news, false)...)
	return err
}

// taxNotices has a box for each number of a notice, with what has come for it in order.
func taxNotices(l i18n.Lang, news []bridge.TaxNews, forStaff bool) (out []ui.LiaisonNotice) {
	var numbers []string
	for _, n := range news {
		if !slices.Contains(numbers, n.Lines[0].Number) {
			numbers = append(numbers, n.Lines[0].Number)
		}
	}
	for _, number := range numbers {
		own := slices.DeleteFunc(slices.Clone(news), func(n bridge.TaxNews) bool { return n.Lines[0].Number != number })
		box := ui.LiaisonNotice{Title: l.T("national.tax.title", number), Lines: noticeLines(l, own)}
		box.Lines = append(box.Lines, paymentLines(l, own, forStaff)...)
		out = append(out, box)
	}
	return out
}

// noticeLines adds nothing up across notices: a second one under a number may correct the first, or complete it.
func noticeLines(l i18n.Lang, news []bridge.TaxNews) (out []string) {
	told := map[string]bool{} // by taxpayer
	for _, n := range news {
		first, received := n.Lines[0], present.MomentOrNone(l, n.Received)
		switch {
		case first.IsPayment():
			continue
		case told[first.TaxCode]:
			out = append(out, l.T("national.tax.again", received))
		case first.Day != "":
			out = append(out, l.T("national.tax.dated", l.Day(first.Day), received))
		default:
			out = append(out, l.T("national.tax.received", received))
		}
		told[first.TaxCode] = true
		out = append(out, amountLines(l, n.Lines)...)
		if first.TaxCode != "" {
			out = append(out, l.T("national.tax.code", first.TaxCode))
		}
	}
	return out
}

func amountLines(l i18n.Lang, lines []national.LandTax) (out []string) {
	var sum uint64
	whole := len(lines) > 1
	for _, t := range lines {
		amount := l.Money(t.Amount)
		if sum += t.Amount; t.Unstated {
			amount, whole = l.T("national.tax.unstated"), false
		}
		out = append(out, cmp.Or(t.What, l.T("national.tax.amount"))+": "+amount)
	}
	if whole {
		out = append(out, l.T("national.tax.sum", l.Money(sum)))
	}
	return out
}

// paymentLines leaves out attempts that the Portal has not confirmed, once it has confirmed one.
func paymentLines(l i18n.Lang, news []bridge.TaxNews, forStaff bool) (out []string) {
	paid := slices.ContainsFunc(news, func(n bridge.TaxNews) bool { return n.Lines[0].Paid })
	for _, n := range news {
		t := n.Lines[0]
		switch at := present.MomentOrNone(l, t.At.Millis()); {
		case t.Paid:
			out = append(out, l.T("national.tax.paid", l.Money(t.Amount), at))
		case t.IsPayment() && !paid:
			out = append(out, l.T("national.tax.unconfirmed", l.Money(t.Amount), at))
		}
		if t.Paid && t.Payer != "" {
			out = append(out, l.T("national.tax.payer", t.Payer))
		}
		if t.Paid && t.Voucher != "" && forStaff {
			out = append(out, l.T("national.tax.voucher", t.Voucher))
		}
	}
	if out == nil {
		return []string{l.T("national.tax.unpaid")}
	}
	return out
}

func (h *taxPages) unrecorded(a directory.Account) ([]bridge.Unrecorded, error) {
	all, err := h.branch.Unrecorded()
	return slices.DeleteFunc(all, func(u bridge.Unrecorded) bool { return !h.sees(a, u.Procedure) }), err
}

func (h *taxPages) waiting(c *site.Request, a directory.Account) ([]ui.Count, error) {
	all, err := h.unrecorded(a)
	return []ui.Count{c.Counted(taxesPath, "national.tax.waiting", len(all))}, err
}

func (h *taxPages) list(c *site.Request, a directory.Account) error {
	all, err := h.unrecorded(a)
	if err != nil {
		return err
	}
	l := c.Lang
	out := ui.Board{Heading: l.T("national.tax.waiting"), Back: c.Base() + "/desk"}
	list := ui.BoardSection{
		Text:  l.T("national.tax.lead"),
		Heads: ui.Heads(l, "col.code", "national.tax.news", "national.since"),
	}
	for _, u := range all {
		news := l.T("national.tax.notice_came")
		if u.Paid {
			news = l.T("national.tax.payment_came")
		}
		list.Lines = append(list.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: u.Code, Small: c.Short(u.Procedure), Code: true, URL: c.DeskURL(u.Chain)},
			{Text: news}, {Text: present.MomentOrNone(l, u.Since)},
		}})
	}
	if out.Sections = []ui.BoardSection{list}; len(all) == 0 {
		out.Sections, out.Answer = nil, l.T("ministry.none")
	}
	return c.Show(out)
}
