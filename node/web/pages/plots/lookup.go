package plots

import (
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/land"
	"motcua/node/result/certification/plots"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Lookup is the page that looks one plot up.
type Lookup struct {
	ui.Form
	Fields  []ui.Field
	Warning Warning
	Links   []ui.Link
}

func (Lookup) PageFile() string             { return "plot_lookup" }
func (Lookup) PageTitle(l i18n.Lang) string { return l.T("plots.lookup") }

// List is a table below the one field that filters it.
type List struct {
	ui.Form
	Heading, Lead, Empty string
	Back, Action         string
	Filter               ui.Field
	Add                  ui.Link
	Table                ui.Table
	Pages                ui.Pager
}

func (List) PageFile() string             { return "plot_list" }
func (p List) PageTitle(i18n.Lang) string { return p.Heading }

func address(l i18n.Lang, path string) string { return "/" + string(l) + path }

func lookupPage(l i18n.Lang, plot land.Plot, form ui.Form) Lookup {
	fields := ui.Beside(Fields(l, "", plot)[:identifying], form.Problems)
	fields[0].Focus = plot.IsZero() && len(form.Problems) == 0
	return Lookup{Form: form, Fields: fields, Links: []ui.Link{{URL: address(l, stopsPath), Label: l.T("plots.stops")}}}
}

// lookup takes the plot by POST: a look is recorded, and a plot stays out of the browser's history.
func (f *Feature) lookup(c *site.Request, a directory.Account) error {
	if err := f.Register.RequireLooker(a); err != nil {
		return err
	}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	plot, form := Typed(v, ""), site.NewForm()
	plot.Address, plot.Area = "", ""
	if v != nil {
		form.Problems = Faults(c, "", plot)
	}
	page := lookupPage(c.Lang, plot, form)
	if v != nil && len(form.Problems) == 0 {
		page.Warning = f.Warn(c, a, []land.Plot{plot})
	}
	if f.Register.Rights.Leads(a) {
		page.Links = append(page.Links, c.Link(looksPath, "plots.looks"))
	}
	c.OwnPath = lookupPath
	return c.Show(page)
}

func (f *Feature) looks(c *site.Request, a directory.Account) error {
	v := c.R.URL.Query()
	if v.Get("day") == "" {
		v.Set("day", c.Lang.Day(c.Date()))
	}
	day, faults := site.TypedDay(c.Lang, v, "day")
	if faults != nil {
		day = c.Date()
	}
	all, err := f.Register.Looks(a, day)
	if err != nil {
		return err
	}
	if faults != nil {
		all = nil
	}
	shown, pages := site.Paged(c, looksPath, "page", all)
	page := looksPage(c.Lang, site.Typed(v, "day"), shown, faults)
	page.Pages = pages
	return c.Show(page)
}

func looksPage(l i18n.Lang, day string, all []plots.Look, faults []ui.Problem) List {
	filter := ui.Field{Name: "day", Label: l.T("plots.looks_day"), Kind: ui.DateField, Value: day, Width: "s"}
	page := List{
		Problems: faults, Heading: l.T("plots.looks"), Lead: l.T("plots.looks_lead"),
		Empty: l.T("plots.no_looks"), Back: address(l, lookupPath), Action: address(l, looksPath),
		Filter: filter.With(faults),
		Table:  ui.Table{Wrap: "div", Heads: ui.Heads(l, "plots.when", "plots.who", "plots.plots")},
	}
	for _, look := range all {
		page.Table.Rows = append(page.Table.Rows, ui.TableRow{Cells: []ui.Cell{
			{Text: l.Time(time.UnixMilli(look.By.At))}, {Text: look.By.Name}, {Text: shortAll(l, look.Plots)},
		}})
	}
	return page
}

func shortAll(l i18n.Lang, all []land.Plot) string {
	var names []string
	for _, p := range all {
		names = append(names, short(l, p))
	}
	return strings.Join(names, "; ")
}
