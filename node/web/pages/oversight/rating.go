package oversight

import (
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// What applicants think of how they were dealt with.

// ratingPages take the opinions of applicants and show them to staff.
type ratingPages struct {
	auth    *site.Auth
	portal  *query.Portal
	ratings *office.Ratings
}

// complaints are those that somebody may choose, with their fields and words.
var complaints = []struct {
	name, words string
	what        peer.Complaint
}{
	{"late", "rate.late", peer.TooLate}, {"visits", "rate.visits", peer.TooManyVisits},
	{"papers", "rate.papers", peer.UnlistedPapers},
	{"unkind", "rate.unkind", peer.Unkind}, {"money", "rate.money", peer.UnlistedMoney},
}

// findDossier leads from a code to its rating. Whoever has opened no dossier is asked for the secret first.
func (h *ratingPages) findDossier(c *site.Request) error {
	code, valid := dossier.NormalCode(site.Typed(c.R.URL.Query(), "code"))
	switch known := h.auth.Greet(c); {
	case known && valid:
		return c.Redirect("/dossiers/" + code + "/rate")
	case known:
		return c.RedirectDone("/dossiers", "rate_in_dossier")
	}
	return c.RedirectDone("/track?code="+url.QueryEscape(code), "rate_in_dossier")
}

func askOpinion(c *site.Request, v url.Values, faults []ui.Problem) error {
	grade := ui.Field{Name: "grade", Label: c.Lang.T("rate.grade"), Kind: ui.RadioField}
	for _, g := range []peer.Grade{peer.VerySatisfied, peer.Satisfied, peer.Dissatisfied} {
		n := strconv.Itoa(int(g))
		grade.Options = append(grade.Options, ui.Option{
			Value: n, Label: c.Lang.T("rate.grade_" + n), Chosen: v.Get("grade") == n,
		})
	}
	fields := []ui.Field{grade}
	for i, x := range complaints {
		f := ui.Field{Name: x.name, Label: c.Lang.T(x.words), Kind: ui.CheckField, Value: v.Get(x.name)}
		if i == 0 {
			f.Section = c.Lang.T("rate.why")
		}
		fields = append(fields, f)
	}
	fields = append(fields, opinionField(c.Lang, v))
	return c.AskForm(ui.Ask{Heading: c.Lang.T("rate.title"), Text: c.Lang.T("rate.lead"), Button: c.Lang.T("rate.do"),
		Back: c.Base() + "/dossiers/" + url.PathEscape(c.R.PathValue("code")), Fields: fields}, faults)
}

func opinionField(l i18n.Lang, v url.Values) ui.Field {
	return ui.Field{Name: "words", Label: l.T("rate.words"), Hint: l.T("rate.who_reads"), Kind: ui.AreaField,
		Value: v.Get("words"), Max: 1000, Optional: true}
}

// rate asks an applicant for an opinion, and stores it.
func (h *ratingPages) rate(c *site.Request, who env.Citizen) error {
	code, valid := dossier.NormalCode(c.R.PathValue("code"))
	if !valid {
		return site.ErrNotFound
	}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v == nil {
		if _, err := h.portal.MyDossier(c.R.Context(), who, code); err != nil {
			return err
		}
		return askOpinion(c, nil, nil)
	}

	opinion, faults := typedOpinion(c.Lang, v)
	if len(faults) > 0 {
		return askOpinion(c, v, faults)
	}

	err = h.ratings.Rate(c.R.Context(), who, code, opinion)
	refusals := map[directory.Code]string{
		directory.Conflict: "fault.not_ended", directory.NoLeader: "fault.rate_cut", directory.Exhausted: "rate.enough",
	}
	if key, refused := refusals[directory.CodeOf(err)]; refused {
		return askOpinion(c, v, ui.FaultAt(c.Lang, "", key))
	}
	if err != nil {
		return err
	}
	return c.RedirectDone("/dossiers/"+code, "rated")
}

func typedOpinion(l i18n.Lang, v url.Values) (peer.Opinion, []ui.Problem) {
	faults := ui.Overlong(l, opinionField(l, v))
	grade, err := strconv.ParseUint(v.Get("grade"), 10, 8)
	if err != nil || grade < uint64(peer.VerySatisfied) || grade > uint64(peer.Dissatisfied) {
		faults = append(ui.FaultAt(l, "grade", "fault.grade"), faults...)
	}

	out := peer.Opinion{Grade: peer.Grade(grade), Words: site.Multiline(v, "words")}
	for _, x := range complaints {
		if v.Get(x.name) != "" {
			out.Complaints |= x.what
		}
	}
	return out, faults
}

// opinions shows them to who leads the office.
func (h *ratingPages) opinions(c *site.Request, a directory.Account) error {
	q := c.R.URL.Query()
	in, faults := present.AskedFigures(c, q)
	out := Opinions{
		Problems: faults, Fields: present.PeriodFields(c.Lang, q, in.From, in.To, faults),
		Terms: termsOf(c, in, func(in statistics.Query) string { return opinionsURL(c, in) }),
	}
	if len(faults) > 0 {
		return c.Show(out)
	}
	all, err := h.ratings.Opinions(a, in.From, in.To)
	if err != nil {
		return err
	}
	out.Grades, out.Reasons = gradesChart(c, in, all), reasonsChart(c, in, all)
	if kept := only(all, q); len(kept) < len(all) {
		all, out.All = kept, opinionsURL(c, in)
	}
	slices.Reverse(all) // the newest can still be answered
	var shown []office.Rated
	shown, out.Pages = site.Paged(c, "/desk/opinions", "page", all)
	for _, r := range shown {
		line := opinionLine(c, r, r.Line)
		if r.Before > r.Grade {
			line.Note = c.Lang.T("opinions.before", c.Lang.T("rate.grade_"+strconv.Itoa(int(r.Before))))
		}
		out.Lines = append(out.Lines, line)

		for _, other := range r.Others {
			line := opinionLine(c, other, r.Line)
			line.Note = c.Lang.T("opinions.not_counted")
			out.Lines = append(out.Lines, line)
		}
	}
	return c.Show(out)
}

func opinionLine(c *site.Request, r office.Rated, of query.Line) Opinion {
	return Opinion{
		At: time.UnixMilli(r.At), Grade: c.Lang.T("rate.grade_" + strconv.Itoa(int(r.Grade))),
		Bad: r.Grade == peer.Dissatisfied, Why: strings.Join(complaintsOf(c.Lang, r.Opinion), "; "), Words: r.Words,
		Code: of.Code, URL: c.DeskURL(of.Chain), Procedure: c.In(of.Procedure),
	}
}

func opinionsURL(c *site.Request, in statistics.Query, more ...string) string {
	days := []string{"from", c.Lang.Day(in.From), "to", c.Lang.Day(in.To)} // as the page's fields show them
	return periodURL(c, "/desk/opinions", in, append(days, more...)...)
}

// only returns the ratings that have the grade and the reason that an address names, if it names any.
func only(all []office.Rated, q url.Values) []office.Rated {
	grade, reason := q.Get("grade"), q.Get("reason")
	return slices.DeleteFunc(slices.Clone(all), func(r office.Rated) bool {
		given := reason == ""
		for _, x := range complaints {
			given = given || x.name == reason && r.Complaints&x.what != 0
		}
		return !given || grade != "" && grade != strconv.Itoa(int(r.Grade))
	})
}

// ratingsRow is the bar of the ratings that have some value.
func ratingsRow(c *site.Request, in statistics.Query, all []office.Rated, label, name, value string) ui.ChartRow {
	n := len(only(all, url.Values{name: {value}}))
	v := countValue(c, n, opinionsURL(c, in, name, value))
	v.Text += " (" + strconv.Itoa((n*100+len(all)/2)/max(1, len(all))) + " %)"
	return ui.ChartRow{Label: c.Lang.T(label), Values: []ui.ChartValue{v}}
}

func gradesChart(c *site.Request, in statistics.Query, all []office.Rated) ui.Chart {
	out := ui.Chart{
		Title: c.Lang.T("opinions.grade"), Head: c.Lang.T("opinions.grade"),
		Series: []ui.Series{series(c, "opinions.count", ui.ToneMain)},
	}
	for g := peer.VerySatisfied; g <= peer.Dissatisfied && len(all) > 0; g++ {
		grade := strconv.Itoa(int(g))
		row := ratingsRow(c, in, all, "rate.grade_"+grade, "grade", grade)
		if g == peer.Dissatisfied {
			row.Tone = ui.ToneLate
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}

func reasonsChart(c *site.Request, in statistics.Query, all []office.Rated) ui.Chart {
	out := ui.Chart{
		Title: c.Lang.T("opinions.reasons"), Head: c.Lang.T("opinions.why"), Empty: c.Lang.T("opinions.no_reasons"),
		Series: []ui.Series{series(c, "opinions.count", ui.ToneLate)},
	}
	for _, x := range complaints {
		if row := ratingsRow(c, in, all, x.words, "reason", x.name); row.Values[0].N > 0 {
			out.Rows = append(out.Rows, row)
		}
	}
	longestFirst(out.Rows)
	return out
}

func complaintsOf(l i18n.Lang, v peer.Opinion) (out []string) {
	for _, x := range complaints {
		if v.Complaints&x.what != 0 {
			out = append(out, l.T(x.words))
		}
	}
	return out
}
