package payment

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/integration/national/bridge"
	"motcua/node/integration/national/checkout"
	"motcua/node/office"
	"motcua/node/payment/receipt"
	"motcua/node/payment/reconcile"
	"motcua/node/records/selfaudit/money"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// creditPages show the money that came by itself, and settle what has found no fee.
type creditPages struct {
	credits *reconcile.Service
	money   money.Service
	acts    *office.Acts
}

func (h *creditPages) waiting(c *site.Request, a directory.Account) ([]ui.Count, error) {
	if !h.credits.MaySee(a) {
		return nil, nil
	}
	open, err := h.credits.Unbooked(a)
	return []ui.Count{c.Counted("/desk/credits", "credit.open", len(open))}, err
}

func (h *creditPages) list(c *site.Request, a directory.Account) error {
	if !h.credits.MaySee(a) {
		return directory.Errorf("credit", directory.Denied, "transfers are for the desk and the signatories")
	}
	books := chosenBooks(c, h.credits.Till)
	out, day, err := booksPage(c, h.credits.Till, "credit.title", c.R.URL.Query())
	if err != nil {
		return err
	}
	if out.Problems != nil || !books.AreHere() {
		return c.Show(out)
	}
	open, err := h.credits.UnbookedIn(books, a)
	if err != nil {
		return err
	}
	all, err := h.credits.OfDayIn(books, a, day)
	if err != nil {
		return err
	}
	if books.AreOwn() {
		out.Text = h.credits.Contact().Words(c.Lang)
		out.Buttons = []ui.Link{c.Link(statementPath, "statement.title")}
	}
	out.Lists = []ui.TillList{
		h.table(c, "credit.open", open[:min(len(open), 200)]), h.table(c, "credit.of_day", all),
	}

	missing, complete, err := h.money.Open(c.R.Context())
	if err != nil {
		return err
	}
	if !complete {
		out.Warnings = append(out.Warnings, c.Lang.T("money.incomplete"))
	}
	missing = slices.DeleteFunc(missing, func(m money.Matter) bool {
		return m.Kind != money.TransferUnreported || h.credits.Till.Books(directory.OfficeCode(m.Books)) != books
	})
	if len(missing) > 0 {
		out.Lists = slices.Insert(out.Lists, 1, matterList(c, "money.unreported", missing))
		out.Buttons = append(out.Buttons, c.Link(money.Page, "money.title"))
	}
	return c.Show(out)
}

func (h *creditPages) table(c *site.Request, title string, all []reconcile.Credit) ui.TillList {
	l := c.Lang
	out := ui.TillList{
		Title: l.T(title), Empty: l.T("credit.none"),
		Heads: ui.Heads(l, "credit.transaction", "credit.text", "col.state", "takings.sum"),
	}
	for _, x := range all {
		n := x.Notice
		out.Rows = append(out.Rows, []ui.Cell{
			{Text: creditNumber(l, x), URL: inBooks(c, c.Base()+"/desk/credits/"+n.Name()), Small: creditTime(l, n)},
			{Text: n.Text, Small: creditSource(l, x)}, {Text: h.state(c, x)}, {Text: l.Number(int64(n.Amount))},
		})
	}
	return out
}

func creditNumber(l i18n.Lang, x reconcile.Credit) string {
	return cmp.Or(x.Number(), l.T("credit.no_number"))
}

func creditSource(l i18n.Lang, x reconcile.Credit) string {
	var out []string
	switch source := x.Notice.Source; source {
	case "":
	case reconcile.Platform:
		out = append(out, l.T("credit.platform"))
	default:
		out = append(out, l.T("credit.account", source))
	}
	if x.Via == reconcile.ViaStatement {
		out = append(out, l.T("credit.uploaded", x.By))
	}
	return strings.Join(out, " · ")
}

func (h *creditPages) state(c *site.Request, x reconcile.Credit) string {
	var out []string
	for _, u := range x.Uses {
		receipt := receipt.NameWords(c.Lang, u.Receipt)
		out = append(out, c.Lang.T("credit.booked", c.Lang.Money(u.Amount), u.Code, receipt))
		if back := h.credits.Refunded(x, u); back > 0 {
			out = append(out, c.Lang.T("credit.refunded", c.Lang.Money(back)))
		}
	}
	if x.SetAside > 0 {
		out = append(out, c.Lang.T("credit.set_aside", c.Lang.Money(x.SetAside)))
	}

	if x.Open() {
		out = append(out, c.Lang.T("credit.rest", c.Lang.Money(x.Rest())), c.In(x.Why))
		if code := h.credits.Suggested(x); code != "" && !strings.Contains(x.Why.VI, code) {
			out = append(out, c.Lang.T("credit.suggested", code))
		}
	} else if x.SettledBy != "" {
		out = append(out, c.Lang.T("credit.settled", x.SettledBy, c.Lang.Money(x.Rest()), x.Reason))
	}
	return strings.Join(out, " ")
}

func (h *creditPages) one(c *site.Request, a directory.Account) error {
	return h.showOne(c, a, nil, nil)
}

func creditFields(l i18n.Lang, v url.Values) []ui.Field {
	return []ui.Field{
		{Name: "code", Label: l.T("credit.code"), Kind: ui.TextField, Value: v.Get("code"), Optional: true},
		{
			Name: "reason", Label: l.T("credit.reason"), Hint: l.T("credit.reason_hint"), Kind: ui.TextField,
			Value: v.Get("reason"), Max: 300, Optional: true,
		},
	}
}

func (h *creditPages) showOne(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	books := chosenBooks(c, h.credits.Till)
	x, err := h.credits.GetIn(books, a, c.R.PathValue("name"))
	if err != nil {
		return err
	}
	l, n := c.Lang, x.Notice
	out := ui.TillPage{
		Heading: l.T("credit.transaction") + " " + creditNumber(l, x), Back: inBooks(c, c.Base()+"/desk/credits"),
		Text: creditSource(l, x),
		Rows: present.FilledRows(l, "credit.amount", l.Money(n.Amount), "national.since", creditTime(l, n),
			"credit.text", n.Text, "col.state", h.state(c, x)),
	}
	for _, u := range x.Uses {
		if address := dossierURL(c, h.credits.Till, u.Chain); address != "" {
			out.Links = append(out.Links, ui.Link{URL: address, Label: u.Code})
		}
	}
	if books.AreOwn() || books.Keeper() == c.Here {
		out.Ask = h.form(l, x, v)
	}
	return showInBooks(c, out, faults)
}

// form books or explains an open credit, and moves a booked one. It is nil if neither can be done.
func (h *creditPages) form(l i18n.Lang, x reconcile.Credit, v url.Values) *ui.TillForm {
	from := ui.Field{Name: "from", Label: l.T("credit.from"), Kind: ui.SelectField, Optional: x.Open()}
	for _, u := range x.Uses {
		if h.credits.Till.HasDossier(u.Chain) && h.credits.Refunded(x, u) < u.Amount {
			chosen := v.Get("from") == u.Code || !x.Open() && len(x.Uses) == 1
			from.Options = append(from.Options, ui.Option{Value: u.Code, Label: u.Code, Chosen: chosen})
		}
	}

	fields := creditFields(l, v)
	switch movable := from.Options != nil; {
	case x.Open() && movable:
		fields = slices.Insert(fields, 1, from)
	case movable:
		fields[0].Optional = false
		return &ui.TillForm{Text: l.T("credit.move_text"), Button: l.T("credit.move"), Fields: []ui.Field{from, fields[0]}}
	case !x.Open():
		return nil
	}

	// It is offered and not filled in: the officer may as well give a reason.
	if code := h.credits.Suggested(x); code != "" {
		fields = slices.Insert(fields, 0, ui.Field{
			Name: "suggested", Label: l.T("credit.suggestion"), Kind: ui.TicksField,
			Options: []ui.Option{{Value: code, Label: l.T("credit.book_for", code), Chosen: v.Has("suggested")}},
		})
	}
	return &ui.TillForm{Button: l.T("credit.save"), Fields: fields}
}

func (h *creditPages) settle(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	name, code, reason := c.R.PathValue("name"), site.Typed(v, "code"), site.Typed(v, "reason")
	code = cmp.Or(code, v.Get("suggested"))
	faults := ui.Overlong(c.Lang, creditFields(c.Lang, v)...)
	switch {
	case faults != nil:
	case code != "" && reason != "":
		faults = ui.FaultAt(c.Lang, "code", "credit.choose")
	case v.Get("from") != "":
		err = h.credits.Move(c.R.Context(), a, h.acts, name, v.Get("from"), code)
	case code != "":
		err = h.credits.Assign(c.R.Context(), a, name, code)
	default:
		err = h.credits.Settle(c.R.Context(), a, name, reason)
	}
	if faults = append(faults, site.RefusedAt(c, err, "code")...); faults != nil {
		return h.showOne(c, a, v, faults)
	}
	if err != nil {
		return err
	}
	return c.Redirect(inBooks(c, "/desk/credits/"+name))
}

// platformPages lead an applicant to the national payment platform.
type platformPages struct {
	checkout *checkout.Service
	branch   *bridge.Branch // for a province that pays through the bridge's adapter
	portal   *query.Portal
}

// payPage shows what is owed, unless act makes something else of the page.
func (h *platformPages) payPage(c *site.Request, who env.Citizen, act func(query.Dossier, *ui.TillPage)) error {
	v, err := h.portal.MyDossier(c.R.Context(), who, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	back := "/dossiers/" + cmp.Or(v.Code, v.Alias)
	if v.Bill == nil || v.Bill.Owed() == 0 {
		return c.Redirect(back)
	}
	out := ui.TillPage{
		Heading: c.Lang.T("credit.pay"), Back: c.Base() + back, Text: c.Lang.T("credit.pay_text"),
		Rows: present.FilledRows(c.Lang, "col.code", v.Code, "national.office", c.OfficeName(v.Office),
			"credit.amount", c.Lang.Money(v.Bill.Owed())),
		Ask: &ui.TillForm{Button: c.Lang.T("credit.go")},
	}
	act(v, &out)
	return site.ShowTill(c, out, nil)
}

func (h *platformPages) offer(c *site.Request, who env.Citizen) error {
	return h.payPage(c, who, func(query.Dossier, *ui.TillPage) {})
}

// begin answers with a page that goes on by itself: our policy lets no form end at another site.
func (h *platformPages) begin(c *site.Request, who env.Citizen) error {
	if _, err := c.Post(); err != nil {
		return err
	}
	return h.payPage(c, who, func(v query.Dossier, out *ui.TillPage) {
		start := h.start(c, v, out.Back)
		if start.Obstacle != checkout.None {
			out.Warnings = []string{c.Lang.T(obstacleWords(start.Obstacle))}
			if start.Obstacle != checkout.PlatformDown && start.Obstacle != checkout.OfficeDown {
				out.Text, out.Ask, out.Buttons = "", nil, []ui.Link{link(c.Lang, "credit.to_dossier", out.Back)}
			}
			return
		}
		c.W.Header().Set("Refresh", "0; url="+start.URL)
		out.Ask, out.Buttons = nil, []ui.Link{link(c.Lang, "credit.go", start.URL)}
	})
}

func (h *platformPages) start(c *site.Request, v query.Dossier, backPath string) checkout.Start {
	if h.checkout.Offered() {
		return h.checkout.Begin(c.R.Context(), v.Office.Code, v.Code, v.Chain)
	}
	back := url.URL{Scheme: "http", Host: c.R.Host, Path: backPath}
	if c.R.TLS != nil {
		back.Scheme = "https"
	}
	address, err := h.branch.Checkout(c.R.Context(), v.Code, string(v.Office.Code), *v.Bill, back.String())
	if err != nil {
		return checkout.Start{Obstacle: checkout.PlatformDown}
	}
	return checkout.Start{URL: address}
}

func obstacleWords(o checkout.Obstacle) string {
	switch o {
	case checkout.OfficeDown:
		return "credit.office_down"
	case checkout.NothingOwed:
		return "credit.none_owed"
	case checkout.NoAccount:
		return "credit.no_account"
	case checkout.AlreadyPaid:
		return "credit.already_paid"
	case checkout.TooMany:
		return "credit.too_many"
	}
	return "credit.platform_down"
}
