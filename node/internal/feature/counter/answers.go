package counter

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/idcard"
	"motcua/node/internal/feature/payment"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/formpage"
	"motcua/node/persons"
)

// filledControl and KeepControl name two fields beside the answers: what was filled in for the officer, and the tick
// that keeps it.
const filledControl, KeepControl = payment.FormPrefix + "_filled", payment.FormPrefix + "_keep"

// askAnswers offers the procedure's own form. Only an assisted filing needs it: others bring it on paper. What the
// counter knows is filled in, and is stored only if the officer has worked on the form.
func askAnswers(f *visitForm) {
	questions, err := site.CompileForm(f.Call, f.procedure)
	if err != nil {
		return // the counter goes on without it
	}
	whole, posted := f.visit.Intake.Channel == dossier.Assisted && f.accepts(),
		formpage.Unprefixed(f.Values, payment.FormPrefix)
	w := formpage.Widget{
		Lang: f.Lang, Form: questions, Prefix: payment.FormPrefix, Values: questions.Posted(posted), Posted: f.Values,
		Dense:   true,
		Partial: !whole,
	}
	if id, ok := resolvedName(w, posted); ok {
		f.Grew = true
		f.GoTo(payment.FormPrefix + id)
	}
	filled, changed := fillKnown(f, w)
	used := whole || f.Values.Get(KeepControl) != "" || formpage.Typed(w.Values, filled)
	f.Grew = f.Grew || used && changed || formpage.AddsRow(f.Values)
	f.Begin(f.Lang.T("counter.form"))
	f.Part().Key = "k"
	if !whole {
		f.Part().Hint = f.Lang.T("counter.form_optional")
	}
	if len(filled) > 0 && !whole {
		f.Tick(KeepControl, "form.keep_filled")
	}
	w.Asks = moveCounts(f, w, whole)
	f.Add(site.FormField(f.Call, w))
	for _, control := range f.Part().Controls() {
		if control.Focus { // in a row that was just added
			f.GoTo(control.Name)
		}
	}
	if !whole {
		f.FoldIfEmpty()
	}
	if !used {
		f.Part().Folded, w.Values = true, nil
	}
	readVisitAnswers(f, questions, w.Values, whole)
}

// readVisitAnswers takes the values as the answers of the visit. Of a form on paper, any may be missing.
func readVisitAnswers(f *visitForm, questions *form.Form, values map[string]string, whole bool) {
	answers, problems := questions.On(f.Call.Date()).Decode(form.AsPosted(values))
	given := form.OnlyTicked(answers)
	if f.visit.Answers = answers; !whole {
		f.visit.Answers = given
	}
	if formpage.AddsRow(f.Values) {
		return
	}
	for i, fault := range site.AnswerFaults(f.Call, payment.FormPrefix, problems) {
		if id := problems[i].Field; id == "" || form.At(given, id) != "" {
			f.Faults = append(f.Faults, fault)
		} else if whole {
			f.lacks = append(f.lacks, fault)
		}
	}
}

// moveCounts moves the questions that the fee depends on to the fee. It returns which questions are left.
func moveCounts(f *visitForm, w formpage.Widget, whole bool) func(id string) bool {
	var moved []string
	for _, q := range w.Form.Fields() {
		if (q.ID == "pages" || q.ID == "copies") && len(q.Shown) == 0 && !f.procedure.Free() && f.accepts() {
			field := w.Question(q)
			f.counts, moved = append(f.counts, field), append(moved, q.ID)
			f.Need(field.Value == "" && q.Required && !whole, field.Name, "counter.no_count", field.Label)
		}
	}
	return func(id string) bool { return !slices.Contains(moved, id) }
}

// resolvedName finds a question whose typed name has become an entry of a list, which the officer has not seen yet.
func resolvedName(w formpage.Widget, posted url.Values) (id string, ok bool) {
	shown := map[string]bool{}
	for name := range posted {
		shown[site.Typed(posted, name)] = true
	}
	for _, id := range slices.Sorted(maps.Keys(w.Values)) {
		if q, _ := w.Form.Field(id); q.Kind == form.Listed && !shown[w.Values[id]] {
			return id, true
		}
	}
	return "", false
}

// fillKnown fills in what the counter knows of the people, and returns that. A draft is left as its writer brought it.
func fillKnown(f *visitForm, w formpage.Widget) (known map[string]string, changed bool) {
	if f.draft.id != "" || !formpage.AsksKnown(w.Form) {
		return nil, false
	}
	var filer *formpage.Person
	if f.whom != "self" {
		filer = new(f.filer.details())
	}
	known = formpage.Known(w.Form, f.subject.details(), filer)
	before, _ := url.ParseQuery(f.Values.Get(filledControl)) // what cannot be read counts as typed
	f.Hidden = append(f.Hidden, ui.Row{Label: filledControl, Value: form.AsPosted(known).Encode()})
	return known, formpage.Fill(w.Form, w.Values, site.TypedAll(before), known)
}

// details are what was typed of a person, then what the card says, then what a counter has checked before.
func (who Attendee) details() formpage.Person {
	p := formpage.Person{Applicant: who.Applicant, Card: who.card}
	p.Address = cmp.Or(p.Address, who.cardAddress)
	if who.filer && persons.SameName(who.Name, who.checked.Name) { // the page has no place for these
		p.Address, p.Email = cmp.Or(p.Address, who.checked.Address), who.checked.Email
	}
	return p
}

// keepCard reads the details of a scanned card, and carries them from post to post while its number stays.
func (g *Form) keepCard(prefix, scan string, card idcard.Card, who *Attendee) {
	name := prefix + "card-details"
	kept, _ := url.ParseQuery(g.Values.Get(name)) // what cannot be read is not known
	if d := idcard.ReadDetails(scan); d != (idcard.Details{}) {
		kept = url.Values{"of": {card.Identity}, "born": {d.Born}, "sex": {d.Sex}, "issued": {d.Issued}}
		if who.filer && !card.Garbled {
			kept.Set("address", card.Address)
		}
	}
	if who.Identity == "" || kept.Get("of") != who.Identity {
		return
	}
	who.card = idcard.Details{Born: kept.Get("born"), Sex: kept.Get("sex"), Issued: kept.Get("issued")}
	who.cardAddress = kept.Get("address")
	g.Hidden = append(g.Hidden, ui.Row{Label: name, Value: kept.Encode()})
}
