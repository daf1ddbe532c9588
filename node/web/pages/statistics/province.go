package statistics

import (
	"cmp"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Province is a month of all offices.
type Province struct {
	Month
	Covers []string // which offices are in the totals
	Online string   // how many procedures are wholly online today
	Goals  []string // of today
	Places
	All ui.Link // to the whole ranking; zero where Places has all offices
}

// Places are some offices in the order of the ranking.
type Places struct{ Ranked, Unranked []Place }

// shownPlaces is how many offices the province's page has room for.
const shownPlaces = 6

func placesOf(all []Place) (out Places) {
	for _, p := range all {
		if p.Rank > 0 {
			out.Ranked = append(out.Ranked, p)
		} else {
			out.Unranked = append(out.Unranked, p)
		}
	}
	return out
}

// Ranking is a page of all offices of a month.
type Ranking struct {
	Name, Province string // of the month, and the address of its totals
	Places
	Pages ui.Pager
}

func (Ranking) PageFile() string               { return "public_ranking" }
func (p Ranking) PageTitle(l i18n.Lang) string { return l.T("public.ranking") + ", " + p.Name }

func (Province) PageFile() string               { return "public_province" }
func (p Province) PageTitle(l i18n.Lang) string { return l.T("public.title") + ", " + p.Name }

// MinGroup is for the page's words.
func (Province) MinGroup() int { return published.MinGroup }

// MinRanked is for the page's words.
func (Places) MinRanked() int { return minRanked }

// Place is an office in the ranking, or beside it.
type Place struct {
	Rank            int // 0 for none
	Name, URL, Says string
	Share           string
}

// minRanked is how many dossiers and requests a share must be of to be ranked. With fewer, one moves it by ten points.
const minRanked = 10

// Entrant is an office with what it has published of a month.
type Entrant struct {
	Place
	published.Figures
	Published bool
	Part      publish.Part
}

// share is what is on time of the office's own work.
func (e Entrant) share() (timely, due int) { return e.Part.Own(e.Figures).Share() }

// better orders offices by their shares, the highest first. Of a range the lower end counts.
func better(a, b Entrant) int {
	timelyA, dueA := a.share()
	timelyB, dueB := b.share()
	return cmp.Compare(timelyB*(dueA+maybeOverdue(a.Figures)), timelyA*(dueB+maybeOverdue(b.Figures)))
}

// Rank sorts the offices, with those that have no rank last. Equal shares have the same rank.
func Rank(l i18n.Lang, all []Entrant) (ranked []Place) {
	normalize.Sort(all, func(e Entrant) string { return e.Name })
	var in []Entrant
	var unranked []Place
	for _, e := range all {
		if _, due := e.share(); due >= minRanked {
			in = append(in, e)
		} else {
			unranked = append(unranked, e.Place)
		}
	}
	sorting.SortStableFunc(in, better)
	for i, e := range in {
		timely, due := e.share()
		e.Rank, e.Share = i+1, shareWords(l, timely, due, maybeOverdue(e.Figures))
		if i > 0 && better(in[i-1], e) == 0 {
			e.Rank = ranked[i-1].Rank
		}
		e.Says = l.T("public.rank_of", l.Number(int64(timely)), l.Number(int64(due)))
		ranked = append(ranked, e.Place)
	}
	return append(ranked, unranked...)
}

func (h *figurePages) province(c *site.Request) error {
	s, err := h.current(c)
	if err != nil {
		return err
	}
	m, err := s.chosen(c, s.hasTotal)
	if err != nil {
		return err
	}
	all := Series{
		Lang: c.Lang, Months: s.months, chart: c.Param("chart"),
		Of:  func(m published.Month) (published.Figures, bool) { return s.totals[m].Figures, s.totals[m].offices > 0 },
		URL: func(m published.Month) string { return c.Base() + "/figures/months/" + m.String() },
	}
	entrants, without := h.entrants(c, s, m)
	out := Province{Month: all.month(m, s.goals(m)), Covers: covers(c.Lang, entrants, without)}
	out.Online = onlineWords(c.Lang, h.online(c, s))
	out.Goals = goalWords(c.Lang, s.plan)
	out.showFirst(c.Lang, Rank(c.Lang, entrants), all.URL(m)+"/offices")
	return c.Show(out)
}

func goalWords(l i18n.Lang, g indicator.Goals) (out []string) {
	keys := []string{"public.plan_shorter", "public.plan_online", "public.plan_electronic", "public.plan_satisfied"}
	for i, percent := range []float64{g.Shorter, g.Online, g.Electronic, g.Satisfied} {
		if percent > 0 {
			out = append(out, l.T(keys[i], l.Hundredths(int(percent*100))))
		}
	}
	return out
}

// onlineWords counts a procedure of which it is not known as not wholly online.
func onlineWords(l i18n.Lang, s summary.Share) string {
	return l.T("public.wholly_online", l.Share(s.Whole, s.Procedures), s.Whole, s.Procedures)
}

func (p *Province) showFirst(l i18n.Lang, all []Place, rest string) {
	if p.Places = placesOf(all[:min(len(all), shownPlaces)]); len(all) > shownPlaces {
		p.All = ui.Link{URL: rest, Label: l.T("public.all_offices", len(all))}
	}
}

func (h *figurePages) ranking(c *site.Request) error {
	s, err := h.current(c)
	if err != nil {
		return err
	}
	m, err := s.chosen(c, s.hasTotal)
	if err != nil {
		return err
	}
	entrants, _ := h.entrants(c, s, m)
	path := "/figures/months/" + m.String()
	shown, pages := site.Paged(c, path+"/offices", "page", Rank(c.Lang, entrants))
	return c.Show(Ranking{m.Name(c.Lang), c.Base() + path, placesOf(shown), pages})
}

// entrants are the offices that have published a month or could have. Without counts those that have no node.
func (h *figurePages) entrants(c *site.Request, s *provinceSummary, m published.Month) (out []Entrant, without int) {
	listed := map[directory.OfficeCode]bool{}
	for _, o := range h.lookup.Offices.Offices(m.Term().To) {
		if listed[o.Code] = h.lookup.Enrolled(c, o.Code); !listed[o.Code] {
			without++
		}
	}
	for code, o := range s.Offices {
		_, published := o.Latest(m)
		listed[code] = listed[code] || published
	}
	for code, shown := range listed {
		if !shown {
			continue
		}
		v, published := s.Offices[code].Latest(m)
		part, _ := s.Offices[code].Part(m)
		e := Entrant{Place{Name: h.shortName(c, code, m), URL: officeURL(c, code, m)}, v.Figures, published, part}
		if e.Says = c.Lang.T("public.few_settled", minRanked); !published {
			e.Says = c.Lang.T("public.not_yet") + " " + heard(c, s, code)
		}
		out = append(out, e)
	}
	sorting.SortFunc(out, func(a, b Entrant) int { return cmp.Compare(a.URL, b.URL) })
	return out, without
}

func covers(l i18n.Lang, all []Entrant, without int) []string {
	var counted, withheld, missing int
	undivided := false
	for _, e := range all {
		undivided = undivided || e.Online+e.Counter+e.OnTime+e.Late+e.Overdue+e.InTime < e.Received+e.Settled+e.Open
		switch {
		case !e.Published:
			missing++
		case e.Withheld:
			withheld++
		default:
			counted++
		}
	}
	out := []string{l.N("public.covers", counted)}
	for i, key := range []string{"public.covers_withheld", "public.covers_missing", "public.covers_without"} {
		if n := []int{withheld, missing, without}[i]; n > 0 {
			out = append(out, l.N(key, n))
		}
	}
	if undivided {
		out = append(out, l.T("public.covers_parts"))
	}
	return out
}

// heard says as of when this portal knows an office; nothing of its own.
func heard(c *site.Request, s *provinceSummary, code directory.OfficeCode) string {
	switch at := s.Offices[code].Heard; {
	case code == c.Here:
		return ""
	case at.IsZero():
		return c.Lang.T("public.never_heard")
	default:
		return c.Lang.T("public.heard", c.Lang.Time(at))
	}
}

// shortName is that of the office's place in a month, if it has one.
func (h *figurePages) shortName(c *site.Request, code directory.OfficeCode, m published.Month) string {
	o, _ := h.lookup.Offices.Office(code)
	on := m.Term().To
	return i18n.Upper(cmp.Or(c.In(cmp.Or(o.PlaceOn(on), o.NameOn(on))), string(code)))
}

// onHome puts two figures of the last month on the home page.
func (h *figurePages) onHome(c *site.Request, p *catalogue.Home) error {
	s, err := h.current(c)
	if err != nil {
		return err
	}
	m := s.lastThat(s.hasTotal)
	all := Rates(s.totals[m].Figures, s.goals(m))
	out := catalogue.Figures{
		About: c.Lang.T("public.whole") + ", " + m.Name(c.Lang),
		More:  c.Link("/figures", "public.each_office"),
	}
	for _, r := range []Rate{all[OnTime], all[Satisfied]} {
		if r.whole > 0 {
			out.Numbers = append(out.Numbers, ui.Row{Label: i18n.Lower(c.Lang.T(r.label)), Value: r.Words(c.Lang)})
		}
	}
	if len(out.Numbers) > 0 {
		p.Figures = &out
	}
	return nil
}
