package counter

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"motcua/node/base/sorting"
	"motcua/node/casework/customer"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/form/prefill"
	"motcua/node/dossier/terms"
	"motcua/node/web/pages/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui/formfield"
)

// filledControl and KeepControl name two fields beside the answers: what was filled in for the officer, and the tick
// that keeps it.
const filledControl, KeepControl = payment.FormPrefix + "_filled", payment.FormPrefix + "_keep"

// typedForm is the procedure's own form, as far as the officer has typed it.
type typedForm struct {
	formfield.Widget
	filled      map[string]string // for the officer
	onCards     map[string]string // what the cards say that were scanned into the form
	identifying []form.Field      // the questions that stand outside the folded form
	used        bool              // the officer has worked on the folded form
}

func (t *typedForm) identifies(id string) bool {
	return slices.ContainsFunc(t.identifying, func(q form.Field) bool { return q.ID == id })
}

// needsWholeForm tells that there is no form on paper.
func (f *visitForm) needsWholeForm() bool {
	return f.visit.Intake.Channel == dossier.Assisted && f.accepts() && f.wrong == nil
}

// readAnswers reads the procedure's form, and fills in what the counter knows. It returns nil for a form that cannot
// be read: the counter goes on without it.
func readAnswers(f *visitForm, d terms.Definition) *typedForm {
	questions, err := site.CompileForm(f.Call, f.procedure)
	if err != nil {
		return nil
	}

	whole := f.needsWholeForm()
	posted := formfield.Unprefixed(f.Values, payment.FormPrefix)
	scans := takeCards(f, questions, posted)
	f.scanned = len(scans) > 0
	t := &typedForm{
		Lang: f.Lang, Form: questions, Prefix: payment.FormPrefix, Values: questions.Posted(posted), Posted: f.Values,
		Dense: true, Partial: !whole}
	if id, ok := resolvedName(t.Widget, posted); ok && !f.scanned {
		f.Grew = true
		f.GoTo(payment.FormPrefix + id)
	}

	sent := maps.Clone(t.Values)
	t.filled = fillKnown(f, t.Widget)

	if !whole {
		t.identifying = slices.DeleteFunc(d.Identifying(), func(q form.Field) bool {
			return slices.ContainsFunc(q.Shown, func(c form.Condition) bool { return !c.Holds(t.Values) })
		})
	}
	presetCommune(f, t)
	keepCards(f, t, scans)
	noteCleared(f, sent, t.Values)

	folded := maps.Clone(t.Values)
	maps.DeleteFunc(folded, func(id, value string) bool {
		return t.identifies(id) || isCount(id) || value == t.onCards[id]
	})
	t.used = whole || f.Values.Get(KeepControl) != "" || prefill.Typed(folded, t.filled)

	refilled := !maps.Equal(sent, t.Values) && (t.used || prefill.Typed(t.Values, t.filled))
	f.Grew = f.Grew || refilled || formfield.AddsRow(f.Values)

	readVisitAnswers(f, questions, keptValues(f, t), whole)
	f.refuseOtherPayee(questions)
	return t
}

// keptValues are those that are stored. Of a form that has stayed folded, they are what a scanned card proves, and the
// fields outside it if the officer has typed in any.
func keptValues(f *visitForm, t *typedForm) map[string]string {
	kept := maps.Clone(t.Values)
	if !t.used {
		proved := prefill.OfCards(t.Form, f.subject.details(), f.filerDetails())
		worked := prefill.Typed(t.Values, t.filled)
		maps.DeleteFunc(kept, func(id, value string) bool {
			seen := worked && t.identifies(id) || isCount(id)
			return !seen && value != proved[id] && value != t.onCards[id]
		})
	}

	if t.Partial {
		prefill.NameNumbers(t.Form, kept)
	}
	return kept
}

// askAnswers offers the rest of the form. Only an assisted filing needs it: others bring it on paper.
func askAnswers(f *visitForm, t *typedForm) {
	if t == nil {
		return
	}

	f.Begin(f.Lang.T("counter.form"))
	f.Part().Key = "k"
	if t.Partial {
		f.Part().Hint = f.Lang.T("counter.form_optional")
	}
	if len(t.filled) > 0 && t.Partial {
		f.Tick(KeepControl, "form.keep_filled")
	}

	counts := moveCounts(f, t.Widget)
	t.Moved = t.identifies
	t.Asks = func(id string) bool { return !t.identifies(id) && !slices.Contains(counts, id) }
	f.Add(site.FormField(f.Call, t.Widget))
	f.FocusAddedRow()

	if t.Partial {
		f.FoldIfEmpty()
	}
	if !t.used {
		f.Part().Folded = true
	}
}

// readVisitAnswers takes the values as the answers of the visit. Of a form on paper, any may be missing.
func readVisitAnswers(f *visitForm, questions *form.Form, values map[string]string, whole bool) {
	answers, problems := questions.On(f.Call.Date()).Decode(form.AsPosted(values))
	given := form.OnlyTicked(answers)
	if f.visit.Answers = answers; !whole {
		f.visit.Answers = given
	}
	if formfield.AddsRow(f.Values) {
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

// isCount tells whether a question asks for a number that a fee may depend on.
func isCount(id string) bool {
	m, _ := meaning.Of(id)
	return m.Kind == meaning.Count
}

// moveCounts moves the questions that the fee depends on to the fee. It returns their ids.
func moveCounts(f *visitForm, w formfield.Widget) (moved []string) {
	if f.terms.Free() || !f.accepts() {
		return nil
	}

	for _, q := range w.Form.Fields() {
		if isCount(q.ID) && len(q.Shown) == 0 {
			field := w.Question(q)
			f.counts, moved = append(f.counts, field), append(moved, q.ID)
			f.Need(field.Value == "" && q.Required && w.Partial, field.Name, "counter.no_count", field.Label)
		}
	}
	return moved
}

// resolvedName finds a question whose typed name has become an entry of a list, which the officer has not seen yet.
func resolvedName(w formfield.Widget, posted url.Values) (id string, ok bool) {
	shown := map[string]bool{}
	for name := range posted {
		shown[site.Typed(posted, name)] = true
	}
	for _, id := range sorting.Keys(w.Values) {
		if q, _ := w.Form.Field(id); q.Kind == form.Listed && !shown[w.Values[id]] {
			return id, true
		}
	}
	return "", false
}

// fillKnown fills in what the counter knows of the people, and returns that. A draft is left as its writer brought it.
func fillKnown(f *visitForm, w formfield.Widget) map[string]string {
	if f.draft.id != "" || !prefill.AsksKnown(w.Form) {
		return nil
	}

	before, _ := url.ParseQuery(f.Values.Get(filledControl)) // what cannot be read counts as typed
	known := prefill.Refill(w.Form, w.Values, site.TypedAll(before), f.subject.details(), f.filerDetails())
	f.Hide(filledControl, form.AsPosted(known).Encode())
	return known
}

// filerDetails is nil where people hand in for themselves.
func (f *visitForm) filerDetails() *prefill.Person {
	if f.whom == "self" {
		return nil
	}
	return new(f.filer.details())
}

// details are what was typed of a person, then what the card says, then what a counter has checked before.
func (who Attendee) details() prefill.Person {
	p := prefill.Person{Applicant: who.Applicant, Card: who.card}
	p.Address = cmp.Or(p.Address, who.cardAddress)
	if who.filer && customer.SameName(who.Name, who.checked.Name) { // the page has no place for these
		p.Address, p.Email = cmp.Or(p.Address, who.checked.Address), who.checked.Email
	}
	return p
}

// cardDetails ends the name of the hidden field that carries them.
const cardDetails = "card-details"

func detailsIn(kept url.Values) idcard.Details {
	return idcard.Details{Born: kept.Get("born"), Sex: kept.Get("sex"), Issued: kept.Get("issued")}
}

// keepCard reads the details of a scanned card, and carries them from post to post while its number stays.
func (g *Form) keepCard(prefix, scan string, card idcard.Card, who *Attendee) {
	name := prefix + cardDetails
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
	who.card = detailsIn(kept)
	who.cardAddress = kept.Get("address")
	g.Hide(name, kept.Encode())
}
