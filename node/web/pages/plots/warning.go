package plots

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/land"
	"motcua/node/result/certification/plots"
	"motcua/node/store/peer/pointerset"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Warning is what the template "plot-warning" shows. The zero value shows nothing.
type Warning struct {
	Tone     i18n.Tone
	Headline string
	Found    ui.Table
	Notes    []string
	// Gaps sums up the offices that are Behind. Their table is Open if it is short.
	Gaps   string
	Behind ui.Table
	Open   bool
	Scope  string // what was searched, and as of when
}

// maxOpen is how many offices that are behind are shown without a click.
const maxOpen = 3

// Warn looks plots up, as [plots.Register.Check] does. If that fails, the warning says that they were not checked.
func (f *Feature) Warn(c *site.Request, a directory.Account, on []land.Plot, except ...string) Warning {
	if len(on) == 0 {
		return Warning{}
	}
	found, err := f.Register.Check(c.R.Context(), a, on, except...)
	if err == nil {
		return wording{c.Lang, on, f.officeName(c)}.warning(found)
	}
	why := c.Lang.T("plots.failed")
	if faults, _ := site.FieldFaults(c, err); faults != nil {
		why = faults[0].Text
	} else if code := directory.CodeOf(err); code == directory.Exhausted {
		why = c.Lang.T("plots.too_many", c.Lang.Number(plots.MaxLooks))
	} else if !f.Register.MayLook(a) {
		why = c.Lang.T("plots.denied")
	} else {
		c.Log.Error("plots not looked up", "err", err)
	}
	return unchecked(c.Lang, why)
}

func unchecked(l i18n.Lang, why string) Warning {
	return Warning{Tone: i18n.Wait, Headline: l.T("plots.unchecked"), Notes: []string{why}}
}

// officeNamer names an office as it was named on a day; "" is today.
type officeNamer func(directory.OfficeCode, directory.Date) string

func (f *Feature) officeName(c *site.Request) officeNamer {
	return func(office directory.OfficeCode, on directory.Date) string {
		return c.OfficeName(f.Register.Ref(string(office), cmp.Or(on, c.Date())))
	}
}

// wording puts findings about some plots into words.
type wording struct {
	i18n.Lang
	plots  []land.Plot
	office officeNamer
}

func (w wording) warning(f plots.Findings) (out Warning) {
	out.Tone, out.Headline = w.headline(f)
	out.Found = ui.Table{
		Wrap: "div", Heads: ui.Heads(w.Lang, "plots.what", "plots.number_day", "plots.office", "plots.by"),
	}
	for _, found := range f.Found {
		out.Found.Rows = append(out.Found.Rows, w.row(found))
	}
	if slices.ContainsFunc(f.Found, func(x plots.Finding) bool { return x.Holds || !x.IsStop() }) {
		out.Notes = append(out.Notes, w.T("plots.decide"))
	}
	for _, commune := range f.Unplaced {
		out.Notes = append(out.Notes, w.T("plots.unplaced", commune))
	}
	out.Gaps, out.Behind, out.Open = w.gaps(f.Behind), w.behind(f.Behind), len(f.Behind) <= maxOpen
	out.Scope = w.N("plots.current", f.Current, w.Time(f.AsOf)) + " " + w.T("plots.scope")
	return out
}

func (w wording) headline(f plots.Findings) (i18n.Tone, string) {
	var stops, deals int
	for _, found := range f.Found {
		if found.Holds {
			stops++
		} else if !found.IsStop() {
			deals++
		}
	}
	switch {
	case stops > 0 && deals > 0:
		return i18n.Bad, w.N("plots.stopped", stops) + " " + w.N("plots.dealt", deals)
	case stops > 0:
		return i18n.Bad, w.N("plots.stopped", stops)
	case deals > 0:
		return i18n.Wait, w.N("plots.dealt", deals)
	case len(f.Behind) > 0 || len(f.Unplaced) > 0:
		return i18n.Wait, w.T("plots.nothing_yet")
	}
	return i18n.Info, w.T("plots.nothing")
}

func (w wording) row(f plots.Finding) ui.TableRow {
	what := ui.Cell{Text: f.Kind.In(string(w.Lang))}
	if f.IsStop() {
		what = ui.Cell{
			Text: w.T("plots.stop_of", f.Issuer), Late: f.Holds, Small: standing(w.Lang, f.Act, f.Lifted, f.Holds),
		}
	}
	by := ui.Cell{Text: map[plots.Match]string{
		plots.BySerial: w.T("plots.by_serial"), plots.ByParcel: w.T("plots.by_parcel"), plots.ByBook: w.T("plots.by_book"),
		plots.ByParcelAlone: w.T("plots.by_parcel_alone"),
	}[f.By]}
	if len(w.plots) > 1 {
		var names []string
		for _, i := range f.Plots {
			names = append(names, short(w.Lang, w.plots[i]))
		}
		by.Small = strings.Join(names, "; ")
	}
	on := f.Day
	if f.IsStop() { // it may be older than the office that entered it
		on = ""
	}
	return ui.TableRow{Cells: []ui.Cell{what, {Text: f.Number, Small: w.Day(f.Day)}, {Text: w.office(f.Office, on)}, by}}
}

// standing says whether a stop notice holds.
func standing(l i18n.Lang, a plots.Act, lifted time.Time, holds bool) string {
	switch {
	case !lifted.IsZero():
		return l.T("plots.lifted", l.Date(lifted))
	case !holds:
		return l.T("plots.run_out", l.Day(a.Until))
	case a.Until != "":
		return l.T("plots.holds_until", l.Day(a.Until))
	}
	return l.T("plots.holds")
}

// short names a plot in a list.
func short(l i18n.Lang, p land.Plot) string {
	var parts []string
	add := func(part string, filled bool) {
		if filled {
			parts = append(parts, part)
		}
	}
	add(p.Serial, p.Serial != "")
	add(p.Book, p.Book != "" && p.Serial == "")
	add(l.T("plots.short_parcel", p.Parcel), p.Parcel != "")
	add(l.T("plots.short_sheet", p.Sheet), p.Sheet != "")
	add(p.Commune, p.Commune != "")
	return strings.Join(parts, ", ")
}

func (w wording) gaps(all []pointerset.Behind) string {
	var parts []string
	known := slices.IndexFunc(all, func(b pointerset.Behind) bool { return !b.AsOf.IsZero() }) // the unknown come first
	if known < 0 {
		known = len(all)
	}
	if known < len(all) {
		parts = append(parts, w.N("plots.behind", len(all)-known, w.Time(all[known].AsOf)))
	}
	if known > 0 {
		parts = append(parts, w.N("plots.unknown", known))
	}
	return strings.Join(parts, " ")
}

func (w wording) behind(all []pointerset.Behind) ui.Table {
	out := ui.Table{Wrap: "div", Heads: ui.Heads(w.Lang, "plots.office", "plots.as_of")}
	for _, b := range all {
		when := ui.Cell{Text: w.T("plots.not_known")}
		if !b.AsOf.IsZero() {
			when.Text = w.Time(b.AsOf)
		}
		out.Rows = append(out.Rows, ui.TableRow{Cells: []ui.Cell{{Text: w.office(b.Office, "")}, when}})
	}
	return out
}
