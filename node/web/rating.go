package web

import (
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/peer"
	"motcua/node/session"
	"motcua/node/text"
)

// ratingPages take the opinions of applicants and show them to staff.
type ratingPages struct {
	gate    *gate
	limiter *session.Limiter
	ratings *office.Ratings
}

// What applicants think of how they were dealt with.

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
func (h *ratingPages) rate(c *call) error {
	h.gate.greet(c)
	return askOpinion(c, url.Values{"code": {typed(c.r.URL.Query(), "code")}}, nil)
}

func askOpinion(c *call, v url.Values, faults []page.Problem) error {
	grade := page.Field{Name: "grade", Label: c.l.T("rate.grade"), Kind: page.RadioField}
	for _, g := range []peer.Grade{peer.VerySatisfied, peer.Satisfied, peer.Dissatisfied} {
		n := strconv.Itoa(int(g))
		grade.Options = append(grade.Options, page.Option{
			Value: n, Label: c.l.T("rate.grade_" + n), Chosen: v.Get("grade") == n,
		})
	}
	fields := append([]page.Field{grade}, page.TrackFields(c.l, v.Get("code"), v.Get("last"))...)
	for i, x := range complaints {
		f := page.Field{Name: x.name, Label: c.l.T(x.words), Kind: page.CheckField, Value: v.Get(x.name)}
		if i == 0 {
			f.Section = c.l.T("rate.why")
		}
		fields = append(fields, f)
	}
	fields = append(fields, opinionField(c.l, v))
	return c.askForm(page.Ask{Heading: c.l.T("rate.title"), Text: c.l.T("rate.lead"), Button: c.l.T("rate.do"),
		Action: c.base() + "/rate", Fields: fields}, faults)
}

func opinionField(l text.Lang, v url.Values) page.Field {
	return page.Field{Name: "words", Label: l.T("rate.words"), Hint: l.T("rate.who_reads"), Kind: page.AreaField,
		Value: v.Get("words"), Max: 1000, Optional: true}
}

func (h *ratingPages) rateDo(c *call) error {
	h.gate.greet(c)
	v, err := c.post()
	if err != nil {
		return err
	}
	if v.Has("begin") { // from the page that shows where the dossier is
		return askOpinion(c, v, nil)
	}
	code, last, faults := typedProof(c.l, v)
	faults = append(faults, page.Overlong(c.l, opinionField(c.l, v))...)
	grade, err := strconv.ParseUint(v.Get("grade"), 10, 8)
	if err != nil || grade < uint64(peer.VerySatisfied) || grade > uint64(peer.Dissatisfied) {
		faults = append([]page.Problem{{Field: "grade", Text: c.l.T("fault.grade")}}, faults...)
	}
	if len(faults) == 0 && h.limiter.Ask(c.address()) > 0 {
		faults = []page.Problem{{Text: c.l.T("fault.too_many")}}
	}
	if len(faults) > 0 {
		return askOpinion(c, v, faults)
	}
	out := peer.Opinion{Grade: peer.Grade(grade), Words: multiline(v, "words")}
	for _, x := range complaints {
		if v.Get(x.name) != "" {
			out.Complaints |= x.what
		}
	}
	err = h.ratings.Rate(c.r.Context(), code, last, out)
	switch directory.CodeOf(err) {
	case directory.Conflict:
		return askOpinion(c, v, []page.Problem{{Field: "code", Text: c.l.T("fault.not_ended")}})
	case directory.NoLeader:
		return askOpinion(c, v, []page.Problem{{Text: c.l.T("fault.rate_cut")}})
	}
	if err != nil {
		if faults, err = trackFault(c.l, err); err != nil {
			return err
		}
		return askOpinion(c, v, faults)
	}
	return c.seeDone("/track", "rated")
}

// opinions shows them to who leads the office.
func (h *ratingPages) opinions(c *call, a directory.Account) error {
	q := c.r.URL.Query()
	in, faults := askedFigures(c, q)
	out := page.Opinions{Form: page.Form{Problems: faults}, Fields: periodFields(c.l, q, in.From, in.To, faults)}
	if len(faults) > 0 {
		return c.show(out)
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
	shown, out.Pages = paged(c, "/desk/opinions", "page", all)
	for _, r := range shown {
		before := ""
		if r.Before > r.Grade {
			before = c.l.T("opinions.before", c.l.T("rate.grade_"+strconv.Itoa(int(r.Before))))
		}
		out.Lines = append(out.Lines, page.Opinion{
			Before: before,
			At:     time.UnixMilli(r.At), Grade: c.l.T("rate.grade_" + strconv.Itoa(int(r.Grade))),
			Bad: r.Grade == peer.Dissatisfied, Why: strings.Join(complaintsOf(c.l, r.Opinion), "; "), Words: r.Words,
			Code: r.Code, URL: c.base() + "/desk/dossiers/" + r.Chain.String(), Procedure: c.in(r.Procedure),
		})
	}
	for g := peer.VerySatisfied; g <= peer.Dissatisfied && len(all) > 0; g++ {
		share := c.l.Number(int64(counts[g])) + " (" + strconv.Itoa((counts[g]*100+len(all)/2)/len(all)) + " %)"
		out.Sums = append(out.Sums, page.Row{Label: c.l.T("rate.grade_" + strconv.Itoa(int(g))), Value: share})
	}
	return c.show(out)
}

func complaintsOf(l text.Lang, v peer.Opinion) (out []string) {
	for _, x := range complaints {
		if v.Complaints&x.what != 0 {
			out = append(out, l.T(x.words))
		}
	}
	return out
}
