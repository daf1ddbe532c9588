package oversight

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/below"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// officePages compare the figures of the offices beneath this one.
type officePages struct {
	figures *statistics.Counter
	offices site.OfficeTables
	below   *below.Service
}

func newOfficePages(h *site.Host) *officePages {
	return &officePages{figures: &h.Office.Figures, offices: h.Offices, below: h.Services.Below}
}

// officeColumn is a column of the offices beneath: what it shows, and the number that it is put in order by, the
// greatest first.
type officeColumn struct {
	name, label string
	show        func(*site.Request, indicator.Count) string
	by          func(indicator.Count) int
}

func officeColumns() []officeColumn {
	cell := func(name, label string, x indicator.Cell) officeColumn {
		return officeColumn{name, label, func(c *site.Request, n indicator.Count) string { return number(c.Lang, n[x]) },
			func(n indicator.Count) int {
				return n[x]
			}}
	}
	timely := officeColumn{"timely", "offices.timely", func(c *site.Request,
		n indicator.Count) string {
		return c.Lang.Share(n.Timeliness().Share())
	}, func(n indicator.Count) int {
		part, whole := n.Timeliness().Share()
		return part * 1_000_000 / max(1, whole)
	}}
	return []officeColumn{
		cell("received", "figures.received", indicator.Received), cell("settled", "figures.settled", indicator.Settled),
		timely,
		cell("open", "offices.open", indicator.Open), cell("overdue", "offices.overdue", indicator.Overdue),
	}
}

// compare shows this office and those beneath it in a reporting period.
func (h *officePages) compare(c *site.Request, a directory.Account) error {
	if !h.figures.MaySee(a) {
		return directory.Errorf("figures", directory.Denied, "the account works on no dossiers in office %s", c.Here)
	}

	q := c.R.URL.Query()
	i := max(0, slices.IndexFunc(namedTerms, func(x namedTerm) bool { return x.name == q.Get("term") }))
	at := func(term, by string) string {
		return c.Base() + "/desk/figures/offices?" + url.Values{"term": {term}, "by": {by}}.Encode()
	}
	out, by := Offices{}, q.Get("by")
	term := indicator.TermOf(c.Date(), namedTerms[i].span, namedTerms[i].before)
	period := statistics.Query{From: term.From, To: term.To}
	out.Period = chooseTerm(c, period, func(x namedTerm, _ indicator.Term) string {
		return at(x.name, by)
	})

	asked := h.withNodes(c)
	var lines []statistics.OfficeLine
	unknown := 0
	for _, o := range h.below.OfTerm(env.WithPatience(c.R.Context(), 0), a, asked, term) {
		unknown += o.Numbers[below.Unknown]
		line := statistics.OfficeLine{Ref: h.figures.Ref(string(o.Code), c.Date()), Count: below.CountOf(o.Numbers)}
		if !o.Fresh {
			line.At = o.AsOf
		}
		if !o.AsOf.IsZero() {
			lines = append(lines, line)
		}
	}
	if len(lines) == 1 && len(asked) > 1 {
		out.Trouble = c.Lang.T("offices.unknown")
	}

	list := func(office directory.OfficeCode) (urls []string) {
		canList := office == "" || slices.Contains(asked, office)
		if !canList || !h.figures.IsHead(a) {
			return nil
		}
		for _, x := range officeColumns() {
			urls = append(urls, belowURL(c, period, office, x.name))
		}
		return urls
	}

	out.Lead = c.Lang.T("offices.lead", c.Lang.Time(c.Now()))
	out.Heads = officeHeads(c.Lang, by, func(by string) string { return at(namedTerms[i].name, by) })
	out.Rows, out.Notes, out.Chart = officeRows(c, lines, by, list), h.silent(c, lines), officesChart(c, lines)
	out.Notes = append(out.Notes, unknownNote(c.Lang, unknown)...)
	return c.Show(out)
}

// officesChart shows the offices that were late, those with most first.
func officesChart(c *site.Request, lines []statistics.OfficeLine) ui.Chart {
	out := ui.Chart{
		Title: c.Lang.T("offices.chart"), Head: c.Lang.T("offices.office"), Most: chartRows, Series: []ui.Series{
			series(c, "offices.overdue", ui.ToneLate), series(c, "cell.late", ui.ToneOther),
		},
	}
	for _, l := range lines {
		if open, settled := l.Count[indicator.Overdue], l.Count[indicator.Late]; open+settled > 0 {
			out.Rows = append(out.Rows, ui.ChartRow{
				Label: c.OfficeName(l.Ref), Says: number(c.Lang, open+settled),
				Values: []ui.ChartValue{countValue(c, open, ""), countValue(c, settled, "")},
			})
		}
	}
	longestFirst(out.Rows)
	return out
}

func officeHeads(l i18n.Lang, by string, at func(by string) string) []SortHead {
	out := []SortHead{{Label: l.T("offices.office"), URL: at("name")}}
	for _, x := range officeColumns() {
		h := SortHead{Label: l.T(x.label), URL: at(x.name)}
		if x.name == by {
			h.Order = "descending"
		}
		out = append(out, h)
	}
	if !slices.ContainsFunc(out, func(h SortHead) bool { return h.Order != "" }) {
		out[0].Order = "ascending"
	}
	return out
}

// officeRows says "as of" for a line that has a time. List gives the addresses behind an office's numbers.
func officeRows(
	c *site.Request, lines []statistics.OfficeLine, by string, list func(directory.OfficeCode) []string,
) (out []OfficeRow) {
	normalize.Sort(lines, func(l statistics.OfficeLine) string { return c.OfficeName(l.Ref) })
	for _, x := range officeColumns() {
		if x.name == by {
			sorting.SortStableFunc(lines, func(a, b statistics.OfficeLine) int {
				return cmp.Compare(x.by(b.Count), x.by(a.Count))
			})
		}
	}
	var sum indicator.Count
	for _, l := range lines {
		r := OfficeRow{Name: c.OfficeName(l.Ref), Numbers: officeNumbers(c, l.Count), URLs: list(l.Code)}
		if !l.At.IsZero() {
			r.AsOf = c.Lang.T("offices.as_of", c.Lang.Time(l.At))
		}
		for i, n := range l.Count {
			sum[i] += n
		}
		out = append(out, r)
	}
	if len(out) > 1 {
		numbers := officeNumbers(c, sum)
		out = append(out, OfficeRow{Name: c.Lang.T("figures.sum"), Sum: true, Numbers: numbers, URLs: list("")})
	}
	return out
}

func officeNumbers(c *site.Request, n indicator.Count) (out []string) {
	for _, x := range officeColumns() {
		out = append(out, x.show(c, n))
	}
	return out
}

// silent names the offices that could have told something and have not, and counts those without a node.
func (h *officePages) silent(c *site.Request, lines []statistics.OfficeLine) (out []string) {
	var names []string
	absent := 0
	for _, o := range c.Lookup.OfficesBeneath(c) {
		_, there := h.offices.Node(o.Code)
		switch {
		case !there:
			absent++
		case !slices.ContainsFunc(lines, func(l statistics.OfficeLine) bool { return l.Code == o.Code }):
			names = append(names, c.NameOf(o))
		}
	}
	if len(names) > 0 {
		normalize.Sort(names, func(s string) string { return s })
		out = append(out, c.Lang.T("offices.silent", strings.Join(names, ", ")))
	}
	if absent > 0 {
		out = append(out, c.Lang.N("offices.absent", absent))
	}
	return out
}
