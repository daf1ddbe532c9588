package correction

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/correction"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/web/pages/counter"
	"motcua/node/web/pages/payment"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// detailsForm is the form of a correction. Hidden fields say what it showed, so a post changes only what was changed
// on that page: what another window has corrected meanwhile stays. A field that is not posted stays too.
type detailsForm struct {
	*counter.GrowingForm
	procedure directory.Procedure
	shown     query.Dossier
	now       dossier.Details // as the form has them
}

func newDetailsForm(c *site.Request, v query.Dossier, typed url.Values) *detailsForm {
	g := &counter.GrowingForm{Call: c, Lang: c.Lang, Values: typed, Posts: len(typed) > 0, Grew: formfield.AddsRow(typed)}
	return &detailsForm{GrowingForm: g, procedure: v.Procedure, shown: v, now: v.Details()}
}

// ask reads the form from top to bottom.
func (f *detailsForm) ask() {
	f.Begin(f.Lang.T("counter.subject"))
	f.askPerson("", &f.now.Applicant)
	if questions, err := form.Compile(f.procedure.Form); err == nil && prefill.AsksKnown(questions) {
		f.Tell(i18n.Quiet, "rectify.follows")
	}
	if f.shown.Intake != nil || f.shown.Filer != nil {
		f.Begin(f.Lang.T("counter.filer"))
		f.askPerson("filer-", &f.now.Filer)
		f.askAuthority(&f.now.Authority)
		f.Part().Folded = f.shown.Details().Filer.Name == "" && f.now.Filer == dossier.Applicant{}
	}
	f.askReceived()
	if f.shown.Intake != nil {
		f.Begin("")
		f.askText("subject", "counter.matter", &f.now.Subject)
		touched := f.touched("sets", "counter.sets", strconv.Itoa(int(max(f.now.Sets, 1))))
		if sets := f.Number("sets", "counter.sets", counter.MaxCount); touched {
			f.now.Sets = uint8(sets)
		}
	}
	f.askForm()
	f.Begin("")
	reason := ui.ReasonField(f.Lang, site.Multiline(f.Values, "reason"))
	reason.Label, reason.Hint = f.Lang.T("rectify.reason"), f.Lang.T("rectify.reason_hint")
	reason.Kind = ui.TextField // Enter saves
	f.Add(reason)
	f.Fault(f.Posts && !f.Grew && reason.Value == "", "reason", "fault.reason")
}

// touched tells whether a field was changed on its page. If not, it gets the value that the dossier has now.
func (f *detailsForm) touched(name, label, saved string) bool {
	now, was, knows := site.Typed(f.Values, name), f.Values.Get("was-"+name), f.Values.Has("was-"+name)
	f.Hide("was-"+name, saved)
	if !f.Values.Has(name) || now == saved || knows && (now == was || f.Values.Get(name) == was) {
		f.Values.Set(name, saved)
		return false
	}
	f.Fault(knows && was != saved, name, "rectify.clash", f.Lang.T(label), present.OrDash(saved))
	return true
}

// askText asks for a line, and tells whether it was changed.
func (f *detailsForm) askText(name, label string, value *string) bool {
	touched := f.touched(name, label, *value)
	if line := f.Line(name, label); touched {
		*value = line
	}
	return touched
}

// askPerson checks only what was changed: a dossier that was moved in may have a number that no counter takes.
func (f *detailsForm) askPerson(prefix string, who *dossier.Applicant) {
	f.askText(prefix+"name", "register.name", &who.Name)
	f.Fault(prefix == "" && who.Name == "", "name", "counter.no_name")
	if f.askText(prefix+"identity", "rectify.identity", &who.Identity) {
		card, fault := site.TypedCard(f.Values.Get(prefix + "identity"))
		if who.Identity = card.Identity; fault != "" {
			f.Fault(true, prefix+"identity", fault)
		} else {
			f.Part().Fields[1].Value = card.Identity
		}

		scanned := dossier.Applicant{Name: card.Name, Identity: card.Identity}
		isOthers := card.Name != "" && !card.Garbled && !dossier.IsSamePerson(*who, scanned)
		f.Fault(isOthers, prefix+"identity", "rectify.others_card", card.Name)
	}
	if hint := &f.Part().Fields[1].Hint; prefix == "" && f.shown.Intake == nil {
		*hint = f.Lang.T("rectify.identity_online")
	} else if prefix == "" {
		*hint = f.Lang.T("rectify.identity_hint")
	}
	given := url.Values{}
	ways := map[string]*string{"phone": &who.Phone, "email": &who.Email, "address": &who.Address}
	for _, way := range []string{"phone", "email", "address"} {
		if f.askText(prefix+way, "register."+way, ways[way]) {
			given.Set(way, *ways[way])
		}
	}
	in, faults := site.TypedContact(f.Lang, given, false)
	in.Address, _ = f.Call.Lists().Address(in.Address)
	for way, clean := range map[string]string{"phone": in.Phone, "email": in.Email, "address": in.Address} {
		if given.Has(way) {
			*ways[way] = clean
		}
	}
	f.AddFaults(prefix, faults)
}

// askAuthority asks by what right the filer acts. A mandate is not typed, and so not corrected.
func (f *detailsForm) askAuthority(right *dossier.Authority) {
	if right.Mandate {
		return
	}
	f.askText("relation", "counter.relation", &right.Relation)
	f.askText("right-number", "counter.ground_number", &right.Number)
	day := correction.DayWords(f.Lang, right.Date)
	if f.askText("right-date", "counter.ground_date", &day) {
		var faults []ui.Problem
		if right.Date, faults = site.TypedDay(f.Lang, f.Values, "right-date"); day != "" {
			f.Faults = append(f.Faults, faults...)
		}
	}
	if f.shown.Intake == nil {
		return
	}
	f.touched("right", "counter.ground", cmp.Or(present.NameIn(present.Grounds, right.Kind), "none"))
	right.Kind = present.Grounds[f.Choice("right", "counter.ground", "none", "authorised", "related", "representing")]
}

// paperValues are the fields of a list of papers received. A paper that is not in it has the procedure's numbers.
func paperValues(p directory.Procedure, papers []dossier.Handed) url.Values {
	v, others := url.Values{}, 0
	for _, r := range p.Requirements {
		counter.SetCounts(v, "has-"+r.ID, r.Originals, 0, r.Copies)
	}
	for _, h := range papers {
		name, value := "has-"+h.Requirement, "true"
		if h.Requirement == "" {
			name, value = "extra-"+strconv.Itoa(others), h.Title
			others++
		}
		v.Set(name, value)
		counter.SetCounts(v, name, h.Originals, h.Certified, h.Copies)
	}
	return v
}

// paperMark names what the fields of the papers say.
func paperMark(v url.Values) string {
	v = maps.Clone(v)
	maps.DeleteFunc(v, func(name string, _ []string) bool {
		return site.Typed(v, name) == "" || !strings.HasPrefix(name, "has-") && !strings.HasPrefix(name, "extra-")
	})
	return digest.Of([]byte(v.Encode())).Short()
}

// askReceived asks which papers were received. The list is one value: of two windows that change it, the first wins.
func (f *detailsForm) askReceived() {
	before, was := f.now.Papers, f.Values.Get("was-papers")
	saved := paperValues(f.procedure, before)
	if was == "" {
		fillGaps(f.Values, saved)
	}
	mine, theirs := paperMark(f.Values), paperMark(saved)
	touched := mine != was && mine != theirs
	clash := touched && was != "" && was != theirs
	if f.Fault(clash, "", "rectify.clash_papers"); clash || !touched {
		f.Forget("has-", "extra-")
		maps.Copy(f.Values, saved)
	}
	f.Hide("was-papers", theirs)
	f.Begin(f.Lang.T("counter.papers"))
	if papers := f.askPaperRows(before, saved); touched {
		f.now.Papers = papers
	}
}

// fillGaps adds the values that a post has left out.
func fillGaps(typed, saved url.Values) {
	for name, value := range saved {
		if !typed.Has(name) {
			typed[name] = value
		}
	}
}

// askPaperRows asks for each paper of the procedure, and for others. Two empty lines follow the last.
func (f *detailsForm) askPaperRows(before []dossier.Handed, saved url.Values) (out []dossier.Handed) {
	add := func(h dossier.Handed) {
		for _, old := range before {
			if old.Held && old.Requirement == h.Requirement && old.Title == h.Title {
				h.Held, h.Shown = true, h.Shown && old.Shown
			}
		}
		out = append(out, h)
	}
	for _, r := range f.procedure.Requirements {
		tick := f.Field("has-"+r.ID, f.Call.In(r.Name), ui.CheckField)
		h, _ := f.AskCounts(tick)
		if h.Requirement = r.ID; tick.Value != "" {
			add(h)
		}
		counted := slices.ContainsFunc(present.CountNames[:], func(kind string) bool {
			return site.Typed(f.Values, tick.Name+"-"+kind) != saved.Get(tick.Name+"-"+kind)
		})
		f.Fault(tick.Value == "" && counted && !h.Shown, tick.Name, "counter.not_ticked", tick.Label)
	}
	f.AskOthers(dossier.MaxAttachments, saved, func(_ string, h dossier.Handed) { add(h) })
	return out
}

// askForm asks for the answers of the procedure's form.
func (f *detailsForm) askForm() {
	questions, err := site.CompileForm(f.Call, f.procedure)
	if err != nil {
		return // the other details can be corrected without it
	}
	filing := correction.Filing{Day: f.shown.Submitted.Time(), Answers: f.shown.Answers}
	if in := f.shown.Intake; in != nil {
		filing.Channel = in.Channel
	}
	posted := formfield.Unprefixed(f.Values, payment.FormPrefix)
	if !posted.Has(form.SeenField) {
		fillGaps(posted, form.AsPosted(questions.Values(filing.Answers)))
	}
	for _, scan := range prefill.TakeCards(questions, posted) {
		_, fault := site.TypedCard(scan.Typed)
		f.Fault(fault != "", payment.FormPrefix+scan.Field, cmp.Or(fault, "counter.scan_parts"))
		f.Grew = true
	}
	posted, clashes := questions.Merge(posted, filing.Answers)
	w := formfield.Widget{
		Form: questions, Prefix: payment.FormPrefix, Values: questions.Posted(posted), Posted: f.Values, Dense: true,
		Partial: filing.OnPaper(),
	}
	var problems []form.Problem
	if f.followPeople(w, len(questions.Values(filing.Answers)) == 0) && !f.Grew {
		f.now.Answers, problems = correction.Decode(questions, filing, form.AsPosted(w.Values))
	}
	f.Hide(payment.FormPrefix+form.SeenField, questions.Seen(filing.Answers))
	f.Begin(f.Lang.T("counter.form"))
	f.Add(site.FormField(f.Call, w))
	f.Faults = append(f.Faults, site.AnswerFaults(f.Call, payment.FormPrefix, append(clashes, problems...))...)
	f.FocusAddedRow()
}

// followPeople keeps the answers in step with the persons above them, and tells whether there are answers to store.
// An answer that repeats a name, number, contact or address is corrected with it. A form without answers begins with
// what is known of the persons, and is stored only if the officer has typed more.
func (f *detailsForm) followPeople(w formfield.Widget, blank bool) bool {
	was := f.shown.Details()
	if !dossier.IsSamePerson(was.Applicant, f.now.Applicant) { // it will be refused, and must leave no trace
		return false
	}

	before, known := knownOf(w.Form, was), knownOf(w.Form, f.now)
	if blank && !f.Posts {
		maps.Copy(w.Values, before)
	}
	prefill.Move(w.Form, w.Values, before, known)
	var repeats []string
	for _, who := range []dossier.Applicant{was.Applicant, was.Filer} {
		repeats = append(repeats, who.Name, who.Identity, who.Phone, who.Email)
	}
	for id, old := range before {
		switch follows := w.Values[id] == old && (blank || slices.Contains(repeats, old)); {
		case follows && known[id] != "":
			w.Values[id] = known[id]
		case follows && blank:
			delete(w.Values, id)
		}
	}
	return !blank || prefill.Typed(w.Values, known)
}

func knownOf(f *form.Form, d dossier.Details) map[string]string {
	var filer *prefill.Person
	if d.Filer.Name != "" {
		filer = &prefill.Person{Applicant: d.Filer}
	}
	return prefill.Known(f, prefill.Person{Applicant: d.Applicant}, filer)
}
