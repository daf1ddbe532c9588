package web

import (
	"cmp"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/figures"
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/report"
	"motcua/node/sheet"
	"motcua/node/view"
)

// whyPages say where the time of a dossier went.
type whyPages struct {
	dossiers *dossierPages
	raised   *raisedPages
	figures  *figures.Counter
}

func whyURL(c *call, chain digest.Digest) string { return c.base() + "/desk/time/" + chain.String() }

func (h *whyPages) keeper(c *call, k report.Keeper) string {
	switch k.Party {
	case report.Another:
		return h.raised.office(c, k.Name)
	case report.Outside:
		return k.Name
	case report.System:
		return c.l.T("why.system", k.Name)
	}
	return c.l.T("why." + string(k.Party))
}

// cause says in one sentence where most time was lost.
func (h *whyPages) cause(c *call, x figures.Course) string {
	l, ok := report.Cause(x.Legs)
	if !ok {
		return c.l.T("why.no_time")
	}
	what := c.l.T("why.cause.kept", h.keeper(c, l.Keeper), c.l.Spent(l.Time))
	switch {
	case l.Party == report.Here && l.Step == "":
		what = c.l.T("why.cause.between", c.l.Spent(l.Time))
	case l.Party == report.Here:
		what = c.l.T("why.cause.step", c.in(sheet.StepName(x.Procedure, l.Step)), c.l.Spent(l.Time))
	}
	if l.Allowed > 0 {
		what += c.l.T("why.cause.allowed", c.l.Spent(l.Allowed))
	}
	return what + "."
}

func behind(c *call, x figures.Course) string {
	if x.Behind < time.Minute {
		return c.l.T("figures.late")
	}
	return c.l.T("why.late", c.l.Spent(x.Behind))
}

func (h *whyPages) show(c *call, a directory.Account) error {
	v, err := h.dossiers.load(c, a) // checks the right, and records the look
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
	code, at := ledger.LineCode(x.Row), c.base()+"/desk/dossiers/"+v.Chain.String()
	out := page.Board{
		Over: c.in(x.Procedure.Name) + " – " + x.Row.Applicant, Heading: c.l.T("why.title", code), Back: at,
		Sections: []page.BoardSection{h.parts(c, x), h.legs(c, x), dueSection(c, v)},
		Links:    []page.Link{{URL: at, Label: c.l.T("why.open")}},
	}
	if x.Late {
		out.Answer = behind(c, x) + ". " + h.cause(c, x)
	}
	for _, remedy := range []act.Kind{act.Lapsed, act.Extended} {
		if form := actURL(c, v, remedy); form != "" {
			out.Links = append(out.Links, page.Link{URL: form, Label: c.l.T(act.Of(remedy).Words().Label)})
		}
	}
	if len(ever) > 0 {
		out.Sections = append(out.Sections, page.BoardSection{Title: c.l.T("why.raised"), Notes: h.raised.words(c, ever)})
	}
	return c.show(out)
}

func (h *whyPages) parts(c *call, x figures.Course) page.BoardSection {
	s := page.BoardSection{
		Title: c.l.T("why.parts"), Heads: []string{c.l.T("why.who"), c.l.T("why.time")},
		Notes: []string{c.l.T("why.how")}, Narrow: true,
	}
	holds, whole := report.Holds(x.Legs)
	for _, part := range holds {
		s.Lines = append(s.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: h.keeper(c, part.Keeper)},
			{Text: c.l.Spent(part.Time), Part: int(part.Time.Minutes()), Whole: int(whole.Minutes())},
		}})
	}
	sum := []page.BoardCell{{Text: c.l.T("figures.sum")}, {Text: c.l.Spent(whole)}}
	s.Lines = append(s.Lines, page.BoardLine{Sum: true, Cells: sum})
	return s
}

func (h *whyPages) legs(c *call, x figures.Course) page.BoardSection {
	s := page.BoardSection{
		Title: c.l.T("why.legs"), Empty: c.l.T("why.no_time"),
		Heads: []string{c.l.T("why.from"), c.l.T("why.who"), c.l.T("why.step"), c.l.T("why.time")},
	}
	for _, l := range x.Legs {
		if l.Time < time.Minute/2 {
			continue
		}
		took := page.BoardCell{Text: c.l.Spent(l.Time), Late: l.Counts && l.Allowed > 0 && l.Time > l.Allowed}
		if !l.Counts {
			took.Small = c.l.T("why.uncounted")
		} else if l.Allowed > 0 {
			took.Small = c.l.T("why.allowed", c.l.Spent(l.Allowed))
		}
		step := c.in(sheet.StepName(x.Procedure, l.Step))
		if l.Party == report.Here {
			step = cmp.Or(step, c.l.T("why.between"))
		} else if l.Party == report.Another {
			step = cmp.Or(step, c.l.T("why.opinion"))
		}
		s.Lines = append(s.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: c.l.Time(time.UnixMilli(l.From))}, {Text: h.keeper(c, l.Keeper), Small: l.By}, {Text: step}, took,
		}})
	}
	return s
}

func dueSection(c *call, v view.Dossier) page.BoardSection {
	s := page.BoardSection{Title: c.l.T("due.title"), Text: "–", Notes: dueMoves(c.l, v)}
	if v.Due != 0 {
		s.Text = c.l.Time(v.Due.Time())
	}
	return s
}
