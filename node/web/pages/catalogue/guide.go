package catalogue

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/dossier/wizard"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// GuidePages tell anyone whether a procedure fits, and what a life event takes. The chosen options travel in the
// address, and nothing is stored.
type GuidePages struct {
	catalogue   *Catalogue
	auth        *site.Auth
	portalPages *ProcedurePages
	procedures  site.ProcedureTables
}

// AnswerPrefix keeps the editor's ids of questions apart from the other names in an address.
const AnswerPrefix = "a-"

// interview is the questions of a page, and what the address answers to them.
type interview struct {
	fields  []ui.Field
	Answers wizard.Answers
	Query   url.Values // the valid answers
	rows    []ui.Row
	Faults  []ui.Problem
}

// QuestionField asks a question of the guides. Chosen is the id of an option, or "".
func QuestionField(c *site.Request, q wizard.Question, chosen string) ui.Field {
	f := ui.Field{Name: AnswerPrefix + q.ID, Label: c.In(q.Text), Hint: c.In(q.Hint), Kind: ui.RadioField}
	if q.ID == terms.Plot {
		f.Kind = ui.SelectField
	}
	for _, o := range q.Choices() {
		ui.Offer(&f, o.ID, c.In(o.Text), chosen)
	}
	return f
}

func newInterview(c *site.Request, questions []wizard.Question, more ...ui.Field) interview {
	v := interview{Answers: wizard.Answers{}, Query: url.Values{}}
	for _, q := range questions {
		f := QuestionField(c, q, "")
		if v.ask(c, f) {
			v.Answers[q.ID] = v.Query.Get(f.Name)
		}
	}
	for _, f := range more {
		if len(v.fields) < wizard.MaxQuestions {
			v.ask(c, f)
		}
	}
	return v
}

// ask adds a choice or a count, and tells whether the address has a valid answer.
func (v *interview) ask(c *site.Request, f ui.Field) bool {
	f.Value = site.Typed(c.R.URL.Query(), f.Name)
	answer, fault := "", c.Lang.T("guide.choose", f.Label)
	for i, o := range f.Options {
		if o.Value == f.Value {
			f.Options[i].Chosen, answer = true, o.Label
		}
	}
	if f.Kind == ui.NumberField {
		fault = c.Lang.T("till.count")
		if n, ok := input.Whole(f.Value); ok && n > 0 && n <= tariff.MaxCount {
			answer = c.Lang.Number(n)
		}
	}
	v.fields = append(v.fields, f)
	if answer == "" {
		v.Faults = append(v.Faults, ui.Problem{Field: f.Name, Text: fault})
		return false
	}
	v.Query.Set(f.Name, f.Value)
	v.rows = append(v.rows, ui.Row{Label: strings.TrimSpace(f.Label + " " + f.Hint), Value: answer})
	return true
}

// Address is that of a page with the answers.
func (v interview) Address(c *site.Request, path string) string {
	return c.Base() + path + "?" + v.Query.Encode()
}

func (v interview) count(name string) uint64 {
	n, _ := input.Whole(v.Query.Get(name))
	return uint64(n)
}

func fitPath(p directory.Procedure) string { return "/procedures/" + p.Code + "/fit" }

// fitInterview reads the procedure of the address and its questions.
func (h *GuidePages) fitInterview(
	c *site.Request,
) (p directory.Procedure, check wizard.Check, v interview, err error) {
	if p, err = h.portalPages.Current(c); err != nil {
		return p, check, v, err
	}

	d, guides := c.Routes.Define(p, c.Date()), h.catalogue.At(c.Date()).Guides
	asked := p
	if _, written := guides.Written(p); !written { // no question is made up for a document that the terms decide
		asked.Requirements = slices.DeleteFunc(slices.Clone(p.Requirements), func(r directory.Requirement) bool {
			return d.Rules.Documents[r.ID] != nil || d.UseOf(r) == terms.TheForm
		})
	}

	fee := feeQuestions(c, d.Tariffs, p)
	check, questions := guides.CheckOf(asked, wizard.MaxQuestions-len(fee)-len(d.Questions))
	v = newInterview(c, questions, fee...)
	v.askCase(c, d.Questions)
	return p, check, v, nil
}

// askCase adds those questions of the terms that are not asked yet. They may stay open.
func (v *interview) askCase(c *site.Request, questions []wizard.Question) {
	faults := v.Faults
	for _, q := range questions {
		f := QuestionField(c, q, "")
		asked := slices.ContainsFunc(v.fields, func(other ui.Field) bool { return other.Name == f.Name })
		if !asked && v.ask(c, f) {
			v.Answers[q.ID] = v.Query.Get(f.Name)
		}
	}
	v.Faults = faults
}

func (h *GuidePages) fitQuestions(c *site.Request) error {
	p, _, v, err := h.fitInterview(c)
	if err != nil {
		return err
	}
	return h.askFit(c, p, v.fields, nil)
}

func (h *GuidePages) askFit(c *site.Request, p directory.Procedure, fields []ui.Field, faults []ui.Problem) error {
	s := h.portalPages.Service(c, p)
	return c.Show(GuideQuestions{
		Problems: faults, Name: s.Name, Procedure: true, Service: s, Fields: ui.Beside(fields, faults),
		Back: c.Base() + "/procedures/" + p.Code, Action: c.Base() + fitPath(p) + "/result",
	})
}

func (h *GuidePages) fit(c *site.Request) error {
	h.auth.Greet(c)
	p, check, v, err := h.fitInterview(c)
	if err != nil {
		return err
	}
	out := Fit{
		Procedure: h.portalPages.Service(c, p), Conditions: c.In(p.Conditions),
		Answered: Answered{Rows: v.rows, Change: v.Address(c, fitPath(p))},
	}
	if stop, ok := check.StopFor(v.Answers); ok { // the other answers do not matter then
		out.Why = c.In(stop.Why)
		if other, ok := h.procedures.Current(stop.Instead, c.Date()); ok {
			out.Instead = []ui.Service{h.portalPages.Service(c, other)}
		}
		return c.Show(out)
	}
	if len(v.Faults) > 0 {
		return h.askFit(c, p, v.fields, v.Faults)
	}

	d := c.Routes.Define(p, c.Date())
	for id, when := range check.Papers { // a check that no editor has written is in no table
		if d.Rules.Documents[id] == nil {
			d.Rules.Documents[id] = when
		}
	}

	t := h.portalPages.termsFor(c, d, dossier.Online, v.Answers)
	out.Papers, out.OpenCase = paperList(c, t), OpenCaseWords(c, t)
	out.Fees = append(h.fees(c, t, v), h.taxRows(c, p)...)
	out.Times = ui.Rows(c.Lang, "label.dossier", LimitWords(c, t))
	out.Times = append(out.Times, h.portalPages.ResultTimes(c, t, c.Date())...)
	out.Way = h.portalPages.way(c, p)
	out.Way.Start += "?" + v.Query.Encode()
	out.Unsure = h.catalogue.At(c.Date()).unsure(c, p)
	return c.Show(out)
}

// feeQuestions ask what the price of a procedure depends on.
func feeQuestions(c *site.Request, book tariff.Book, p directory.Procedure) (out []ui.Field) {
	per := map[tariff.Unit]bool{}
	reliefs := []ui.Option{{Value: "-", Label: c.Lang.T("guide.no_relief")}}
	for _, channel := range []tariff.Channel{tariff.Online, tariff.Direct} {
		offer := terms.Rates(book, p, c.Date(), channel)
		for _, l := range offer.Lines {
			per[l.Rate.Per] = true
		}
		for _, r := range offer.Reliefs {
			if o := (ui.Option{Value: r.ID, Label: i18n.Upper(c.In(r.Name))}); !slices.Contains(reliefs, o) {
				reliefs = slices.Insert(reliefs, len(reliefs)-1, o)
			}
		}
	}
	if len(reliefs) > 1 {
		out = append(out, ui.Field{
			Name: "relief", Label: c.Lang.T("guide.relief"), Kind: ui.RadioField, Options: reliefs,
		})
	}
	if per[tariff.PerCopy] || per[tariff.PerPage] {
		out = append(out, ui.Field{Name: "copies", Label: c.Lang.T("guide.copies"), Kind: ui.NumberField, Width: "s"})
	}
	if per[tariff.PerPage] {
		out = append(out, ui.Field{Name: "pages", Label: c.Lang.T("guide.pages"), Kind: ui.NumberField, Width: "s"})
	}
	return out
}

// fees says what the desk would propose for the answers, and by channel where that makes a difference.
func (h *GuidePages) fees(c *site.Request, t terms.Terms, v interview) (out []ui.Row) {
	pricing := t.Pricing
	pricing.Copies = cmp.Or(v.count("copies"), pricing.Copies)
	pricing.Pages, pricing.Relief = v.count("pages"), v.Query.Get("relief")
	by := func(channel tariff.Channel) []ui.Row {
		pricing.Channel = channel
		return proposedRows(c, t.FeesFor(pricing))
	}

	online, direct := by(tariff.Online), by(tariff.Direct)
	if slices.Equal(online, direct) {
		return online
	}
	for _, r := range online {
		out = append(out, ui.Row{Label: c.Lang.T("guide.fee_online", r.Label), Value: r.Value})
	}
	for _, r := range direct {
		out = append(out, ui.Row{Label: c.Lang.T("guide.fee_direct", r.Label), Value: r.Value})
	}
	return out
}

func proposedRows(c *site.Request, offer tariff.Proposal) (out []ui.Row) {
	for _, l := range offer.Lines {
		amount, note := c.Lang.Money(l.Amount), c.In(l.Fee.Note)
		switch {
		case l.Open && l.Rate.Amount > 0:
			amount = c.Lang.Money(l.Rate.Amount)
		case l.Open:
			amount = c.Lang.T("fee.by_rule")
		case l.Amount == 0 && (!l.Own || l.Full > 0):
			amount, note = c.Lang.T("fee.free"), ""
		case l.Listed:
			note = present.BasisWords(c, l)
		case l.Count > 1 || l.Pages > 1: // the note tells the price of one
			note = ""
		}
		out = append(out, ui.Row{Label: c.In(l.Fee.Name), Value: strings.TrimSpace(amount + "\n" + note)})
	}
	if len(out) == 0 {
		return ui.Rows(c.Lang, "procedure.fee", c.Lang.T("fee.free"))
	}
	if offer.Relief.ID != "" {
		label := c.Lang.T("guide.relief_proof")
		if offer.Relief.ID == offer.Earned {
			label = c.Lang.T("price.earned")
		}
		out = append(out, ui.Row{Label: label, Value: i18n.Upper(c.In(offer.Relief.Name))})
	}
	return out
}
