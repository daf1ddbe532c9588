package counter

import (
	"cmp"
	"net/url"
	"strconv"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/casework/counter"
	"motcua/node/casework/dualcontrol"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/indicator"
	"motcua/node/result/certification"
	"motcua/node/web/pages/payment"
	"motcua/node/web/present"
	"motcua/node/web/site"
)

// changeField names the dossier whose procedure the form changes, in its address and among its hidden fields.
const changeField = "change"

// openWrong reads that dossier, if there is one. At first, it fills in the people.
func (f *visitForm) openWrong() error {
	id := cmp.Or(f.Call.Param(changeField), f.Values.Get(changeField))
	if id == "" {
		return nil
	}
	chain, err := digest.Parse(id)
	if err != nil {
		return site.ErrNotFound
	}

	wrong, err := f.reception.Changeable(f.actor, chain)
	f.wrong = &wrong
	if err != nil {
		return err
	}
	if _, err := f.desk.Dossier(f.Call.R.Context(), f.actor, chain); err != nil { // for the access log
		return err
	}

	if f.Values.Get(changeField) != id {
		f.Values = f.wrongValues()
		f.Posts = true
	}
	f.Forget("assist")
	for name, channel := range present.Channels {
		if channel == counter.CarriedChannel(wrong.State.Submission) {
			f.Values.Set("channel", name)
		}
	}

	f.visit.Replaces = chain
	f.Hide(changeField, id)
	f.changed("head", wrong.State.Head.Short()) // a payment may have come meanwhile
	return nil
}

// wrongValues are the fields that depend on no procedure.
func (f *visitForm) wrongValues() url.Values {
	sub := f.wrong.State.Submission
	in := cmp.Or(sub.Handing(), &dossier.Intake{})
	delivery := dossier.DeliveryOf(f.wrong.State)
	v := url.Values{
		"look": {"1"}, "return": {delivery.Method}, "return_at": {delivery.Desk}, "item": {in.PostItem},
		"subject": {in.Subject}, "helper": {in.Helper.Name}, "was-identity": {sub.Applicant.Identity},
	}

	sub.Applicant.Address = cmp.Or(delivery.Address, sub.Applicant.Address)
	fillPerson(v, "", sub.Applicant)
	if in.Filer.Name != "" {
		fillFiler(f.Lang, v, in.Filer, in.Authority)
	}
	if in.Organisation || in.Authority.Kind == dossier.Representing {
		v.Set("for", "organisation")
	}
	if in.CardSeen {
		v.Set("card", "true")
		v.Set("filer-card", "true")
	}
	if in.Sets > 0 {
		v.Set("sets", strconv.Itoa(int(in.Sets)))
	}
	return v
}

// askWrong fills in what fits the chosen procedure.
func (f *visitForm) askWrong() {
	if f.wrong == nil {
		return
	}
	f.Fault(f.procedure.Code == f.wrong.State.Procedure, "q", "change.same")

	was := f.wrong.State.Submission.Applicant
	f.Fault(site.Typed(f.Values, "phone") != was.Phone, "phone", "change.other_contact")
	f.Fault(site.Typed(f.Values, "email") != was.Email, "email", "change.other_contact")

	f.draft.Papers = counter.CarriedAttachments(*f.wrong, f.procedure)
	for _, scan := range counter.CarriedScans(*f.wrong, f.procedure) {
		f.draft.Papers = append(f.draft.Papers, scan.File)
	}

	if f.another {
		f.Values.Set(payment.FeePrefix+"means", "0") // the person may have left
		f.fillWrongPapers()
		f.fillWrongAnswers()
	}
}

// refuseOtherPayee leaves another payee to a correction, which has its confirmation and notice.
func (f *visitForm) refuseOtherPayee(right *form.Form) {
	if f.wrong == nil {
		return
	}

	was := ""
	if wrong, err := site.CompileForm(f.Call, f.wrong.Plan.Procedure); err == nil {
		was = dualcontrol.Payee(wrong, f.wrong.State.Submission.Answers)
	}
	now := dualcontrol.Payee(right, f.visit.Answers)
	f.Fault(now != "" && now != was, "q", "change.other_payee")
}

// fillWrongPapers ticks what was handed in. What the right procedure does not list stays in by its title.
func (f *visitForm) fillWrongPapers() {
	f.Forget("extra-")
	others := 0
	for _, h := range f.wrong.State.Details().Papers {
		counts := [3]uint8{h.Originals, h.Certified, h.Copies}
		if h.Held && counts == [3]uint8{} { // it is a file
			continue
		}

		id, title := counter.CarriedRequirement(*f.wrong, h.Requirement, f.procedure)
		field, value := "has-"+id, "true"
		if id == "" {
			field = "extra-" + strconv.Itoa(others)
			value = cmp.Or(h.Title, attachment.Title(title))
			others++
		}

		f.Values.Set(field, value)
		SetCounts(f.Values, field, counts[:]...)
	}
}

// fillWrongAnswers fills in the answers that the right form asks for and accepts.
func (f *visitForm) fillWrongAnswers() {
	questions, err := site.CompileForm(f.Call, f.procedure)
	if err != nil {
		return // the counter goes on without the form
	}

	values := questions.Values(f.wrong.State.Submission.Answers)
	_, problems := questions.On(f.Call.Date()).Decode(form.AsPosted(values))
	for _, p := range problems {
		delete(values, p.Field)
	}
	for id, value := range values {
		f.Values.Set(payment.FormPrefix+id, value)
		f.Values.Set(KeepControl, "true")
	}
}

// noteWrongFiles names the files that go along for a requirement, and tells whether there are any.
func (f *visitForm) noteWrongFiles(requirement string) bool {
	for _, file := range f.draft.Papers {
		if file.Requirement == requirement {
			f.Tell(i18n.Good, "change.file", file.Name)
		}
	}
	return f.draft.has(requirement)
}

// showChange words the page for a change of procedure: the due date from the first receipt, and the fee's difference.
func (f *visitForm) showChange(out *Counter) {
	if f.wrong == nil {
		return
	}
	s := f.wrong.State
	out.Changes = f.Lang.T("change.heading", s.Code)
	if len(out.Sums) == 0 {
		return
	}
	out.Button = f.Lang.T("change.title")

	if days, err := f.reception.Days(); err == nil {
		first := counter.CarriedReceipt(s, indicator.OfDossier(s, f.wrong.Plan, days), f.Call.Now().UnixMilli())
		f.showDueFrom(out, *first)
	}
	f.showBalance(out, s.Bill)
}

// showDueFrom shows the due date that runs from an earlier receipt.
func (f *visitForm) showDueFrom(out *Counter, first dossier.Changed) {
	due, _, _ := f.reception.Due(time.UnixMilli(first.Accepted), f.procedure.Limit) // storing reports the error
	out.Sums[0].Value = dueWords(f.Call, time.Unix(min(due.Unix(), cmp.Or(first.Missed, due.Unix())), 0))
}

// showBalance shows the fee's difference, where payments go along.
func (f *visitForm) showBalance(out *Counter, paid dossier.Bill) {
	total, known := ChargedSum(f.visit.Fee, f.till.Offer(f.actor, f.procedure, f.visit.Fee.Case(f.terms.Pricing)))
	if paid.Received() > 0 && (known || f.terms.Free()) {
		out.Sums = append(out.Sums[:1], payment.BalanceRows(f.Lang, certification.Balance{Bill: paid, Due: total})...)
	}
}
