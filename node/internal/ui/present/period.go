package present

import (
	"net/url"

	"motcua/directory"
	"motcua/node/figures"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/report"
	"motcua/node/text"
)

// AskedFigures reads the query for figures from an address. The period is the current reporting quarter, unless the
// address names days.
func AskedFigures(c *site.Request, q url.Values) (in figures.Query, faults []ui.Problem) {
	now := report.TermOf(c.Date(), report.Quarter, 0)
	in = figures.Query{
		From: now.From, To: now.To, Field: site.Typed(q, "field"), Procedure: site.Typed(q, "procedure"),
		Requests: q.Get("requests") != "", ForOthers: q.Get("others") != "",
	}
	for name, day := range map[string]*directory.Date{"from": &in.From, "to": &in.To} {
		if site.Typed(q, name) == "" {
			continue
		}
		d, bad := site.TypedDay(c.Lang, q, name)
		*day, faults = d, append(faults, bad...)
	}
	if len(faults) == 0 && (in.To < in.From || in.To >= in.From.AddDays(figures.MaxDays)) {
		faults = ui.FaultAt(c.Lang, "to", "fault.period", figures.MaxDays)
	}
	return in, faults
}

// PeriodFields returns the fields for the first and last day of a period.
func PeriodFields(l text.Lang, q url.Values, from, to directory.Date, faults []ui.Problem) []ui.Field {
	day := func(name, label string, d directory.Date) ui.Field {
		f := ui.DayField(l, name, label, q.Get(name))
		f.Hint = "" // there is a day in it
		if f.Value == "" {
			f.Value = l.Day(d)
		}
		return f
	}
	return ui.Beside([]ui.Field{day("from", "takings.from", from), day("to", "takings.to", to)}, faults)
}
