package web

import (
	"cmp"
	"net/url"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/figures"
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/report"
	"motcua/node/team"
)

// leadPages are the head's page: what stands still, what is late and why, who has how much, and the office's score.
type leadPages struct {
	why     *whyPages
	ledger  *ledger.Ledger
	raised  *raisedPages
	figures *figures.Counter
	team    *team.Team
}

// leadRows is how many lines of a list the head's page has.
const leadRows = 10

func leadURL(c *call, at string, from, to directory.Date) string {
	return c.base() + "/desk/lead" + at + "?" + url.Values{"from": {string(from)}, "to": {string(to)}}.Encode()
}

// asked is the period of the address, for a head.
func (h *leadPages) asked(c *call, a directory.Account) (figures.Query, error) {
	in, faults := askedFigures(c, c.r.URL.Query())
	switch {
	case !h.raised.here.IsHead(a):
		return in, directory.Errorf("lead", directory.Denied, "only a signatory of office %s may", c.here)
	case len(faults) > 0:
		return in, errNotFound
	}
	return figures.Query{From: in.From, To: in.To}, nil
}

func (h *leadPages) board(c *call, a directory.Account) error {
	in, err := h.asked(c, a)
	if err != nil {
		return err
	}
	out := page.Board{Heading: c.l.T("lead.title"), Back: c.base() + "/desk", Links: []page.Link{
		{URL: figuresURL(c, "", in), Label: c.l.T("figures.title")},
		{URL: c.base() + "/desk/outages", Label: c.l.T("outage.title")},
	}}
	for _, t := range usualTerms(c.date()) {
		out.Terms = append(out.Terms, page.View{
			Label: termName(c.l, t), URL: leadURL(c, "", t.From, t.To), Here: t.From == in.From && t.To == in.To,
		})
	}
	err = cmp.Or(h.addRaised(c, a, &out), h.addLate(c, a, in, &out), h.addLoads(c, &out), h.addQuality(c, a, in, &out))
	if err != nil {
		return err
	}
	return c.show(out)
}

// counts tells a head what is overdue with anybody. The first page counts one's own work only.
func (h *leadPages) counts(c *call, a directory.Account) ([]page.Count, error) {
	if !h.raised.here.IsHead(a) {
		return nil, nil
	}
	rows, err := h.ledger.InProgress()
	late, now := page.Count{Label: c.l.T("lead.overdue"), URL: c.base() + "/desk/lead#late", Alarm: true}, c.now()
	for _, r := range rows {
		if ledger.Late(r, now) {
			late.N++
		}
	}
	return []page.Count{late}, err
}

func countTile(c *call, label, at string, n int) page.Tile {
	return page.Tile{Figure: c.l.Number(int64(n)), Label: c.l.T(label), URL: at, Alarm: n > 0}
}

func (h *leadPages) addRaised(c *call, a directory.Account, out *page.Board) error {
	own, err := h.raised.watch.To(a)
	below, errBelow := h.raised.watch.FromBelow(a)
	s := h.raised.ownSection(c, own[:min(len(own), leadRows)])
	if s.Title = c.l.T("raised.title"); len(own) > leadRows {
		s.More = page.Link{URL: c.base() + "/desk/raised", Label: c.l.N("lead.all", len(own))}
	}
	out.Sections, out.Tiles = append(out.Sections, s),
		append(out.Tiles, countTile(c, "raised.title", "#raised", len(own)))
	if len(below) > 0 {
		out.Tiles = append(out.Tiles, countTile(c, "raised.below", c.base()+"/desk/raised#below", len(below)))
	}
	return cmp.Or(err, errBelow)
}

func (h *leadPages) addLate(c *call, a directory.Account, in figures.Query, out *page.Board) error {
	late, err := h.figures.Late(a, in)
	s := h.lateSection(c, late[:min(len(late), leadRows)])
	if s.Title = c.l.T("lead.late"); len(late) > leadRows {
		s.More = page.Link{URL: leadURL(c, "/late", in.From, in.To), Label: c.l.N("lead.all", len(late))}
	} else if len(late) > 0 {
		s.More = page.Link{URL: leadURL(c, "/late", in.From, in.To) + "&xlsx=all", Label: c.l.T("work.export")}
	}
	out.Sections, out.Tiles = append(out.Sections, s), append(out.Tiles, countTile(c, "lead.late", "#late", len(late)))
	return err
}

// late lists all that was late in a period, each with its cause.
func (h *leadPages) late(c *call, a directory.Account) error {
	in, err := h.asked(c, a)
	if err != nil {
		return err
	}
	all, err := h.figures.Late(a, in)
	if err = cmp.Or(err, fitsWorkbook(c, len(all))); err != nil {
		return err
	}
	all, pages := pagedOrWhole(c, "/desk/lead/late", "late", all)
	s := h.lateSection(c, all)
	s.Pages = &pages
	return h.raised.made.showOrExportBoard(c, c.l.T("lead.late"), page.Board{
		Heading: c.l.T("lead.late") + ", " + c.l.T("takings.period", c.l.Day(in.From), c.l.Day(in.To)),
		Back:    leadURL(c, "", in.From, in.To), Sections: []page.BoardSection{s},
	})
}

func (h *leadPages) lateSection(c *call, chains []digest.Digest) page.BoardSection {
	s := page.BoardSection{
		ID: "late", Empty: c.l.T("lead.none_late"),
		Heads: []string{c.l.T("col.code"), c.l.T("figures.late"), c.l.T("lead.cause")},
	}
	for _, chain := range chains {
		x, err := h.why.figures.CourseOf(chain)
		cause, state := h.why.cause(c, x), c.l.T("figures.not_done")
		if err != nil {
			c.log.Error("the cause of a lateness is not known", "chain", chain.Short(), "err", err)
			cause = c.l.T("lead.unread")
		} else if x.Item.Settled != report.Never {
			state = c.l.T("figures.done") + " " + c.l.Date(time.UnixMilli(x.Item.Settled))
		}
		s.Lines = append(s.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: ledger.LineCode(x.Row), Code: true, URL: whyURL(c, chain), Small: x.Row.Applicant},
			{Text: behind(c, x), Late: true, Small: state}, {Text: cause, Small: c.in(x.Procedure.Name)},
		}})
	}
	return s
}

func (h *leadPages) addLoads(c *call, out *page.Board) error {
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}
	loads, err := h.team.Loads(roster)
	most := 0
	for _, l := range loads {
		most = max(most, l.Open)
	}
	s := page.BoardSection{
		Title: c.l.T("lead.load"), Heads: []string{c.l.T("lead.officer"), c.l.T("figures.open"), c.l.T("figures.late")},
		More: page.Link{URL: c.base() + "/desk/team", Label: c.l.T("lead.team")}, Narrow: true,
	}
	for _, m := range append([]directory.Account{{Name: c.l.T("lead.nobody")}}, roster.Members...) {
		l, at := loads[m.ID], c.base()+"/desk/list?holder="+url.QueryEscape(cmp.Or(string(m.ID), "none"))
		s.Lines = append(s.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: m.Name, URL: at + "&view=open"}, {Text: c.l.Number(int64(l.Open)), Part: l.Open, Whole: most},
			{Text: c.l.Number(int64(l.Late)), Late: l.Late > 0},
		}})
	}
	out.Sections = append(out.Sections, s)
	return err
}

func (h *leadPages) addQuality(c *call, a directory.Account, in figures.Query, out *page.Board) error {
	q, err := h.figures.Quality(c.r.Context(), a, in)
	d := h.figures.Definitions(in.To)
	if q.Pace.N > 0 {
		out.Tiles = append(out.Tiles, page.Tile{
			Figure: c.l.T("lead.percent", q.Pace.Shorter()), Label: c.l.T("lead.shorter"), URL: "#pace",
			Alarm: q.Pace.Shorter() < d.Shorter,
		})
	}
	out.Tiles = append(out.Tiles,
		page.Tile{Figure: pointsOf(c, d.Index.Score(q.Numbers)), Label: c.l.T("lead.index"), URL: "#index"})
	index := indexSection(c, in, d.Index, q.Numbers)
	index.Notes = append(index.Notes,
		figuresNotes(c, in, figures.Table{AsOf: c.now(), Whole: q.Whole, Ready: q.Ready})...)
	out.Sections = append(out.Sections, paceSection(c, in, q, d.Shorter), index)
	return err
}

func paceSection(c *call, in figures.Query, q figures.Quality, goal int) page.BoardSection {
	s := page.BoardSection{
		ID: "pace", Title: c.l.T("lead.pace"), Text: c.l.T("lead.pace_text", goal), Empty: c.l.T("figures.none"),
		Heads: []string{c.l.T("col.procedure"), c.l.T("lead.legal"), c.l.T("lead.took"), c.l.T("lead.shorter")},
	}
	if q.Pace.N == 0 {
		return s
	}
	paces, pages := paged(c, "/desk/lead", "pace", q.Paces)
	if len(paces) < len(q.Paces) { // else its count would be read as that of the dossiers
		s.Pages = &pages
	}
	for _, p := range append([]figures.Pace{q.Pace}, paces...) {
		mean := func(minutes float64) string { return c.l.Spent(time.Duration(minutes / float64(p.N) * 60e9)) }
		shorter := page.BoardCell{Text: c.l.T("lead.percent", p.Shorter())}
		if p.Shorter() < goal {
			shorter.Late, shorter.Small = true, c.l.T("lead.missed")
		}
		in.Procedure = p.Procedure
		s.Lines = append(s.Lines, page.BoardLine{Sum: p.Procedure == "", Cells: []page.BoardCell{{
			Text: cmp.Or(c.in(p.Name), c.l.T("figures.sum")), Small: c.l.N("figures.dossiers", p.N),
			URL: figuresURL(c, "/list", in, "cell", report.Decided.String()),
		}, {Text: mean(p.Legal)}, {Text: mean(p.Took)}, shorter}})
	}
	return s
}

func pointsOf(c *call, s report.Score) string {
	if s.Known == 0 {
		return "–"
	}
	return c.l.Hundredths(s.Got) + " / " + c.l.Hundredths(s.Known)
}

func indexSection(c *call, in figures.Query, x report.Index, n report.Numbers) page.BoardSection {
	s := page.BoardSection{
		ID: "index", Title: c.in(x.Name), Text: c.in(x.Unconfirmed), Notes: []string{c.l.T("lead.index_how")},
		Heads:  []string{c.l.T("lead.part"), c.l.T("lead.share"), c.l.T("lead.points"), c.l.T("lead.most")},
		Narrow: true,
	}
	add := func(name string, share page.BoardCell, score report.Score) {
		s.Lines = append(s.Lines, page.BoardLine{Sum: share.Text == "", Cells: []page.BoardCell{
			{Text: name}, share, {Text: pointsOf(c, score)}, {Text: c.l.Hundredths(score.All)},
		}})
	}
	for _, g := range x.Groups {
		add(c.in(g.Name), page.BoardCell{}, g.Score(n))
		for _, p := range g.Parts {
			add(c.in(p.Name), shareCell(c, in, p, n), p.Score(n))
		}
	}
	add(c.l.T("figures.sum"), page.BoardCell{}, x.Score(n))
	return s
}

func shareCell(c *call, in figures.Query, p report.Part, n report.Numbers) page.BoardCell {
	switch _, counted := n[p.Of]; {
	case p.Of == report.ToSync && !counted:
		return page.BoardCell{Text: c.l.T("lead.unasked")}
	case p.Of == "":
		return page.BoardCell{Text: c.l.T("lead.unknown")}
	case n[p.Of] == 0:
		return page.BoardCell{Text: c.l.T("lead.nothing")}
	}
	out := page.BoardCell{
		Text: c.l.Share(n[p.Count], n[p.Of]) + " = " + c.l.Number(int64(n[p.Count])) + " / " + c.l.Number(int64(n[p.Of])),
	}
	if p.FullAt > 0 {
		out.Small = c.l.T("lead.full_at", c.l.Hundredths(int(p.FullAt*100)))
	}
	if _, listed := report.ParseCell(p.Count); listed {
		out.URL = figuresURL(c, "/list", in, "cell", p.Count)
	}
	return out
}
