package oversight

import (
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
	"motcua/node/store/peer"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// What applicants think of how they were dealt with.

// ratingPages take the opinions of applicants and show them to staff.
type ratingPages struct {
	auth    *site.Auth
	limiter *session.Limiter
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

// rate asks an applicant for his opinion.
func (h *ratingPages) rate(c *site.Request) error {
	h.auth.Greet(c)
	return askOpinion(c, url.Values{"code": {site.Typed(c.R.URL.Query(), "code")}}, nil)
}

func askOpinion(c *site.Request, v url.Values, faults []ui.Problem) error {
	grade := ui.Field{Name: "grade", Label: c.Lang.T("rate.grade"), Kind: ui.RadioField}
	for _, g := range []peer.Grade{peer.VerySatisfied, peer.Satisfied, peer.Dissatisfied} {
		n := strconv.Itoa(int(g))
		grade.Options = append(grade.Options, ui.Option{
			Value: n, Label: c.Lang.T("rate.grade_" + n), Chosen: v.Get("grade") == n,
		})
	}
	fields := append([]ui.Field{grade}, ui.TrackFields(c.Lang, v.Get("code"), v.Get("last"))...)
	for i, x := range complaints {
		f := ui.Field{Name: x.name, Label: c.Lang.T(x.words), Kind: ui.CheckField, Value: v.Get(x.name)}
		if i == 0 {
			f.Section = c.Lang.T("rate.why")
		}
		fields = append(fields, f)
	}
	fields = append(fields, opinionField(c.Lang, v))
	return c.AskForm(ui.Ask{Heading: c.Lang.T("rate.title"), Text: c.Lang.T("rate.lead"), Button: c.Lang.T("rate.do"),
		Action: c.Base() + "/rate", Fields: fields}, faults)
}

func opinionField(l i18n.Lang, v url.Values) ui.Field {
	return ui.Field{Name: "words", Label: l.T("rate.words"), Hint: l.T("rate.who_reads"), Kind: ui.AreaField,
		Value: v.Get("words"), Max: 1000, Optional: true}
}

func (h *ratingPages) rateDo(c *site.Request) error {
	h.auth.Greet(c)
	v, err := c.Post()
	if err != nil {
		return err
	}
	if v.Has("begin") { // from the page that shows where the dossier is
		return askOpinion(c, v, nil)
	}
	code, last, faults := portal.TypedProof(c.Lang, v)
	faults = append(faults, ui.Overlong(c.Lang, opinionField(c.Lang, v))...)
	grade, err := strconv.ParseUint(v.Get("grade"), 10, 8)
	if err != nil || grade < uint64(peer.VerySatisfied) || grade > uint64(peer.Dissatisfied) {
		faults = append(ui.FaultAt(c.Lang, "grade", "fault.grade"), faults...)
	}
	if len(faults) > 0 {
		return askOpinion(c, v, faults)
	}
	out := peer.Opinion{Grade: peer.Grade(grade), Words: site.Multiline(v, "words")}
	for _, x := range complaints {
		if v.Get(x.name) != "" {
			out.Complaints |= x.what
		}
	}
	err = site.Guess(c, h.limiter, site.FourDigits, code, func() error {
		return h.ratings.Rate(c.R.Context(), code, last, out)
	})
	switch directory.CodeOf(err) {
	case directory.Conflict:
		return askOpinion(c, v, ui.FaultAt(c.Lang, "code", "fault.not_ended"))
	case directory.NoLeader:
		return askOpinion(c, v, ui.FaultAt(c.Lang, "", "fault.rate_cut"))
	}
	if err != nil {
		if faults, err = portal.TrackFault(c.Lang, err); err != nil {
			return err
		}
		return askOpinion(c, v, faults)
	}
	return c.RedirectDone("/track", "rated")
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
		before := ""
		if r.Before > r.Grade {
			before = c.Lang.T("opinions.before", c.Lang.T("rate.grade_"+strconv.Itoa(int(r.Before))))
		}
		out.Lines = append(out.Lines, Opinion{
			Before: before,
			At:     time.UnixMilli(r.At), Grade: c.Lang.T("rate.grade_" + strconv.Itoa(int(r.Grade))),
			Bad: r.Grade == peer.Dissatisfied, Why: strings.Join(complaintsOf(c.Lang, r.Opinion), "; "), Words: r.Words,
			Code: r.Code, URL: c.DeskURL(r.Chain), Procedure: c.In(r.Procedure),
		})
	}
	return c.Show(out)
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
