package web

import (
	"cmp"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/bridge"
	"motcua/node/credit"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/text"
	"motcua/node/view"
)

// creditPages show the money that came by itself, and settle what has found no fee.
type creditPages struct{ credits *credit.Credits }

func (h *creditPages) waiting(c *call, a directory.Account) ([]page.Count, error) {
	if !h.credits.MaySee(a) {
		return nil, nil
	}
	open, err := h.credits.Unbooked(a)
	return []page.Count{{Label: c.l.T("credit.open"), URL: c.base() + "/desk/credits", N: len(open)}}, err
}

func (h *creditPages) list(c *call, a directory.Account) error {
	out, day := dayPage(c, "credit.title", c.r.URL.Query())
	open, err := h.credits.Unbooked(a)
	if err != nil {
		return err
	}
	if out.Problems != nil {
		return c.show(out)
	}
	all, err := h.credits.OfDay(a, day)
	if err != nil {
		return err
	}
	out.Text = h.credits.Contact().Words(c.l)
	out.Lists = []page.TillList{
		creditList(c, "credit.open", open[:min(len(open), 200)]), creditList(c, "credit.of_day", all),
	}
	return c.show(out)
}

func creditList(c *call, title string, all []credit.Credit) page.TillList {
	l := c.l
	out := page.TillList{
		Title: l.T(title), Empty: l.T("credit.none"),
		Heads: []string{l.T("credit.transaction"), l.T("credit.text"), l.T("col.state"), l.T("takings.sum")},
	}
	for _, x := range all {
		n := x.Notice
		out.Rows = append(out.Rows, []page.TillCell{
			{Text: n.ID, URL: c.base() + "/desk/credits/" + n.Name(), Small: momentOrNone(l, n.At)},
			{Text: n.Text, Small: creditSource(l, n)}, {Text: creditState(c, x)}, {Text: l.Number(int64(n.Amount))},
		})
	}
	return out
}

func creditSource(l text.Lang, n credit.Notice) string {
	if n.Source == credit.Platform {
		return l.T("credit.platform")
	}
	return l.T("credit.account", n.Source)
}

func creditState(c *call, x credit.Credit) string {
	var out []string
	for _, u := range x.Uses {
		out = append(out, c.l.T("credit.booked", c.l.Money(u.Amount), u.Code, u.Receipt))
	}
	if x.Open() {
		out = append(out, c.l.T("credit.rest", c.l.Money(x.Rest())), c.in(x.Why))
	} else if x.SettledBy != "" {
		out = append(out, c.l.T("credit.settled", x.SettledBy, c.l.Money(x.Rest()), x.Reason))
	}
	return strings.Join(out, " ")
}

func (h *creditPages) one(c *call, a directory.Account) error { return h.showOne(c, a, nil, nil) }

func creditFields(l text.Lang, v url.Values) []page.Field {
	return []page.Field{
		{Name: "code", Label: l.T("credit.code"), Kind: page.TextField, Value: v.Get("code"), Optional: true},
		{
			Name: "reason", Label: l.T("credit.reason"), Hint: l.T("credit.reason_hint"), Kind: page.TextField,
			Value: v.Get("reason"), Max: 300, Optional: true,
		},
	}
}

func (h *creditPages) showOne(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	x, err := h.credits.Get(a, c.r.PathValue("name"))
	if err != nil {
		return err
	}
	l, n := c.l, x.Notice
	out := page.TillPage{
		Heading: l.T("credit.transaction") + " " + n.ID, Back: c.base() + "/desk/credits", Text: creditSource(l, n),
		Rows: filledRows(l, "credit.amount", l.Money(n.Amount), "national.since", momentOrNone(l, n.At),
			"credit.text", n.Text, "col.state", creditState(c, x)),
	}
	for _, u := range x.Uses {
		out.Links = append(out.Links, page.Link{URL: c.base() + "/desk/dossiers/" + u.Chain.String(), Label: u.Code})
	}
	if x.Open() {
		out.Ask = &page.TillForm{Button: l.T("credit.save"), Fields: creditFields(l, v)}
	}
	return showTill(c, out, faults)
}

func (h *creditPages) settle(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	name, code, reason := c.r.PathValue("name"), typed(v, "code"), typed(v, "reason")
	faults := page.Overlong(c.l, creditFields(c.l, v)...)
	switch {
	case faults != nil:
	case code != "" && reason != "":
		faults = []page.Problem{{Field: "code", Text: c.l.T("credit.choose")}}
	case code != "":
		err = h.credits.Assign(c.r.Context(), a, name, code)
	default:
		err = h.credits.Settle(c.r.Context(), a, name, reason)
	}
	if faults = append(faults, refusedAt(c, err, "code")...); faults != nil {
		return h.showOne(c, a, v, faults)
	}
	if err != nil {
		return err
	}
	return c.see("/desk/credits/" + name)
}

// platformPages lead an applicant to the national payment platform.
type platformPages struct {
	branch *bridge.Branch
	portal *view.Portal
}

// payPage shows what is owed, unless act makes something else of the page.
func (h *platformPages) payPage(c *call, who premises.Citizen, act func(view.Dossier, *page.TillPage)) error {
	v, err := h.portal.MyDossier(c.r.Context(), who, c.r.PathValue("code"))
	if err != nil {
		return err
	}
	back := "/dossiers/" + cmp.Or(v.Code, v.Alias)
	if v.Bill == nil || v.Bill.Owed() == 0 {
		return c.see(back)
	}
	out := page.TillPage{
		Heading: c.l.T("credit.pay"), Back: c.base() + back, Text: c.l.T("credit.pay_text"),
		Rows: filledRows(c.l, "col.code", v.Code, "national.office", c.name(v.Office),
			"credit.amount", c.l.Money(v.Bill.Owed())),
		Ask: &page.TillForm{Button: c.l.T("credit.go")},
	}
	act(v, &out)
	return showTill(c, out, nil)
}

func (h *platformPages) offer(c *call, who premises.Citizen) error {
	return h.payPage(c, who, func(view.Dossier, *page.TillPage) {})
}

// begin answers with a page that goes on by itself: our policy lets no form end at another site.
func (h *platformPages) begin(c *call, who premises.Citizen) error {
	if _, err := c.post(); err != nil {
		return err
	}
	return h.payPage(c, who, func(v view.Dossier, out *page.TillPage) {
		back := url.URL{Scheme: "http", Host: c.r.Host, Path: out.Back}
		if c.r.TLS != nil {
			back.Scheme = "https"
		}
		address, err := h.branch.Checkout(c.r.Context(), v.Code, string(v.Office.Code), *v.Bill, back.String())
		if err != nil {
			out.Warnings = []string{c.l.T("credit.platform_down")}
			return
		}
		c.w.Header().Set("Refresh", "0; url="+address)
		out.Ask, out.Buttons = nil, []page.Link{{URL: address, Label: c.l.T("credit.go")}}
	})
}
