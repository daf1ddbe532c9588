package plots

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier/land"
	"motcua/node/result/certification/plots"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// StopForm is the page that enters a stop notice.
type StopForm struct {
	ui.Form
	Fields []ui.Field
	Plots  [][]ui.Field
	Asked  []string // see askedControl
	More   bool     // another plot may be added
}

func (StopForm) PageFile() string             { return "plot_stop_form" }
func (StopForm) PageTitle(l i18n.Lang) string { return l.T("plots.enter") }

func (f *Feature) stops(c *site.Request, a directory.Account) error {
	words := site.Typed(c.R.URL.Query(), "q")
	faults := site.SearchFaults(c.Lang, words)
	c.LogSearch(words)
	all, err := f.Register.Stops(a, words)
	if err != nil {
		return err
	}
	shown, pages := site.Paged(c, stopsPath, "page", all)
	page := stopsPage(c.Lang, words, shown, f.Register.MayStop(a))
	page.Pages, page.Problems = pages, faults
	return c.Show(page)
}

func stopsPage(l i18n.Lang, words string, all []plots.Stop, mayEnter bool) List {
	page := List{
		Heading: l.T("plots.stops"), Lead: l.T("plots.stops_lead"), Empty: l.T("plots.no_stops"),
		Back: address(l, "/desk"), Action: address(l, stopsPath),
		Filter: ui.Field{Name: "q", Label: l.T("plots.words"), Kind: ui.TextField, Value: words},
		Table: ui.Table{
			Wrap: "div", Heads: ui.Heads(l, "plots.number_day", "plots.issuer", "plots.plots", "plots.standing"),
		},
	}
	if words != "" {
		page.Empty = l.T("plots.no_match")
	}
	if mayEnter {
		page.Add = ui.Link{URL: page.Action + "/new", Label: l.T("plots.enter")}
	}
	const maxNamed = 3
	for _, s := range all {
		named := ui.Cell{Text: cmp.Or(shortAll(l, s.Plots[:min(len(s.Plots), maxNamed)]), l.T("plots.no_details"))}
		if len(s.Plots) > maxNamed {
			named.Small = l.N("plots.further", len(s.Plots)-maxNamed)
		}
		page.Table.Rows = append(page.Table.Rows, ui.TableRow{Cells: []ui.Cell{
			{Text: s.Number, URL: page.Action + "/" + s.ID, Small: l.Day(s.Day)}, {Text: s.Issuer}, named,
			{Text: standing(l, s.Act, s.Lifted, s.Holds), Late: s.Holds},
		}})
	}
	return page
}

func plotPrefix(i int) string { return "plot" + strconv.Itoa(i+1) + "-" }

// typedPlots reads the rows of a form, the empty ones too. There is one at least.
func typedPlots(v url.Values) (all []land.Plot) {
	for i := 0; i == 0 || i < land.MaxPlots && v.Has(plotPrefix(i)+"serial"); i++ {
		all = append(all, Typed(v, plotPrefix(i)))
	}
	return all
}

// typedDay returns what was typed where that is no date, so that it is refused.
func typedDay(v url.Values, name string) directory.Date {
	day, _ := input.Date(v.Get(name))
	return directory.Date(cmp.Or(day, site.Typed(v, name)))
}

func (f *Feature) enter(c *site.Request, a directory.Account) error {
	if err := f.Register.RequireStopper(a); err != nil {
		return err
	}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	c.OwnPath = stopsPath + "/new"
	if v == nil || v.Has("more") {
		return c.Show(stopForm(c.Lang, v, site.NewForm()))
	}
	rows := typedPlots(v)
	in := plots.Stop{
		Issuer: site.Typed(v, "issuer"), Number: site.Typed(v, "number"),
		Day: typedDay(v, "day"), Until: typedDay(v, "until")}
	in.Reason, in.Plots = site.Multiline(v, "reason"), slices.DeleteFunc(slices.Clone(rows), land.Plot.IsZero)
	faults := site.AnswerFaults(c, "", in.Problems(c.Date()))
	for i, plot := range rows {
		if !plot.IsZero() || i == 0 && len(in.Plots) == 0 {
			faults = append(faults, Faults(c, plotPrefix(i), plot)...)
		}
	}
	if len(faults) == 0 {
		faults = f.askAboutCommunes(c.Lang, v, rows)
	}
	if len(faults) == 0 {
		id, err := f.Register.Enter(c.R.Context(), a, c.Once(v), in)
		if err == nil {
			return c.RedirectDone(stopsPath+"/"+id, "stop_entered")
		}
		if faults, err = site.FieldFaults(c, err); err != nil {
			return err
		}
	}
	return c.Show(stopForm(c.Lang, v, site.NewForm(faults...)))
}

// askedControl carries the communes that the officer has been asked about.
const askedControl = "asked"

// askAboutCommunes asks once about each commune that the list cannot identify, and notes that in the form's values.
func (f *Feature) askAboutCommunes(l i18n.Lang, v url.Values, rows []land.Plot) (out []ui.Problem) {
	asked := v[askedControl]
	v.Del(askedControl)
	for i, plot := range rows {
		if !f.Register.IsUnplaced(plot) {
			continue
		}
		v.Add(askedControl, plot.Commune)
		if !slices.Contains(asked, plot.Commune) {
			out = append(out, ui.Problem{Field: plotPrefix(i) + "commune", Text: l.T("plots.ask_commune", plot.Commune)})
		}
	}
	return out
}

func stopForm(l i18n.Lang, v url.Values, form ui.Form) StopForm {
	field := func(name, label string, kind ui.FieldKind, width string) ui.Field {
		return ui.Field{Name: name, Label: label, Kind: kind, Value: site.Multiline(v, name), Width: width}
	}
	issuer := field("issuer", l.T("plots.issuer"), ui.TextField, "")
	issuer.Hint, issuer.Focus = l.T("plots.issuer_hint"), v == nil
	until := field("until", l.T("plots.until"), ui.DateField, "m")
	until.Optional = true
	page := StopForm{Form: form, Fields: ui.Beside([]ui.Field{
		issuer, field("number", l.T("plots.number"), ui.TextField, "m"), field("day", l.T("plots.day"), ui.DateField, "m"),
		until, field("reason", l.T("plots.reason"), ui.AreaField, ""),
	}, form.Problems)}
	rows := typedPlots(v)
	added := v.Has("more") && len(rows) < land.MaxPlots
	if added {
		rows = append(rows, land.Plot{})
	}
	for i, plot := range rows {
		fields := ui.Beside(Fields(l, plotPrefix(i), plot)[:identifying], form.Problems)
		fields[0].Focus = added && i == len(rows)-1
		page.Plots = append(page.Plots, fields)
	}
	page.Asked = v[askedControl]
	page.More = len(rows) < land.MaxPlots
	return page
}

// stop shows a stop notice, and lifts it.
func (f *Feature) stop(c *site.Request, a directory.Account) error {
	id := c.R.PathValue("office") + "/" + c.R.PathValue("id")
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	form := site.NewForm()
	if v != nil {
		if err = f.Register.Lift(c.R.Context(), a, id, v.Get("ground")); err == nil {
			return c.RedirectDone(stopsPath+"/"+id, "stop_lifted")
		}
		if form.Problems, err = site.FieldFaults(c, err); err != nil {
			return err
		}
	}
	s, err := f.Register.Stop(a, id)
	if err != nil {
		return err
	}
	c.OwnPath = stopsPath + "/" + id
	page := stopPage(c.Lang, s, f.officeName(c)(s.Office, ""))
	if s.LiftedBy != "" && s.LiftedBy != s.Office {
		row := ui.Row{Label: c.Lang.T("plots.lifted_at"), Value: f.officeName(c)(s.LiftedBy, "")}
		page.Sections[0].Rows = append(page.Sections[0].Rows, row)
	}
	for _, plot := range s.Plots {
		if s.Holds && f.Register.IsUnplaced(plot) {
			page.Sections[0].Notes = append(page.Sections[0].Notes, c.Lang.T("plots.unplaced", plot.Commune))
		}
	}
	hits, err := f.hitsOf(c, s)
	if err != nil {
		return err
	}
	page.Sections = append(page.Sections, hits...)
	if page.Form = form; s.Lifted.IsZero() && f.Register.MayStop(a) {
		page.Sections = append(page.Sections, liftSection(c.Lang, id, site.Typed(v, "ground"), form.Problems))
	}
	return c.Show(page)
}

// hitsOf lists the transactions of all offices on the plots of a stop notice that holds.
func (f *Feature) hitsOf(c *site.Request, s plots.Stop) ([]ui.BoardSection, error) {
	if !s.Holds {
		return nil, nil
	}
	f.Register.AskAll(c.R.Context())
	found, err := f.Register.Known(s.Plots)
	found = slices.DeleteFunc(found, plots.Finding.IsStop)
	if len(found) == 0 {
		return nil, err
	}
	table := wording{c.Lang, s.Plots, f.officeName(c)}.warning(plots.Findings{Found: found}).Found
	return []ui.BoardSection{{
		Title: c.Lang.T("plots.hits"), Text: c.Lang.T("plots.hits_text"), Heads: table.Heads, Lines: table.Rows,
	}}, err
}

func stopPage(l i18n.Lang, s plots.Stop, office string) ui.Board {
	stamped := func(by plots.Stamp) string { return by.Name + ", " + l.Time(time.UnixMilli(by.At)) }
	facts := ui.BoardSection{Rows: ui.Rows(l,
		"plots.issuer", s.Issuer,
		"plots.day", l.Day(s.Day),
		"plots.entered_at", office)}
	if len(s.Plots) == 0 {
		facts.Notes = []string{l.T("plots.details_lost")}
	} else {
		var named []string
		for _, p := range s.Plots {
			named = append(named, i18n.Upper(p.String()))
		}
		facts.Rows = append(facts.Rows, ui.Rows(l,
			"plots.plots", strings.Join(named, "\n"),
			"plots.reason", s.Reason,
			"plots.entered_by", stamped(s.Entered))...)
	}
	if s.Ground != "" {
		facts.Rows = append(facts.Rows, ui.Rows(l, "plots.ground", s.Ground, "plots.lifted_by", stamped(s.Lifter))...)
	}
	return ui.Board{
		Heading: l.T("plots.stop_numbered", s.Number), Back: address(l, stopsPath),
		Answer: standing(l, s.Act, s.Lifted, s.Holds), Sections: []ui.BoardSection{facts},
	}
}

func liftSection(l i18n.Lang, id, ground string, faults []ui.Problem) ui.BoardSection {
	field := ui.Field{
		Name: "ground", Label: l.T("plots.ground"), Hint: l.T("plots.ground_hint"), Kind: ui.TextField, Value: ground,
	}
	return ui.BoardSection{
		Title: l.T("plots.lift"), Text: l.T("plots.lift_text"), Action: address(l, stopsPath+"/"+id),
		Button: l.T("plots.lift_do"), Fields: []ui.Field{field.With(faults)},
	}
}
