package oversight

import (
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/below"
	"motcua/node/oversight/statistics/goals"
	"motcua/node/store/peer"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// addGoals adds this office's own figures of the period.
func (h *leadPages) addGoals(
	c *site.Request, a directory.Account, in statistics.Query, sum statistics.Summary, out *Lead,
) (err error) {
	var rated []office.Rated
	if h.rights.Leads(a) {
		rated, err = h.ratings.Opinions(a, in.From, in.To)
	}

	n := sum.Total.Numbers()
	n[below.Rated], n[below.Satisfied] = len(rated), satisfiedOf(rated)
	n[below.Interlinked], n[below.ByLetter] = sum.Interlinked, sum.ByLetter

	list := func(number string) string {
		switch number {
		case indicator.Decided.String():
			return leadURL(c, "/pace", in)
		case below.Satisfied:
			return opinionsURL(c, in)
		case below.ByLetter:
			return belowURL(c, in, c.Here, number)
		}
		return figuresURL(c, "/list", in, "cell", number)
	}
	out.Gauges = append(out.Gauges, goalGauges(c.Lang, n, sum.Pace, goals.On(h.figures.Env, in.To), list)...)
	if !h.figures.IsHead(a) { // the lists behind these two are not open to a head of division
		out.Gauges = slices.DeleteFunc(out.Gauges, func(g ui.Gauge) bool {
			return g.URL == list(below.Satisfied) || g.URL == list(below.ByLetter)
		})
	}
	return err
}

// goalGauges hold some numbers against the province's goals. List gives the address behind a number.
func goalGauges(
	l i18n.Lang, n indicator.Numbers, pace statistics.Pace, want indicator.Goals, list func(number string) string,
) []ui.Gauge {
	share := func(label, note, part string, all int, goal float64) ui.Gauge {
		g := shareGauge(l, n[part], all, goal)
		g.Label, g.Note, g.URL = l.T(label), l.T(note, number(l, n[part]), number(l, all)), list(part)
		return g
	}

	shorter := ui.Gauge{
		Label: l.T("lead.shorter"), Figure: "–", Note: l.N("lead.shorter_of", pace.N), URL: list(indicator.Decided.String()),
	}
	if pace.N > 0 {
		shorter.Figure, shorter.Value = l.T("lead.percent", pace.Shorter()), float64(pace.Shorter())
	}

	all, onPaper := n[below.Interlinked], n[below.ByLetter]
	electronic := shareGauge(l, all-onPaper, all, want.Electronic)
	electronic.Label, electronic.URL = l.T("lead.electronic"), list(below.ByLetter)
	electronic.Note = l.T("lead.electronic_of", number(l, onPaper), number(l, all))

	_, due := below.CountOf(n).Timeliness().Share()
	return []ui.Gauge{
		share("lead.timely", "lead.timely_of", indicator.Timely.String(), due, want.OnTime),
		share("cell.wholly-online", "lead.online_of", indicator.WhollyOnline.String(), n[indicator.Begun.String()],
			want.Online),
		against(l, shorter, want.Shorter, pace.N > 0),
		electronic,
		share("lead.satisfied", "lead.satisfied_of", below.Satisfied, n[below.Rated], want.Satisfied),
	}
}

func satisfiedOf(all []office.Rated) (n int) {
	for _, r := range all {
		if r.Grade != peer.Dissatisfied {
			n++
		}
	}
	return n
}

func shareGauge(l i18n.Lang, part, all int, goal float64) ui.Gauge {
	g := ui.Gauge{Figure: l.Share(part, all), Value: 100 * float64(part) / float64(max(1, all))}
	return against(l, g, goal, all > 0)
}

// against gives a figure its goal, 0 for none. One of which nothing is counted neither meets nor misses it.
func against(l i18n.Lang, g ui.Gauge, goal float64, counted bool) ui.Gauge {
	g.Goal, g.Missed = goal, counted && goal > 0 && g.Value < goal
	switch percent := l.Hundredths(int(goal * 100)); {
	case goal == 0:
	case !counted:
		g.Against = l.T("lead.goal", percent)
	case g.Missed:
		g.Against = l.T("lead.goal_missed", percent)
	default:
		g.Against = l.T("lead.goal_met", percent)
	}
	return g
}
