package present

import (
	"net/url"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// AskedFigures reads the query for figures from an address. The period is the current reporting quarter, unless the
// address names days.
func AskedFigures(c *site.Request, q url.Values) (in statistics.Query, faults []ui.Problem) {
	now := indicator.TermOf(c.Date(), indicator.Quarter, 0)
	in = statistics.Query{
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
	if len(faults) == 0 && (in.To < in.From || in.To >= in.From.AddDays(statistics.MaxDays)) {
		faults = ui.FaultAt(c.Lang, "to", "fault.period", statistics.MaxDays)
	}
	return in, faults
}

// PeriodFields returns the fields for the first and last day of a period.
func PeriodFields(l i18n.Lang, q url.Values, from, to directory.Date, faults []ui.Problem) []ui.Field {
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
