package counter

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/node/base/sorting"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/web/pages/desk"
	paymentpages "motcua/node/web/pages/payment"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// copiesForm is the form of same-day work: one line for each person and paper.
type copiesForm struct {
	*Form
	offer     payment.Offer // of the procedure, before anything is counted
	questions *form.Form    // of the procedure; nil where they cannot be read

	visits   []counter.Visit
	prefixes []string // of the fields of each visit
	amounts  []uint64 // đồng
	rest     string   // the first field of the first empty line
}

// copies is the page of same-day work.
func (h *counterPages) copies(c *site.Request, a directory.Account) error {
	g, err := h.open(c, a)
	if err != nil {
		return err
	}
	f := &copiesForm{Form: g}
	if !f.askWork() {
		return c.Show(Copies{})
	}
	f.askLines()
	warnings := g.warn(f.offer.Procedure, f.visits...)
	if g.Stores() {
		if err = g.Store(f.visits, url.Values{"procedure": {f.offer.Procedure.Code}}); err == nil {
			return nil
		}
		g.Refused(err, func(code dossier.RuleCode) string {
			fault, ok := errors.AsType[*counter.Fault](err)
			switch {
			case !ok || code == dossier.RuleReceipt:
				return "number"
			case code == certification.RuleNumber:
				return f.prefixes[fault.Visit] + "book"
			}
			return f.prefixes[fault.Visit] + "name"
		})
	}
	out := Copies{Growing: g.Finish(f.rest), Parts: g.Parts, Warnings: warnings}
	if out.Ready {
		var sum uint64
		for _, n := range f.amounts {
			sum += n
		}
		out.Button, out.Sums = c.Lang.T("copies.do"), ui.Rows(c.Lang,
			"copies.lines", strconv.Itoa(len(f.visits)),
			"counter.fee", c.Lang.Money(sum),
		)
	}
	code := f.offer.Procedure.Code
	out.Hidden = append(out.Hidden, ui.Row{Label: "was-procedure", Value: code})
	return g.Answer(&out, &out.Growing, len(f.visits) == 0 && g.Values.Get("was-procedure") == code, allGiven)
}

// FeeOffer prices same-day work, for which nobody is asked about the case.
func (g *Form) FeeOffer(p directory.Procedure, counts payment.Choice) payment.Offer {
	demands := g.Call.Routes.Terms(p, terms.Situation{Day: g.Call.Date(), Channel: dossier.InPerson})
	return g.till.Offer(g.actor, p, counts.Case(demands.Pricing))
}

func CountedBy(o payment.Offer, unit tariff.Unit) bool {
	return slices.ContainsFunc(o.Lines, func(l tariff.Line) bool { return l.Rate.Per == unit })
}

// askWork asks which procedure it is, and tells whether the office has any. Those priced by the page come first.
// Certifications whose book is kept here have a page of their own, and are listed only for a request that asks for
// one.
func (f *copiesForm) askWork() bool {
	var all []payment.Offer
	code := cmp.Or(f.Values.Get("procedure"), f.Call.Param("procedure"))
	for _, p := range f.Call.Lookup.Procedures.Procedures(f.Call.Date()) {
		asked := p.Code == code || code == "" && f.Posts
		if dossier.AtOnce(p) && f.reception.OfficeFor(p) == f.Call.Here && (asked || !f.books.Keeps(p)) {
			all = append(all, f.FeeOffer(p, payment.Choice{}))
		}
	}
	if len(all) == 0 {
		return false
	}
	sorting.SortStableFunc(all, func(a, b payment.Offer) int {
		return present.OneIf(CountedBy(b, tariff.PerPage)) - present.OneIf(CountedBy(a, tariff.PerPage))
	})
	chosen := max(0, slices.IndexFunc(all, func(o payment.Offer) bool { return o.Procedure.Code == code }))
	list := ui.Field{Name: "procedure", Label: f.Lang.T("label.procedure"), Kind: ui.RadioField}
	for i, o := range all {
		p := o.Procedure
		list.Options = append(list.Options, ui.Option{Value: p.Code, Label: f.Call.Short(p), Chosen: i == chosen})
	}
	f.offer = all[chosen]
	f.questions, _ = site.CompileForm(f.Call, f.offer.Procedure)
	f.Begin(f.Lang.T("label.procedure") + ": " + list.Options[chosen].Label)
	f.Add(list)
	f.Part().Folded = true
	return true
}

func LinePrefix(i int) string { return "p" + strconv.Itoa(i+1) + "-" }

// linesTyped are the lines in which something is typed.
func (f *copiesForm) linesTyped() (out []int) {
	for i := range counter.MaxVisits {
		given := func(name string) bool { return site.Typed(f.Values, LinePrefix(i)+name) != "" }
		if slices.ContainsFunc([]string{"identity", "name", "pages", "copies", "amount", "paper", "book"}, given) {
			out = append(out, i)
		}
	}
	return out
}

// askLines asks for the people. There are at least three lines, and an empty one after the last.
func (f *copiesForm) askLines() {
	used := f.linesTyped()
	for i := range min(slices.Max(append(used, 1))+2, counter.MaxVisits) {
		prefix, lacks := LinePrefix(i), f.lacks
		f.Begin(f.Lang.T("copies.person", i+1))
		v := f.askLine(prefix)
		if !slices.Contains(used, i) {
			f.rest, f.lacks = cmp.Or(f.rest, prefix+"identity"), lacks
			continue
		}
		offer := f.FeeOffer(f.offer.Procedure, v.Fee)
		amount, said := ChargedSum(v.Fee, offer)
		if said && len(lacks) == len(f.lacks) {
			f.Part().Title += ": " + f.Lang.Money(amount)
		}
		f.visits, f.prefixes, f.amounts = append(f.visits, v), append(f.prefixes, prefix), append(f.amounts, amount)
	}
	f.Need(len(used) == 0, f.rest, "copies.nobody")
	if paymentpages.AsksReceipt(f.offer) && len(f.offer.Lines) > 0 {
		f.AskPad(f.offer, f.visits, f.amounts)
	}
	f.Shows(f.offer.Procedure.Code, f.amounts, len(f.lacks))
}

func (f *copiesForm) askLine(prefix string) counter.Visit {
	who := f.Person(prefix, "copies.identity", "register.name")
	f.Need(who.Name == "", prefix+"name", "counter.no_name")
	v := counter.Visit{
		Procedure: f.offer.Procedure.Code, InCharge: f.Call.Here, Applicant: f.Whole(prefix, who), Done: true,
	}
	f.askQuantity(prefix, &v)
	v.Intake.Subject, v.Note = f.Line(prefix+"paper", "copies.paper"), f.Line(prefix+"book", "copies.book")
	if len(f.offer.Lines) == 0 {
		return v
	}
	for _, relief := range paymentpages.ReliefFields(f.Call, f.offer.Reliefs, prefix+"relief", f.Values) {
		relief.Hint, relief.Optional, v.Fee.Relief = "", false, f.Values.Get(relief.Name)
		f.Add(relief)
	}
	if v.Fee.Means = dossier.Cash; f.Tick(prefix+"transfer", "copies.transfer") {
		v.Fee.Means = dossier.Transfer
	}
	return v
}

// askQuantity asks for what the fee depends on. The counts also answer the procedure's form, where it asks for them.
func (f *copiesForm) askQuantity(prefix string, v *counter.Visit) {
	answers := map[string]uint64{}
	count := func(id, label string, most int64) uint64 {
		n := f.Number(prefix+id, label, most)
		f.Need(site.Typed(f.Values, prefix+id) == "", prefix+id, "counter.no_count", f.Lang.T(label))
		if slices.ContainsFunc(desk.FieldsOf(f.questions), func(q form.Field) bool { return q.ID == id }) {
			answers[id] = n
		}
		return n
	}
	if CountedBy(f.offer, tariff.PerPage) {
		v.Fee.Pages = count(meaning.Pages, "copies.pages", certification.MaxPages)
	}
	if CountedBy(f.offer, tariff.PerCase) {
		v.Fee.Cases = count(meaning.Copies, "till.cases", certification.MaxCopies)
	} else {
		v.Fee.Copies = count(meaning.Copies, "till.copies", certification.MaxCopies)
	}
	v.Answers, _ = json.Marshal(answers) // numbers, which never fail
	if i := slices.IndexFunc(f.offer.Lines, func(l tariff.Line) bool { return l.Open }); i >= 0 {
		amount, ok := input.Money(f.Line(prefix+"amount", "copies.amount"))
		f.Need(!ok, prefix+"amount", "fault.money")
		v.Fee.Amounts = map[int]uint64{f.offer.Lines[i].Place: amount}
	}
}
