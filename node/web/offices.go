package web

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/node/figures"
	"motcua/node/page"
	"motcua/node/report"
	"motcua/node/text"
)

// officePages compare the figures of the offices beneath this one.
type officePages struct {
	lookup  *lookup
	figures *figures.Counter
	offices OfficeTables
}

// officeTerm is a reporting period in which offices beneath are shown, by its name in addresses.
type officeTerm struct {
	name   string
	span   report.Span
	before int
}

var officeTerms = []officeTerm{
	{"month", report.Month, 0}, {"last-month", report.Month, 1}, {"quarter", report.Quarter, 0},
	{"last-quarter", report.Quarter, 1},
	{"year", report.Year, 0}, {"last-year", report.Year, 1},
}

// officeColumn is a column of the offices beneath: what it shows, and the number that it is put in order by, the
// greatest first.
type officeColumn struct {
	name, label string
	show        func(*call, report.Count) string
	by          func(report.Count) int
}

func officeColumns() []officeColumn {
	cell := func(name, label string, x report.Cell) officeColumn {
		return officeColumn{name, label, func(c *call, n report.Count) string { return c.l.Number(int64(n[x])) },
			func(n report.Count) int {
				return n[x]
			}}
	}
	timely := officeColumn{"timely", "offices.timely", func(c *call,
		n report.Count) string {
		return c.l.Share(n[report.Timely], n[report.Settled])
	}, func(n report.Count) int {
		return n[report.Timely] * 1_000_000 / max(1, n[report.Settled])
	}}
	return []officeColumn{
		cell("received", "figures.received", report.Received), cell("settled", "figures.settled", report.Settled), timely,
		cell("open", "figures.open", report.Open), cell("overdue", "offices.overdue", report.Overdue),
	}
}

// compare shows what the offices beneath this one have told of a reporting period.
func (h *officePages) compare(c *call, a directory.Account) error {
	q := c.r.URL.Query()
	i := max(0, slices.IndexFunc(officeTerms, func(x officeTerm) bool { return x.name == q.Get("term") }))
	at := func(term, by string) string {
		return c.base() + "/desk/figures/offices?" + url.Values{"term": {term}, "by": {by}}.Encode()
	}
	out, by := page.Offices{}, q.Get("by")
	for j, x := range officeTerms {
		out.Terms = append(out.Terms, page.View{
			Label: termName(c.l, report.TermOf(c.date(), x.span, x.before)), URL: at(x.name, by), N: -1, Here: i == j,
		})
	}
	lines, asOf, err := h.figures.Beneath(c.r.Context(), a,
		report.TermOf(c.date(), officeTerms[i].span, officeTerms[i].before))
	if directory.CodeOf(err) == directory.Denied {
		return err
	}
	if err != nil {
		c.log.Debug("figures of the offices beneath not read", "err", err)
		out.Trouble = c.l.T("offices.unknown")
		return c.show(out)
	}
	out.Lead = c.l.T("offices.lead", c.l.Time(asOf))
	out.Heads = officeHeads(c.l, by, func(by string) string { return at(officeTerms[i].name, by) })
	out.Rows, out.Notes = officeRows(c, lines, by), h.silent(c, lines)
	return c.show(out)
}

func officeHeads(l text.Lang, by string, at func(by string) string) []page.SortHead {
	out := []page.SortHead{{Label: l.T("offices.office"), URL: at("name")}}
	for _, x := range officeColumns() {
		h := page.SortHead{Label: l.T(x.label), URL: at(x.name)}
		if x.name == by {
			h.Order = "descending"
		}
		out = append(out, h)
	}
	if !slices.ContainsFunc(out, func(h page.SortHead) bool { return h.Order != "" }) {
		out[0].Order = "ascending"
	}
	return out
}

// oldFigures is from when on the page says of when numbers are: an office tells them twice a day at least.
const oldFigures = 24 * time.Hour

func officeRows(c *call, lines []figures.OfficeLine, by string) (out []page.OfficeRow) {
	fold.Sort(lines, func(l figures.OfficeLine) string { return c.name(l.Ref) })
	for _, x := range officeColumns() {
		if x.name == by {
			slices.SortStableFunc(lines, func(a, b figures.OfficeLine) int { return cmp.Compare(x.by(b.Count), x.by(a.Count)) })
		}
	}
	var sum report.Count
	for _, l := range lines {
		r := page.OfficeRow{Name: c.name(l.Ref), Numbers: officeNumbers(c, l.Count)}
		if c.now().Sub(l.At) > oldFigures {
			r.AsOf = c.l.T("offices.as_of", c.l.Time(l.At))
		}
		for i, n := range l.Count {
			sum[i] += n
		}
		out = append(out, r)
	}
	if len(out) > 1 {
		out = append(out, page.OfficeRow{Name: c.l.T("figures.sum"), Sum: true, Numbers: officeNumbers(c, sum)})
	}
	return out
}

func officeNumbers(c *call, n report.Count) (out []string) {
	for _, x := range officeColumns() {
		out = append(out, x.show(c, n))
	}
	return out
}

// silent names the offices that could have told something and have not, and counts those without a node.
func (h *officePages) silent(c *call, lines []figures.OfficeLine) (out []string) {
	var names []string
	absent := 0
	for _, o := range h.lookup.officesBeneath(c) {
		_, there := h.offices.Node(o.Code)
		switch {
		case !there:
			absent++
		case !slices.ContainsFunc(lines, func(l figures.OfficeLine) bool { return l.Code == o.Code }):
			names = append(names, c.in(o.NameOn(c.date())))
		}
	}
	if len(names) > 0 {
		fold.Sort(names, func(s string) string { return s })
		out = append(out, c.l.T("offices.silent", strings.Join(names, ", ")))
	}
	if absent > 0 {
		out = append(out, c.l.N("offices.absent", absent))
	}
	return out
}
