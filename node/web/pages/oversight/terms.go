package oversight

import (
	"net/url"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// namedTerm is a reporting period that one asks for, by its name in addresses.
type namedTerm struct {
	name   string
	span   indicator.Span
	before int
}

var namedTerms = []namedTerm{
	{"month", indicator.Month, 0}, {"last-month", indicator.Month, 1}, {"quarter", indicator.Quarter, 0},
	{"last-quarter", indicator.Quarter, 1}, {"year", indicator.Year, 0}, {"last-year", indicator.Year, 1},
}

// Terms choose a reporting period: those named after today's week, month, quarter and year are chips, and the
// others a menu.
type Terms struct {
	Days    string // of the period that is shown, for they are not those of the calendar
	Running ui.Chips
	Before  ui.Pop
}

func chooseTerm(c *site.Request, in statistics.Query, at func(namedTerm, indicator.Term) string) Terms {
	out := Terms{
		Days: daysOf(c.Lang, in.From, in.To), Running: ui.Chips{Label: c.Lang.T("figures.terms")},
		Before: ui.Pop{Label: c.Lang.T("figures.before"), Chip: true},
	}
	if _, statutory := termOfDays(in); statutory {
		out.Days = c.Lang.T("figures.statutory", out.Days)
	}

	// From the 15th the running period bears the name of the next month.
	firstOfMonth := c.Date().AddDays(1 - c.Date().Time().Day())
	for _, x := range namedTerms {
		t := indicator.TermOf(c.Date(), x.span, x.before)
		item := periodItem(c.Lang, termName(c.Lang, t), at(x, t), in, t.From, t.To)
		out.add(item, t == indicator.TermOf(firstOfMonth, x.span, 0))
	}
	return out
}

func periodItem(l i18n.Lang, name, address string, shown statistics.Query, from, to directory.Date) ui.PopItem {
	return ui.PopItem{Label: name, Note: daysOf(l, from, to), URL: address, Here: from == shown.From && to == shown.To}
}

func (t *Terms) add(period ui.PopItem, asChip bool) {
	if asChip {
		t.Running.Views = append(t.Running.Views, ui.View{Label: period.Label, URL: period.URL, N: -1, Here: period.Here})
		return
	}

	t.Before.Items = append(t.Before.Items, period)
	if period.Here {
		t.Before.Label, t.Before.Set = period.Label, true
	}
}

// termsOf chooses the period of a page whose address has its days. Such a page also offers weeks, from Monday.
func termsOf(c *site.Request, in statistics.Query, at func(statistics.Query) string) Terms {
	address := func(from, to directory.Date) string {
		other := in
		other.From, other.To = from, to
		return at(other)
	}
	week := func(key string, monday directory.Date) ui.PopItem {
		sunday := monday.AddDays(6)
		return periodItem(c.Lang, c.Lang.T(key), address(monday, sunday), in, monday, sunday)
	}

	out := chooseTerm(c, in, func(_ namedTerm, t indicator.Term) string { return address(t.From, t.To) })
	sinceMonday := (int(c.Date().Time().Weekday()) + 6) % 7
	monday := c.Date().AddDays(-sinceMonday)
	out.add(week("figures.this_week", monday), true)
	out.add(week("figures.last_week", monday.AddDays(-7)), false)
	return out
}

// termOfDays is the reporting period that has exactly the days of a query, false for none.
func termOfDays(in statistics.Query) (indicator.Term, bool) {
	for _, span := range []indicator.Span{indicator.Month, indicator.Quarter, indicator.Year} {
		if t := indicator.TermOf(in.To, span, 0); t.From == in.From && t.To == in.To {
			return t, true
		}
	}
	return indicator.Term{}, false
}

func daysOf(l i18n.Lang, from, to directory.Date) string { return l.Day(from) + " – " + l.Day(to) }

func termName(l i18n.Lang, t indicator.Term) string {
	switch t.Span {
	case indicator.Month:
		return l.T("figures.month", t.N, t.Year)
	case indicator.Quarter:
		return l.T("figures.quarter", [...]string{"I", "II", "III", "IV"}[t.N-1], t.Year)
	}
	return l.T("figures.year", t.Year)
}

// periodURL is the address of a page for the days of a query. More has names and values by turns.
func periodURL(c *site.Request, path string, in statistics.Query, more ...string) string {
	v := url.Values{"from": {string(in.From)}, "to": {string(in.To)}}
	for i := 0; i+1 < len(more); i += 2 {
		v.Set(more[i], more[i+1])
	}
	return c.Base() + path + "?" + v.Encode()
}
