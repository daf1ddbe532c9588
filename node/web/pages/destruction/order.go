package destruction

import (
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/records/destruction"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (p *pages) orders(c *site.Request, a directory.Account) error {
	all, err := p.Orders(a)
	if err != nil {
		return err
	}
	shown, pager := site.Paged(c, ordersPath, "orders", all)
	page := ordersPage(c.Lang, shown, pager, p.Leads(a))
	copies, n, err := p.Eraser.Deferred(copiesShown)
	if err != nil {
		return err
	}
	if n > 0 {
		name := func(office string) string { return c.OfficeName(p.Ref(office, p.Today())) }
		page.Sections = append(page.Sections, copiesSection(c.Lang, copies, n, name))
	}
	return c.Show(page)
}

const copiesShown = 100

// copiesSection lists the first of n copies that are kept although other offices have destroyed their dossiers.
func copiesSection(l i18n.Lang, first []erasure.Deferred, n int, name func(office string) string) ui.BoardSection {
	s := ui.BoardSection{
		ID: "copies", Title: l.T("records.copies", count(l, n)), Notes: []string{l.T("records.copies_note")},
		Heads: ui.Heads(l, "records.dossiers", "records.state.destroyed", "records.col.state"),
	}
	for _, d := range first {
		why := ui.Cell{Text: reason(l, destruction.Ordered)}
		if d.Awaits != "" {
			why = ui.Cell{Text: reason(l, destruction.Unanswered), Small: name(string(d.Awaits))}
		}
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: d.Item.Code, Code: true},
			{Text: name(d.Office), Small: d.Number + ", " + l.Date(env.Millis(d.At))},
			why,
		}})
	}
	return s
}

// covers says what an order holds.
func covers(l i18n.Lang, o destruction.Order) string {
	if o.Scope() != "" && o.Year != 0 {
		return l.T("records.year_of", o.Year, string(o.Scope()))
	}
	all := slices.Clone(o.Codes)
	if o.Year != 0 {
		all = slices.Insert(all, 0, l.T("records.whole_year", o.Year))
	}
	return strings.Join(all, ", ")
}

func ordersPage(l i18n.Lang, all []destruction.Order, pager ui.Pager, mayLift bool) ui.Board {
	s := ui.BoardSection{
		ID: "orders", Empty: l.T("records.no_orders"), Pages: &pager, Notes: []string{l.T("records.orders_note")},
		Links: []ui.Link{{URL: address(l, ordersPath+"/new"), Label: l.T("records.hold")}},
		Heads: ui.Heads(l, "records.reference", "records.col.covers", "records.col.state"),
	}
	for _, o := range all {
		state := ui.Cell{Text: l.T("records.in_force")}
		switch {
		case !o.Holds():
			state = ui.Cell{Text: l.T("records.lifted", l.Date(o.Lifted.Time())), Small: o.Lifted.Name + ": " + o.Ground}
		case mayLift:
			state = ui.Cell{Text: l.T("records.lift"), URL: address(l, ordersPath+"/"+o.ID+"/lift"), Small: state.Text}
		}
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: o.Reference, Small: o.Entered.Name + ", " + l.Date(o.Entered.Time())}, {Text: covers(l, o)}, state,
		}})
	}
	return ui.Board{Heading: l.T("records.orders"), Terms: views(l, ordersPath), Sections: []ui.BoardSection{s}}
}

func holdForm(l i18n.Lang, code string) ui.Ask {
	reference := line(l, "reference", "records.reference")
	reference.Hint = l.T("records.reference_hint")
	return ui.Ask{
		Heading: l.T("records.hold"), Text: l.T("records.hold_text"), Button: l.T("records.hold"),
		Back: address(l, ordersPath), Action: address(l, ordersPath+"/new"),
		Fields: []ui.Field{
			reference,
			{Name: "codes", Label: l.T("records.codes"), Hint: l.T("records.codes_hint"), Kind: ui.AreaField, Value: code},
			{
				Name: "year", Label: l.T("records.year"), Hint: l.T("records.year_hint"), Kind: ui.NumberField, Width: "s",
				Optional: true,
			},
		},
	}
}

// typedYear is 0 for nothing, and negative for what is no number.
func typedYear(s string) int {
	n, err := strconv.Atoi(input.Code(s))
	if input.Code(s) != "" && (err != nil || n == 0) {
		return -1
	}
	return n
}

func (p *pages) hold(c *site.Request, a directory.Account) error {
	if _, err := p.Orders(a); err != nil { // it checks the rights
		return err
	}
	ask := holdForm(c.Lang, site.TypedCode(c.R.URL.Query(), "code"))
	return submit(c, ask, func(typed func(string) string) error {
		o := destruction.Order{
			Reference: typed("reference"), Codes: destruction.SplitCodes(typed("codes")), Year: typedYear(typed("year")),
		}
		return p.Hold(c.R.Context(), a, o, c.Token(a, c.R.PostForm))
	}, ordersPath, "records_held")
}

func liftForm(l i18n.Lang, o destruction.Order) ui.Ask {
	return ui.Ask{
		Heading: l.T("records.lift"), Text: l.T("records.lift_text", o.Reference, covers(l, o)), Button: l.T("records.lift"),
		Back: address(l, ordersPath), Action: address(l, ordersPath+"/"+o.ID+"/lift"),
		Fields: []ui.Field{line(l, "ground", "records.ground")},
	}
}

func (p *pages) lift(c *site.Request, a directory.Account) error {
	all, err := p.Orders(a)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(o destruction.Order) bool { return o.ID == c.R.PathValue("id") })
	if i < 0 {
		return site.ErrNotFound
	}
	return submit(c, liftForm(c.Lang, all[i]), func(typed func(string) string) error {
		return p.Lift(c.R.Context(), a, all[i].ID, typed("ground"))
	}, ordersPath, "records_lifted")
}
