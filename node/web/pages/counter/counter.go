package counter

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/casework/counter"
	"motcua/node/casework/customer"
	"motcua/node/casework/filing"
	"motcua/node/casework/query"
	"motcua/node/casework/warnings"
	"motcua/node/catalogue/entered"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/store/env"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/catalogue"
	paymentpages "motcua/node/web/pages/payment"
	"motcua/node/web/pages/printing"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// counterPages receive people who come with paper. form.go says how their forms work.
type counterPages struct {
	behalf    *account.BehalfPages
	brought   *broughtPages
	desk      *query.Desk
	holdings  *attachment.Holdings
	links     *customer.Links
	services  *catalogue.ProcedurePages
	memory    *entered.Memory
	offices   site.OfficeTables
	province  counterWhom
	reception *counter.Reception
	books     *certification.Books
	register  *customer.Register
	till      *payment.Service

	confirmed *site.Repeats // what a confirmation has done, until the next page has said it
	lists     *query.Lists
	replyDay  func(directory.Procedure) directory.Date
	roles     func(directory.Account) []directory.Role
}

// receive is the page of one dossier.
func (h *counterPages) receive(c *site.Request, a directory.Account) error {
	g, err := h.open(c, a)
	if err != nil {
		return err
	}
	if g.Posts && g.Values.Has(enterControl) {
		return g.leaveToEnter()
	}
	g.resumeEntered()

	if digits := g.Values.Get("identity"); g.Posts && filing.IsTicket(digits) {
		return h.brought.scan(c, env.Citizen{Account: a}, digits)
	}
	if code := receiptCode(g.Values.Get("identity")); g.Posts && code != "" {
		return h.openReceipt(c, a, code)
	}
	f := &visitForm{Form: g}
	c.AsksForm = true // the counter's script brings the form in later
	f.openBrought()
	if err := f.openWrong(); err != nil {
		if f.wrong != nil && status.Ending(&f.wrong.State).Replaced() { // the form was sent twice
			return c.Redirect("/desk/dossiers/" + f.wrong.State.Chain.String())
		}
		return err
	}
	if err := f.openInError(); err != nil {
		if f.Again { // the form was sent twice
			return c.Redirect("/desk/dossiers/" + url.PathEscape(f.Values.Get(afterField)))
		}
		return err
	}
	beforePrinting(f)
	if f.ask(); printsVisit(f) {
		return sendVisitForm(f)
	}
	blank := f.visit.Applicant == dossier.Applicant{} && site.Typed(g.Values, "q") == "" &&
		f.whom == "self" && f.visit.Intake.Channel == dossier.InPerson
	var warnings ui.Warnings
	if f.visit.Procedure != "" && f.accepts() {
		warnings = g.warn(f.procedure, f.visit)
	}
	if g.Stores() {
		if err = f.reuseHeld(); err == nil {
			err = g.Store([]counter.Visit{f.visit}, url.Values{})
		}
		if err == nil {
			f.releaseBrought()
			return nil
		}
		g.Refused(err, func(code dossier.RuleCode) string { return visitFields[code] })
	}
	if blank && !g.Posts {
		g.GoTo("identity")
	}
	out := Counter{Growing: g.Finish(f.rest), Parts: g.Parts, Warnings: warnings, Heading: f.heading}
	out.Open, out.Brought = f.openDossiers(), f.draft.id != ""
	if f.visit.Local != nil {
		out.Entered = f.visit.Procedure
	}
	if out.Print, out.Chosen = offerVisitForm(f), f.visit.Procedure != ""; !out.Chosen {
		out.Usual, out.Listed = f.usual(), f.toEnter
	}
	out.Sums = f.sums()
	f.showButton(&out.Growing)
	f.showChange(&out)
	f.showTakenOver(&out)
	return g.Answer(&out, &out.Growing, blank, allGiven)
}

// showButton words the main button. Its words change only by a choice of the officer's: another outcome, or a
// document that is missing.
func (f *visitForm) showButton(out *ui.Growing) {
	switch {
	case f.outcome == "":
		return
	case f.outcome != "accept":
		out.Button = f.Lang.T("counter.outcome." + f.outcome)
	case f.incomplete:
		out.Button = f.Lang.T("counter.accept_without")
	default:
		out.Button = f.Lang.T("counter.confirm_accept")
	}
	if f.confirms() {
		out.Confirms.Value = confirmAndStore
	}

	if f.unconfirmed && out.Ready {
		out.Ready, out.Advice, out.Warns = false, f.Lang.T("counter.confirm_next"), f.warned
	}
	if out.Warns {
		out.Advice = f.Lang.T("counter.unconfirmed")
	}
}

// visitFields are where the officer mends what a rule refuses.
var visitFields = map[dossier.RuleCode]string{
	counter.RulePerson: "name", counter.RuleAuthority: "right-date", counter.RuleInCharge: "office",
	dossier.RuleProcedure: "q", dossier.RuleDate: "until", certification.RuleNumber: "book", terms.RuleWay: "return",
	dossier.RuleRelief: paymentpages.FeePrefix + "fee-reason", dossier.RuleOwed: paymentpages.FeePrefix + "means",
	dossier.RuleReceipt: paymentpages.FeePrefix + "number", dossier.RuleUncharged: paymentpages.FeePrefix + "means",
}

// Store receives visits, and leads to an empty form below their codes.
func (g *Form) Store(visits []counter.Visit, query url.Values) (err error) {
	for i := range visits {
		if visits[i].Intake.Authority.Mandate { // it names the account
			continue
		}
		if visits[i].Applicant.Account, err = g.links.AccountOf(visits[i].Applicant); err != nil {
			return err
		}
	}
	ctx := g.Call.R.Context()
	if g.shown != nil {
		ctx = warnings.Showing(ctx, g.actor, *g.shown)
	}
	all, err := g.reception.ReceiveAll(ctx, g.actor, visits, g.Call.Once(g.Values))
	if err != nil {
		return err
	}
	for _, s := range all {
		query.Add("done", s.Chain.String())
	}
	return g.Call.Redirect(site.PathOf(g.Call) + "?" + query.Encode())
}

// Answer shows a page with the dossiers that were just received, as given words them. Enter in the blank form below
// them prints.
func (g *Form) Answer(
	p ui.Page, form *ui.Growing, blank bool, given func(*site.Request, []query.Dossier) ([]ui.Given, error),
) (err error) {
	var done []query.Dossier
	chains := g.Call.R.URL.Query()["done"]
	if blank && g.Posts && !g.Values.Has("look") && !g.unread {
		chains = g.Values["done"]
	}
	for _, id := range chains[:min(len(chains), counter.MaxVisits)] {
		chain, err := digest.Parse(id)
		if err != nil {
			return site.ErrNotFound
		}
		v, err := g.desk.Dossier(g.Call.R.Context(), g.actor, chain)
		if err != nil {
			return err
		}
		done, form.Hidden = append(done, v), append(form.Hidden, ui.Row{Label: "done", Value: id})
	}
	form.Given, err = given(g.Call, done)
	switch {
	case g.Err != nil || err != nil:
		return cmp.Or(g.Err, err)
	case g.Posts && len(form.Given) > 0:
		http.Redirect(g.Call.W, g.Call.R, form.Given[0].Sheets[0].A4, http.StatusSeeOther)
		return nil
	}
	return g.Call.Show(p)
}

// allGiven puts one print of all sheets before the others, where dossiers with a receipt have several.
func allGiven(c *site.Request, done []query.Dossier) (out []ui.Given, _ error) {
	var chains []digest.Digest
	sheets := 0
	for _, v := range done {
		given := GivenOf(c, v)
		if out = append(out, given); v.Code != "" {
			chains, sheets = append(chains, v.Chain), sheets+len(given.Sheets)
		}
	}
	if sheets > 1 {
		all := printing.Bundle(c, c.Lang.T("counter.print_all"), printing.OnReceipt, chains...)
		out[0].Sheets = slices.Insert(out[0].Sheets, 0, all)
	}
	return out, nil
}

// GivenOf says what the officer tells the person, and what there is to print.
func GivenOf(c *site.Request, v query.Dossier) ui.Given {
	out := ui.Given{
		Heading: c.Lang.T("counter.received"), Code: cmp.Or(v.Code, v.Alias),
		URL: c.DeskURL(v.Chain), Facts: []string{v.Applicant.Name},
	}
	kind, label := letter.Receipt, "counter.print_receipt"
	switch due := present.DueOf(c, v); {
	case v.Summary().Phase == status.Refused:
		out.Heading, kind, label = c.Lang.T("counter.refused"), letter.Refuse, "counter.print_refusal"
	case v.Code == "":
		out.Heading, kind, label = c.Lang.T("counter.asked"), letter.Ask, "counter.print_ask"
	case v.Status.Ended():
		out.Heading = present.StatusTag(c, v.Summary()).Label
		if last := v.History[len(v.History)-1]; last.Kind == action.Served && last.Note != "" {
			out.Facts = append(out.Facts, last.Note)
		}
	case due != nil:
		when, scan := cmp.Or(due.Promise, dueWords(c, due.At)), action.Of(action.Scanned)
		out.Facts = append(out.Facts, c.Short(v.Procedure), c.Lang.T("due.title")+": "+when)
		if v.DispatchTo.Code != "" {
			out.Links = append(out.Links, ui.Link{URL: out.URL + "/dispatch", Label: c.Lang.T("act.dispatch")})
		} else if v.Intake != nil && v.Intake.InCharge != "" {
			out.Facts = append(out.Facts, c.Lang.T("counter.scan_for"))
		}
		out.Links = append(out.Links, ui.Link{URL: out.URL + "/" + scan.Name, Label: c.Lang.T(scan.Words().Label)})
	}
	out.Sheets = []ui.Print{printing.DeskPrint(c, v.Chain, kind, 0)}
	if out.Sheets[0].Label = c.Lang.T(label); printing.HasFormToSign(v) {
		out.Sheets = append(out.Sheets, printing.OfferDeskForm(c, v)...)
		out.Sheets[1].Label = c.Lang.T("formprint.to_sign")
	}
	if v.Bill == nil {
		return out
	}
	for _, p := range v.Bill.Payments {
		if p.Back > 0 {
			continue
		}
		out.Facts = append(out.Facts, c.Lang.T("counter.paid", c.Lang.Money(p.Amount)))
		at := paymentpages.ReceiptURL(c, p)
		out.Sheets = append(out.Sheets,
			ui.Print{Label: paymentpages.PrintLabel(c.Lang, p), A4: at, Roll: at + "&paper=80"})
	}
	if owed := v.Bill.Owed(); owed > 0 {
		out.Facts = append(out.Facts, c.Lang.T("counter.owed", c.Lang.Money(owed)))
	}
	return out
}

func dueWords(c *site.Request, at time.Time) string {
	return c.Lang.Weekday(at) + ", " + c.Lang.Clock(at)
}
