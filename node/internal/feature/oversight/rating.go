package oversight

import (
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/internal/feature/portal"
	"motcua/node/internal/present"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/office"
	"motcua/node/peer"
	"motcua/node/session"
	"motcua/node/text"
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

func opinionField(l text.Lang, v url.Values) ui.Field {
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
		faults = append([]ui.Problem{{Field: "grade", Text: c.Lang.T("fault.grade")}}, faults...)
	}
	if len(faults) == 0 && h.limiter.Ask(c.Address()) > 0 {
		faults = []ui.Problem{{Text: c.Lang.T("fault.too_many")}}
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
	err = h.ratings.Rate(c.R.Context(), code, last, out)
	switch directory.CodeOf(err) {
	case directory.Conflict:
		return askOpinion(c, v, []ui.Problem{{Field: "code", Text: c.Lang.T("fault.not_ended")}})
	case directory.NoLeader:
		return askOpinion(c, v, []ui.Problem{{Text: c.Lang.T("fault.rate_cut")}})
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
	out := Opinions{Form: ui.Form{Problems: faults}, Fields: present.PeriodFields(c.Lang, q, in.From, in.To, faults)}
	if len(faults) > 0 {
		return c.Show(out)
	}
	all, err := h.ratings.Opinions(a, in.From, in.To)
	if err != nil {
		return err
	}
	counts := map[peer.Grade]int{}
	for _, r := range all {
		counts[r.Grade]++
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
			Code: r.Code, URL: c.Base() + "/desk/dossiers/" + r.Chain.String(), Procedure: c.In(r.Procedure),
		})
	}
	for g := peer.VerySatisfied; g <= peer.Dissatisfied && len(all) > 0; g++ {
		share := c.Lang.Number(int64(counts[g])) + " (" + strconv.Itoa((counts[g]*100+len(all)/2)/len(all)) + " %)"
		out.Sums = append(out.Sums, ui.Row{Label: c.Lang.T("rate.grade_" + strconv.Itoa(int(g))), Value: share})
	}
	return c.Show(out)
}

func complaintsOf(l text.Lang, v peer.Opinion) (out []string) {
	for _, x := range complaints {
		if v.Complaints&x.what != 0 {
			out = append(out, l.T(x.words))
		}
	}
	return out
}
