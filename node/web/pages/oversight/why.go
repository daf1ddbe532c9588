package oversight

import (
	"cmp"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/overview"
	"motcua/node/oversight/statistics"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// whyPages say where the time of a dossier went.
type whyPages struct {
	dossiers *desk.DossierPages
	raised   *EscalationPages
	figures  *statistics.Counter
}

func whyURL(c *site.Request, chain digest.Digest) string {
	return c.Base() + "/desk/time/" + chain.String()
}

func (h *whyPages) keeper(c *site.Request, k indicator.Keeper) string {
	switch k.Party {
	case indicator.Another:
		return h.raised.office(c, k.Name)
	case indicator.Outside:
		return k.Name
	case indicator.System:
		return c.Lang.T("why.system", k.Name)
	case indicator.Earlier:
		return c.Lang.T("why.earlier", k.Name)
	}
	return c.Lang.T("why." + string(k.Party))
}

// cause says in one sentence where most time was lost.
func (h *whyPages) cause(c *site.Request, x statistics.Course) string {
	l, ok := indicator.Cause(x.Legs)
	if !ok {
		return c.Lang.T("why.no_time")
	}
	what := c.Lang.T("why.cause.kept", h.keeper(c, l.Keeper), c.Lang.Spent(l.Time))
	switch {
	case l.Party == indicator.Earlier:
		what = c.Lang.T("why.cause.earlier", l.Name, c.Lang.Spent(l.Time))
	case l.Party == indicator.Here && l.Step == "" && x.Item.Asked:
		what = c.Lang.T("why.cause.asked", c.Lang.Spent(l.Time))
	case l.Party == indicator.Here && l.Step == "":
		what = c.Lang.T("why.cause.between", c.Lang.Spent(l.Time))
	case l.Party == indicator.Here:
		what = c.Lang.T("why.cause.step", c.In(overview.StepName(x.Procedure, l.Step)), c.Lang.Spent(l.Time))
	}
	if l.Allowed > 0 {
		what += c.Lang.T("why.cause.allowed", c.Lang.Spent(l.Allowed))
	}
	return what + "."
}

// sentence says on the page of an overdue dossier how late it is, and why. The page goes on without the cause.
func (h *whyPages) sentence(c *site.Request, chain digest.Digest, late string) string {
	x, err := h.figures.CourseOf(chain)
	if err != nil {
		c.Log.Error("course of a dossier not read", "chain", chain.Short(), "err", err)
		return ""
	}
	return late + ". " + h.cause(c, x)
}

// courseAt is the course of a chain without what has happened after a moment.
func (h *whyPages) courseAt(chain digest.Digest, at time.Time) (statistics.Course, error) {
	x, err := h.figures.CourseOf(chain)
	end := at.UnixMilli()
	if err != nil || !x.Late || x.Item.Settled <= end {
		return x, err
	}
	days, err := h.figures.Days()
	if err != nil {
		return x, err
	}

	x.Item.Settled, x.Behind = indicator.Never, days.Left(time.UnixMilli(x.Item.Due), at)
	x.Legs = slices.DeleteFunc(x.Legs, func(l indicator.Leg) bool { return l.From > end })
	for i, l := range x.Legs {
		x.Legs[i].Time = min(l.Time, days.Left(time.UnixMilli(l.From), at))
	}
	return x, nil
}

// behind says how late a chain is at a moment. Of one that the lists show as overdue, it has their words.
func behind(c *site.Request, x statistics.Course, at time.Time) string {
	switch excused := x.Item.Marks&indicator.Excused != 0; {
	case !excused && ledger.Late(&x.Row, at):
		return present.TimeLeftAt(c.Lang, c.Lookup.WorkingDay(), at, ledger.RowSummary(&x.Row)).Label
	case x.Behind < time.Minute:
		return c.Lang.T("figures.late")
	case excused:
		return c.Lang.T("why.late_first", c.Lang.Spent(x.Behind))
	}
	return c.Lang.T("why.late", c.Lang.Spent(x.Behind))
}

func (h *whyPages) show(c *site.Request, a directory.Account) error {
	v, err := h.dossiers.Load(c, a) // checks the right, and records the look
	if err != nil {
		return err
	}
	x, err := h.figures.CourseOf(v.Chain)
	if err != nil {
		return err
	}
	ever, err := h.raised.watch.Ever(v.Chain)
	if err != nil {
		return err
	}
	code, at := ledger.LineCode(x.Row), c.DeskURL(v.Chain)
	out := ui.Board{
		Over: c.Short(x.Procedure) + " – " + party.OfRow(x.Row).String(), Heading: c.Lang.T("why.title", code), Back: at,
		Sections: []ui.BoardSection{h.parts(c, x), h.legs(c, x), dueSection(c, v)},
		Links:    []ui.Link{link(c.Lang, "why.open", at)},
	}
	if x.Late {
		out.Answer = behind(c, x, c.Now()) + ". " + h.cause(c, x)
	}
	for _, remedy := range []action.Kind{action.Lapsed, action.Extended} {
		if form := desk.ActURL(c, v, remedy); form != "" {
			out.Links = append(out.Links, ui.Link{URL: form, Label: c.Lang.T(action.Of(remedy).Words().Label)})
		}
	}
	if len(ever) > 0 {
		out.Sections = append(out.Sections, ui.BoardSection{Title: c.Lang.T("why.raised"), Notes: h.raised.words(c, ever)})
	}
	return c.Show(out)
}

func (h *whyPages) parts(c *site.Request, x statistics.Course) ui.BoardSection {
	s := ui.BoardSection{
		Title: c.Lang.T("why.parts"), Heads: ui.Heads(c.Lang, "why.who", "why.time"),
		Notes: []string{c.Lang.T("why.how")}, Narrow: true,
	}
	holds, whole := indicator.Holds(x.Legs)
	for _, part := range holds {
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: h.keeper(c, part.Keeper)},
			{Text: c.Lang.Spent(part.Time), Part: int(part.Time.Minutes()), Whole: int(whole.Minutes())},
		}})
	}
	sum := []ui.Cell{{Text: c.Lang.T("figures.sum")}, {Text: c.Lang.Spent(whole)}}
	s.Lines = append(s.Lines, ui.TableRow{Sum: true, Cells: sum})
	return s
}

func (h *whyPages) legs(c *site.Request, x statistics.Course) ui.BoardSection {
	s := ui.BoardSection{
		Title: c.Lang.T("why.legs"), Empty: c.Lang.T("why.no_time"),
		Heads: ui.Heads(c.Lang, "why.from", "why.who", "why.step", "why.time"),
	}
	for _, l := range x.Legs {
		if l.Time < time.Minute/2 {
			continue
		}
		took := ui.Cell{Text: c.Lang.Spent(l.Time), Late: l.Counts && l.Allowed > 0 && l.Time > l.Allowed}
		if !l.Counts {
			took.Small = c.Lang.T("why.uncounted")
		} else if l.Allowed > 0 {
			took.Small = c.Lang.T("why.allowed", c.Lang.Spent(l.Allowed))
		}
		step := c.In(overview.StepName(x.Procedure, l.Step))
		if l.Party == indicator.Here {
			step = cmp.Or(step, c.Lang.T("why.between"))
		} else if l.Party == indicator.Another {
			step = cmp.Or(step, c.Lang.T("why.opinion"))
		}
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: c.Lang.Time(time.UnixMilli(l.From))}, {Text: h.keeper(c, l.Keeper), Small: l.By}, {Text: step}, took,
		}})
	}
	return s
}

func dueSection(c *site.Request, v query.Dossier) ui.BoardSection {
	s := ui.BoardSection{Title: c.Lang.T("due.title"), Text: "–", Notes: present.DueMoves(c.Lang, v)}
	if v.Due != 0 {
		s.Text = c.Lang.Time(v.Due.Time())
	}
	return s
}
