package web

import (
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/tariff"
	"motcua/node/guide"
	"motcua/node/page"
	"motcua/node/text"
)

// guidePages tell anyone whether a procedure fits, and what a life event takes. The chosen options travel in the
// address, and nothing is stored.
type guidePages struct {
	catalogue   *catalogue
	gate        *gate
	portalPages *portalPages
	procedures  ProcedureTables
	tariffs     func(directory.Date) tariff.Book
}

// answerPrefix keeps the editor's ids of questions apart from the other names in an address.
const answerPrefix = "a-"

// interview is the questions of a page, and what the address answers to them.
type interview struct {
	fields  []page.Field
	answers guide.Answers
	query   url.Values // the valid answers
	rows    []page.Row
	faults  []page.Problem
}

func newInterview(c *call, questions []guide.Question, more ...page.Field) interview {
	v := interview{answers: guide.Answers{}, query: url.Values{}}
	for _, q := range questions {
		f := page.Field{Name: answerPrefix + q.ID, Label: c.in(q.Text), Hint: c.in(q.Hint), Kind: page.RadioField}
		for _, o := range q.Choices() {
			f.Options = append(f.Options, page.Option{Value: o.ID, Label: c.in(o.Text)})
		}
		if v.ask(c, f) {
			v.answers[q.ID] = v.query.Get(f.Name)
		}
	}
	for _, f := range more {
		if len(v.fields) < guide.MaxQuestions {
			v.ask(c, f)
		}
	}
	return v
}

// ask adds a choice or a count, and tells whether the address has a valid answer.
func (v *interview) ask(c *call, f page.Field) bool {
	f.Value = typed(c.r.URL.Query(), f.Name)
	answer, fault := "", c.l.T("guide.choose", f.Label)
	for i, o := range f.Options {
		if o.Value == f.Value {
			f.Options[i].Chosen, answer = true, o.Label
		}
	}
	if f.Kind == page.NumberField {
		fault = c.l.T("till.count")
		if n, ok := input.Whole(f.Value); ok && n > 0 && n <= tariff.MaxCount {
			answer = c.l.Number(n)
		}
	}
	v.fields = append(v.fields, f)
	if answer == "" {
		v.faults = append(v.faults, page.Problem{Field: f.Name, Text: fault})
		return false
	}
	v.query.Set(f.Name, f.Value)
	v.rows = append(v.rows, page.Row{Label: strings.TrimSpace(f.Label + " " + f.Hint), Value: answer})
	return true
}

// address is that of a page with the answers.
func (v interview) address(c *call, path string) string {
	return c.base() + path + "?" + v.query.Encode()
}

func (v interview) count(name string) uint64 {
	n, _ := input.Whole(v.query.Get(name))
	return uint64(n)
}

func fitPath(p directory.Procedure) string { return "/procedures/" + p.Code + "/fit" }

// fitInterview reads the procedure of the address and its questions.
func (h *guidePages) fitInterview(c *call) (p directory.Procedure, check guide.Check, v interview, err error) {
	h.gate.greet(c)
	if p, err = h.portalPages.current(c); err != nil {
		return p, check, v, err
	}
	fee := feeQuestions(c, h.tariffs(c.date()), p)
	check, questions := h.catalogue.at(c.date()).Guides.CheckOf(p, guide.MaxQuestions-len(fee))
	return p, check, newInterview(c, questions, fee...), nil
}

func (h *guidePages) fitQuestions(c *call) error {
	p, _, v, err := h.fitInterview(c)
	if err != nil {
		return err
	}
	return askFit(c, p, v.fields, nil)
}

func askFit(c *call, p directory.Procedure, fields []page.Field, faults []page.Problem) error {
	return c.show(page.GuideQuestions{
		Form: page.Form{Problems: faults}, Name: c.in(p.Name), Procedure: true, Fields: page.Beside(fields, faults),
		Back: c.base() + "/procedures/" + p.Code, Action: c.base() + fitPath(p) + "/result",
	})
}

func (h *guidePages) fit(c *call) error {
	p, check, v, err := h.fitInterview(c)
	if err != nil {
		return err
	}
	out := page.Fit{
		Procedure: h.portalPages.service(c, p), Conditions: c.in(p.Conditions),
		Answered: page.Answered{Rows: v.rows, Change: v.address(c, fitPath(p))},
	}
	if stop, ok := check.StopFor(v.answers); ok { // the other answers do not matter then
		out.Why = c.in(stop.Why)
		if other, ok := h.procedures.Current(stop.Instead, c.date()); ok {
			out.Instead = []page.Service{h.portalPages.service(c, other)}
		}
		return c.show(out)
	}
	if len(v.faults) > 0 {
		return askFit(c, p, v.fields, v.faults)
	}
	out.Papers, out.Fees = paperList(c, check.PapersFor(p, v.answers)), h.fees(c, p, v)
	return c.show(out)
}

// feeQuestions ask what the price of a procedure depends on.
func feeQuestions(c *call, book tariff.Book, p directory.Procedure) (out []page.Field) {
	per := map[tariff.Unit]bool{}
	reliefs := []page.Option{{Value: "-", Label: c.l.T("guide.no_relief")}}
	for _, channel := range []tariff.Channel{tariff.Online, tariff.Direct} {
		offer := book.Propose(p, tariff.Case{On: c.date(), Channel: channel})
		for _, l := range offer.Lines {
			per[l.Rate.Per] = true
		}
		for _, r := range offer.Reliefs {
			if o := (page.Option{Value: r.ID, Label: text.Upper(c.in(r.Name))}); !slices.Contains(reliefs, o) {
				reliefs = slices.Insert(reliefs, len(reliefs)-1, o)
			}
		}
	}
	if len(reliefs) > 1 {
		out = append(out, page.Field{
			Name: "relief", Label: c.l.T("guide.relief"), Kind: page.RadioField, Options: reliefs,
		})
	}
	if per[tariff.PerCopy] || per[tariff.PerPage] {
		out = append(out, page.Field{Name: "copies", Label: c.l.T("guide.copies"), Kind: page.NumberField, Width: "s"})
	}
	if per[tariff.PerPage] {
		out = append(out, page.Field{Name: "pages", Label: c.l.T("guide.pages"), Kind: page.NumberField, Width: "s"})
	}
	return out
}

// fees says what the desk would propose for the answers, and by channel where that makes a difference.
func (h *guidePages) fees(c *call, p directory.Procedure, v interview) (out []page.Row) {
	by := func(channel tariff.Channel) []page.Row {
		return proposedRows(c, h.tariffs(c.date()).Propose(p, tariff.Case{
			On: c.date(), Channel: channel, Copies: v.count("copies"), Pages: v.count("pages"),
			Relief: v.query.Get("relief"),
		}))
	}
	online, direct := by(tariff.Online), by(tariff.Direct)
	if slices.Equal(online, direct) {
		return online
	}
	for _, r := range online {
		out = append(out, page.Row{Label: c.l.T("guide.fee_online", r.Label), Value: r.Value})
	}
	for _, r := range direct {
		out = append(out, page.Row{Label: c.l.T("guide.fee_direct", r.Label), Value: r.Value})
	}
	return out
}

func proposedRows(c *call, offer tariff.Proposal) (out []page.Row) {
	for _, l := range offer.Lines {
		amount, note := c.l.Money(l.Amount), c.in(l.Fee.Note)
		switch {
		case l.Open && l.Rate.Amount > 0:
			amount = c.l.Money(l.Rate.Amount)
		case l.Open:
			amount = c.l.T("fee.by_rule")
		case l.Amount == 0 && !l.Own:
			amount, note = c.l.T("fee.free"), ""
		case l.Listed:
			note = basisWords(c, l)
		case l.Count > 1 || l.Pages > 1: // the note tells the price of one
			note = ""
		}
		out = append(out, page.Row{Label: c.in(l.Fee.Name), Value: strings.TrimSpace(amount + "\n" + note)})
	}
	if len(out) == 0 {
		return []page.Row{{Label: c.l.T("procedure.fee"), Value: c.l.T("fee.free")}}
	}
	if offer.Relief.ID != "" {
		out = append(out, page.Row{Label: c.l.T("guide.relief_proof"), Value: text.Upper(c.in(offer.Relief.Name))})
	}
	return out
}
