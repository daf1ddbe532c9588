package web

import (
	"cmp"
	"net/http"
	"net/url"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/counter"
	"motcua/node/dossier"
	"motcua/node/filing"
	"motcua/node/letter"
	"motcua/node/page"
	"motcua/node/papers"
	"motcua/node/persons"
	"motcua/node/premises"
	"motcua/node/till"
	"motcua/node/view"
)

// counterPages receive people who come with paper. counter_form.go says how their forms work.
type counterPages struct {
	brought   *broughtPages
	catalogue *catalogue
	desk      *view.Desk
	holdings  *papers.Holdings
	links     *persons.Links
	nation    *nationFacts
	lookup    *lookup
	offices   OfficeTables
	province  counterWhom
	reception *counter.Reception
	register  *persons.Register
	till      *till.Till

	confirmed *repeats // what a confirmation has done, until the next page has said it
	ifToday   func(*call, directory.Limit) *page.Due
	inCharge  func(*call, directory.Procedure) []directory.Office
	nextDay   func(days int) directory.Date
	roles     func(directory.Account) []directory.Role
}

// receive is the page of one dossier.
func (h *counterPages) receive(c *call, a directory.Account) error {
	g, err := h.open(c, a)
	if err != nil {
		return err
	}
	if digits := g.values.Get("identity"); g.posts && filing.IsTicket(digits) {
		return h.brought.scan(c, premises.Citizen{Account: a}, digits)
	}
	f := &visitForm{counterForm: g}
	c.asksForm = true // the counter's script brings the form in later
	f.openBrought()
	beforePrinting(f)
	if f.ask(); printsVisit(f) {
		return sendVisitForm(f)
	}
	blank := f.visit.Applicant == dossier.Applicant{} && typed(g.values, "q") == "" &&
		f.whom == "self" && f.visit.Intake.Channel == dossier.InPerson
	if g.stores() {
		if err = f.reuseHeld(); err == nil {
			err = g.store([]counter.Visit{f.visit}, url.Values{})
		}
		if err == nil {
			f.releaseBrought()
			return nil
		}
		g.refused(err, func(code dossier.RuleCode) string { return visitFields[code] })
	}
	if blank && !g.posts {
		g.goTo("identity")
	}
	out := page.Counter{Growing: g.finish(f.rest), Parts: g.parts}
	out.Known, out.Open = f.subject.Identity != "", f.openDossiers()
	out.Print = offerVisitForm(f)
	if f.unconfirmed && f.accepts() && out.Ready {
		out.Ready, out.Advice = false, c.l.T("counter.confirm_next")
		if f.warned {
			out.Advice, out.Warns = c.l.T("counter.unconfirmed"), true
		}
	}
	if out.Sums = f.sums(); f.outcome != "" {
		out.Button = c.l.T("counter.outcome." + f.outcome)
	}
	return g.answer(&out, &out.Growing, blank)
}

// visitFields are where the officer mends what a rule refuses.
var visitFields = map[dossier.RuleCode]string{
	counter.RulePerson: "name", counter.RuleAuthority: "right-date", counter.RuleInCharge: "office",
	dossier.RuleProcedure: "q", dossier.RuleDate: "until",
	dossier.RuleRelief: feePrefix + "fee-reason", dossier.RuleOwed: feePrefix + "means",
	dossier.RuleReceipt: feePrefix + "number", dossier.RuleUncharged: feePrefix + "means",
}

// store receives visits, and leads to an empty form below their codes.
func (g *counterForm) store(visits []counter.Visit, query url.Values) (err error) {
	for i := range visits {
		if visits[i].Intake.Authority.Mandate { // it names the account
			continue
		}
		if visits[i].Applicant.Account, err = g.links.AccountOf(visits[i].Applicant); err != nil {
			return err
		}
	}
	all, err := g.reception.ReceiveAll(g.call.r.Context(), g.actor, visits, g.values.Get("once"))
	if err != nil {
		return err
	}
	for _, s := range all {
		query.Add("done", s.Chain.String())
	}
	return g.call.see(pathOf(g.call) + "?" + query.Encode())
}

// answer shows a page with the dossiers that were just received. Enter in the blank form below them prints.
func (g *counterForm) answer(p page.Page, form *page.Growing, blank bool) error {
	chains := g.call.r.URL.Query()["done"]
	if blank && g.posts && !g.values.Has("look") && !g.unread {
		chains = g.values["done"]
	}
	for _, id := range chains[:min(len(chains), counter.MaxVisits)] {
		chain, err := digest.Parse(id)
		if err != nil {
			return errNotFound
		}
		v, err := g.desk.Dossier(g.call.r.Context(), g.actor, chain)
		if err != nil {
			return err
		}
		form.Given = append(form.Given, givenOf(g.call, v))
		form.Hidden = append(form.Hidden, page.Row{Label: "done", Value: id})
	}
	switch {
	case g.err != nil:
		return g.err
	case g.posts && len(form.Given) > 0:
		http.Redirect(g.call.w, g.call.r, form.Given[0].Sheets[0].A4, http.StatusSeeOther)
		return nil
	}
	return g.call.show(p)
}

// givenOf says what the officer tells the person, and what there is to print.
func givenOf(c *call, v view.Dossier) page.Given {
	out := page.Given{
		Heading: c.l.T("counter.received"), Code: cmp.Or(v.Code, v.Alias),
		URL: c.base() + "/desk/dossiers/" + v.Chain.String(), Facts: []string{v.Applicant.Name},
	}
	kind, label := letter.Receipt, "counter.print_receipt"
	switch due := dueOf(c, v); {
	case v.Status == dossier.StatusRefused:
		out.Heading, kind, label = c.l.T("counter.refused"), letter.Refuse, "counter.print_refusal"
	case v.Code == "":
		out.Heading, kind, label = c.l.T("counter.asked"), letter.Ask, "counter.print_ask"
	case v.Status.Ended():
		out.Heading = c.l.State(v.Status).Label
	case due != nil:
		when, scan := cmp.Or(due.Promise, dueWords(c, due.At)), act.Of(act.Scanned)
		out.Facts = append(out.Facts, c.in(v.Procedure.Name), c.l.T("due.title")+": "+when)
		if v.Intake != nil && v.Intake.InCharge != "" {
			out.Facts = append(out.Facts, c.l.T("counter.scan_for"))
		}
		out.Links = append(out.Links, page.Link{URL: out.URL + "/" + scan.Name, Label: c.l.T(scan.Words().Label)})
	}
	out.Sheets = []page.Print{deskPrint(c, v.Chain, kind, 0)}
	if out.Sheets[0].Label = c.l.T(label); hasAnswers(v) {
		out.Sheets = append(out.Sheets, offerDeskForm(c, v)...)
		out.Sheets[1].Label = c.l.T("formprint.to_sign")
	}
	if v.Bill == nil {
		return out
	}
	for _, p := range v.Bill.Payments {
		out.Facts = append(out.Facts, c.l.T("counter.paid", c.l.Money(p.Amount)))
		at := receiptURL(c, p)
		out.Sheets = append(out.Sheets,
			page.Print{Label: c.l.T("counter.print_money"), A4: at, Roll: at + "&paper=80"})
	}
	if owed := v.Bill.Owed(); owed > 0 {
		out.Facts = append(out.Facts, c.l.T("counter.owed", c.l.Money(owed)))
	}
	return out
}

func dueWords(c *call, at time.Time) string { return c.l.Weekday(at) + ", " + c.l.Clock(at) }
