package web

import (
	"cmp"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/directory/search"
	"motcua/directory/tariff"
	"motcua/node/act"
	"motcua/node/counter"
	"motcua/node/dossier"
	"motcua/node/idcard"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/papers"
	"motcua/node/persons"
	"motcua/node/text"
	"motcua/node/till"
	"motcua/node/view"
)

// visitForm is the form of one dossier.
type visitForm struct {
	*counterForm
	visit counter.Visit
	draft broughtDraft

	subject    attendee
	filer      attendee
	whom       string // for whom it is handed in
	procedure  directory.Procedure
	another    bool // the procedure is not that of the form before
	picks      []papers.Pick
	elsewhere  fromElsewhere
	missing    []directory.Requirement
	counts     []page.Field // questions of the procedure's form that the fee depends on
	outcome    string       // "" until there is a procedure
	fee, means string       // in words
	rest       string       // see growing.finish

	proposed    []string // the ticks that confirming the list would set
	unconfirmed bool     // papers are proposed, and none at all is ticked
	warned      bool     // the page says that Enter stores it so
}

// The prefixes of the fields of the fee and of the procedure's own form.
const feePrefix, formPrefix = "pay-", "form-"

const maxHits = 5

// ask reads the form from top to bottom.
func (f *visitForm) ask() {
	if f.askPeople(); f.draft.id != "" {
		f.parts[0].Notes = append(f.parts[0].Notes, tag(f.l, "brought.declared", text.Wait))
	}
	if !f.askProcedure() {
		return
	}
	f.askBrought()
	useMandate(f)
	f.askOffice()
	f.offerHelp()
	f.askDuplicate()
	f.askPapers()
	askAnswers(f)
	f.askFacts()
	if f.askOutcome(); f.accepts() {
		f.askFee()
	}
	in := f.visit.Intake
	f.shows(f.whom, in.Channel, in.Authority.Kind, f.visit.InCharge, f.outcome, f.fee)
}

func (f *visitForm) accepts() bool {
	return f.values.Get("outcome") != "ask" && f.values.Get("outcome") != "refuse"
}

// askProcedure searches by code or words, and tells whether a procedure is chosen.
func (f *visitForm) askProcedure() bool {
	f.begin(f.l.T("label.procedure"))
	words := f.line("q", "counter.search")
	found := f.search(words)
	hits, list := found.Procedures, page.Field{Name: "procedure", Label: f.l.T("counter.hits"), Kind: page.RadioField}
	f.need(words == "", "q", "counter.no_procedure")
	if f.fault(words != "" && len(hits) == 0, "q", "counter.no_hit"); len(hits) == 0 {
		return false
	}
	if found.Near {
		list.Label = f.l.T("counter.near")
	}
	for _, p := range hits[:min(len(hits), maxHits)] {
		chosen := p.Code == f.values.Get("procedure")
		list.Options = append(list.Options, page.Option{
			Value: p.Code, Label: f.call.in(p.Name), Hint: " " + p.Code + " · " + f.l.Limit(p.Limit), Chosen: chosen,
		})
		if chosen {
			f.procedure, f.visit.Procedure = p, p.Code
		}
	}
	f.add(list)
	if f.need(f.visit.Procedure == "", "procedure", "counter.no_procedure"); f.visit.Procedure == "" {
		return false
	}
	if e := f.nation.elsewhere(f.call, f.procedure.Code); e.Label != "" {
		f.note(page.Tag{Label: e.Label, Tone: text.Wait})
	}
	if f.another = f.changed("procedure", fmt.Sprint(f.procedure.Code, "/", f.procedure.Version)); f.another {
		f.forget("office", "twice", "waived", "outcome", "paper-", "has-", "held-", feePrefix, formPrefix)
		if len(hits) > 1 {
			f.goTo("procedure")
		}
	}
	return true
}

// search finds the procedures of some words. For words that have changed it chooses the best, if one fits.
func (f *visitForm) search(words string) (found search.Result) {
	changed, ix := f.changed("q", words), f.catalogue.at(f.call.date())
	switch {
	case len(fold.Words(words)) == 0 || len(words) > fold.MaxQuery || idcard.IsScan(words):
	case !changed:
		found = ix.Search(words, "")
	default:
		f.values.Del("procedure")
		if found = ix.search(words, ""); !found.Near && len(found.Procedures) > 0 {
			f.values.Set("procedure", found.Procedures[0].Code)
		}
	}
	for _, m := range matterList(f.call, found.Matters) {
		f.note(page.Tag{Label: m.Name + ": " + m.Whose, Tone: text.Info})
	}
	return found
}

// askOffice asks which office decides, where there is a choice.
func (f *visitForm) askOffice() {
	all, usual := f.inCharge(f.call, f.procedure), f.reception.OfficeFor(f.procedure)
	if f.visit.InCharge = usual; len(all) == 0 || len(all) == 1 && all[0].Code == usual {
		return
	}
	if !f.values.Has("office") {
		f.values.Set("office", string(usual))
	}
	f.visit.InCharge = ""
	list := page.Field{Name: "office", Label: f.l.T("label.office"), Kind: page.SelectField}
	for _, o := range all {
		chosen := string(o.Code) == f.values.Get("office")
		name := f.call.in(cmp.Or(o.PlaceOn(f.call.date()), o.NameOn(f.call.date()))) // short, so that typing finds it
		list.Options = append(list.Options,
			page.Option{Value: string(o.Code), Label: name + " (" + string(o.Code) + ")", Chosen: chosen})
		if chosen {
			f.visit.InCharge = o.Code
		}
	}
	f.add(list)
	f.need(f.visit.InCharge == "" && f.values.Get("outcome") != "refuse", "office", "fault.office")
}

// offerHelp leads to an assisted filing where the State takes a procedure online only. askPeople reads the tick.
func (f *visitForm) offerHelp() {
	basis := f.reception.OnlineOnly(f.procedure.Code)
	if basis == "" {
		return
	}
	f.note(page.Tag{Label: f.l.T("counter.online_only", basis), Tone: text.Wait})
	if f.visit.Intake.Channel == dossier.InPerson {
		f.begin("")
		f.tick("assist", "counter.assist")
	}
}

// askDuplicate has the officer confirm a second open dossier of one procedure. A form that is sent again is not the
// duplicate of its own dossier.
func (f *visitForm) askDuplicate() {
	open := f.subject.known.Open
	i := slices.IndexFunc(open, func(d persons.Open) bool { return d.ProcCode == f.procedure.Code })
	if i >= 0 && f.values.Get("outcome") != "refuse" {
		f.need(!f.tick("twice", "counter.twice") && !f.again, "twice", "counter.duplicate", open[i].Code)
		f.note(page.Tag{Label: f.l.T("counter.duplicate_note", open[i].Code), Tone: text.Bad})
	}
}

func (f *visitForm) openDossiers() (out []page.OpenDossier) {
	for _, d := range f.subject.known.Open {
		out = append(out, page.OpenDossier{
			Link:      page.Link{URL: f.call.base() + "/desk/dossiers/" + d.Chain.String(), Label: d.Code},
			Procedure: f.call.in(d.Procedure), Tag: page.StateTag(f.l, d.Status), Same: d.ProcCode == f.procedure.Code,
		})
	}
	return out
}

// askFacts asks for what the receipt says beyond person, procedure and papers. Each has a usual answer.
func (f *visitForm) askFacts() {
	in := &f.visit.Intake
	f.begin(f.l.T("counter.more"))
	in.Subject = f.line("subject", "counter.matter")
	in.Sets = uint8(f.number("sets", "counter.sets", maxCount))
	in.Helper.Name = f.line("helper", "counter.helper")
	in.ReturnBy = f.choice("return", "counter.return", dossier.AtDesk, dossier.ByPost, dossier.Electronic)
	f.askReturnDesk()
	f.need(in.ReturnBy == dossier.ByPost && f.subject.Address == "", "address", "counter.no_address")
	if in.ReturnBy == dossier.Electronic {
		if account, err := f.links.AccountOf(f.visit.Applicant); err == nil && account == "" {
			f.note(tag(f.l, "counter.no_account", text.Wait))
		}
	}
	f.foldIfEmpty()
}

// askOutcome asks what is to become of the dossier, and for what that needs.
func (f *visitForm) askOutcome() {
	outcomes := []string{"accept", "ask", "refuse"}
	if dossier.AtOnce(f.procedure) && f.visit.InCharge == f.call.here && f.visit.Intake.Channel == dossier.InPerson {
		outcomes = slices.Insert(outcomes, 1, "serve")
	}
	f.begin("")
	f.outcome = f.choice("outcome", "counter.outcome", outcomes...)
	f.begin("")
	switch f.outcome {
	case "serve":
		f.visit.Done, f.visit.Note = true, f.line("book", "copies.book")
	case "ask":
		f.askWants()
	case "refuse":
		own := multiline(f.values, "reason")
		f.add(groundFields(f.call, act.Refused, view.Dossier{}, f.values.Get("standard"))...)
		f.add(page.ReasonField(f.l, own))
		f.visit.Refusal = withGround(f.values, own)
		f.need(f.visit.Refusal == "", "reason", "fault.reason")
	}
	if f.accepts() && len(f.missing) > 0 && (!f.unconfirmed || f.values.Get("waived") != "") {
		f.need(!f.tick("waived", "counter.waived"), "outcome", "counter.incomplete", f.call.in(f.missing[0].Name))
	}
}

// askWants asks what the person is to bring. A required paper that is not ticked is proposed.
func (f *visitForm) askWants() {
	for _, r := range f.procedure.Requirements {
		name, proposed := "paper-"+r.ID, ""
		usual := text.VI.T("counter.not_brought", copiesWords(text.VI, r))
		if slices.Contains(f.missing, r) {
			proposed = usual
		}
		if now := typed(f.values, name); f.changed(name, proposed) && (now == "" || now == usual) {
			f.values.Set(name, proposed)
		}
		f.add(f.field(name, f.call.in(r.Name), page.TextField))
	}
	f.part().Title = f.l.T("counter.wants")
	f.begin("")
	f.line("title-0", "counter.want_title")
	f.line("other-0", "counter.want_why")
	if !f.values.Has("until") {
		f.values.Set("until", f.l.Day(f.nextDay(office.ReplyDays)))
	}
	f.line("until", "ask.until")
	f.add(groundFields(f.call, act.Asked, view.Dossier{}, f.values.Get("standard"))...)
	f.visit.Note = withGround(f.values, "")
	wants, badWants := typedWants(f.l, view.Dossier{Procedure: f.procedure}, f.values)
	until, badDay := typedDay(f.l, f.values, "until")
	f.visit.Wants, f.visit.Until, f.faults = wants, until, slices.Concat(f.faults, badWants, badDay)
	f.need(len(wants) == 0, "title-0", "counter.no_wants")
}

func (f *visitForm) askFee() {
	if f.fee = f.l.T("fee.free"); f.procedure.Free() {
		return
	}
	choice, faults := typedFeeChoice(f.l, f.procedure, f.values, feePrefix)
	known := tariff.Case{Channel: f.visit.Intake.Channel.Tariff()}.WithAnswers(f.visit.Answers)
	offer := f.till.Offer(f.actor, f.procedure, choice.Case(known))
	f.begin(f.l.T("counter.fee"))
	f.add(slices.Concat(f.counts, counterFeeFields(f.call, offer, f.values, feePrefix))...)
	for _, field := range f.part().Fields {
		if field.Name == feePrefix+"means" {
			f.means = field.Options[field.Stop()].Label
		}
		if field.Name == feePrefix+"means" && field.Value == cashIfTyped {
			if f.means = f.l.T("till.later"); choice.Means == dossier.Cash {
				f.means = f.l.T("fee.in_cash")
			}
		}
	}
	f.visit.Fee, f.faults, f.fee = choice, append(f.faults, faults...), feeSum(f.l, offer.Proposal)
	if sum, said := chargedSum(choice, offer); said {
		f.fee = f.l.Money(sum)
	}
}

// chargedSum is what a choice comes to, in đồng; false while that cannot be said.
func chargedSum(choice till.Choice, offer till.Offer) (uint64, bool) {
	owed, said, err := choice.Charged(offer.Proposal)
	return dossier.Bill{Charged: owed}.Total(), said && err == nil
}

// sums are the due date and the fee, as they would be now.
func (f *visitForm) sums() []page.Row {
	if f.fee == "" {
		return nil
	}
	when := f.l.Limit(f.procedure.Limit)
	if to := f.visit.InCharge; to != "" && to != f.call.here {
		when = f.l.T("due.from_arrival", when, f.lookup.officeName(f.call, to))
	} else if due := f.ifToday(f.call, f.procedure.Limit); due != nil && to != "" && !f.visit.Done {
		when = dueWords(f.call, due.At)
	}
	return []page.Row{
		{Label: f.l.T("counter.subject"), Value: orDash(f.subject.Name)},
		{Label: f.l.T("due.title"), Value: when}, {Label: f.l.T("counter.fee"), Value: text.Address(f.fee, f.means)},
	}
}

// askReturnDesk asks at the counter whether the result is collected at another desk.
func (f *visitForm) askReturnDesk() {
	in, chosen := &f.visit.Intake, f.values.Get("return_at")
	desks := deskOptions(f.call, f.call.here, chosen)
	f.add(page.Field{
		Name: "return_at", Label: f.l.T("delivery.desk"), Kind: page.SelectField, Options: desks, Value: chosen,
	})
	if chosen == "" {
		return
	}
	in.ReturnAt = chosen
	f.need(!slices.ContainsFunc(desks, func(o page.Option) bool { return o.Chosen }), "return_at", "delivery.bad")
	f.need(in.ReturnBy != dossier.AtDesk, "return_at", "delivery.stray_desk")
}
