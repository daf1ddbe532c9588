package portal

import (
	"cmp"
	"maps"
	"time"

	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/dossier/warning"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The ages at which the bands of the social pension's form begin.
const pensionAge, pensionAgeOfPoor = 75, 70

// domesticMarriage is the procedure of couples who have said that neither is a foreigner.
const domesticMarriage = "1.000894"

// impliedAnswers are the values that follow from what the applicant has said already, by question.
func impliedAnswers(c *site.Request, d query.Draft, f *form.Form, values map[string]string) map[string]string {
	out := map[string]string{}
	if d.Procedure.Code == domesticMarriage {
		out["wife.nationality"] = "Việt Nam"
		out["husband.nationality"] = "Việt Nam"
	}

	born := values["person.born"] // it may be a year alone
	today, _ := time.Parse(time.DateOnly, string(c.Date()))
	reached := func(age int) bool { return born != "" && born <= today.AddDate(-age, 0, 0).Format(time.DateOnly) }
	switch {
	case reached(pensionAge):
		out["pension.age"] = "from_75"
	case reached(pensionAgeOfPoor):
		out["pension.age"] = "from_70"
	}

	maps.DeleteFunc(out, func(id, _ string) bool {
		_, asked := f.Field(id)
		return !asked
	})
	return out
}

// followingAnswers are the implied answers, and those that follow from the case and from "for whom?".
func followingAnswers(
	c *site.Request, who env.Citizen, d query.Draft, f *form.Form, values map[string]string,
) map[string]string {
	out := caseAnswers(c, d, f)
	maps.Copy(out, impliedAnswers(c, d, f, values))
	if !d.For.Open() {
		subject, filer := d.For.People(who)
		maps.Copy(out, prefill.Relation(f, values, prefill.Person{Applicant: subject}, filer))
	}
	return out
}

// toldAnswers are all answers that the applicant has given before the form. Its pages do not ask for them again.
func toldAnswers(
	c *site.Request, who env.Citizen, d query.Draft, f *form.Form, values map[string]string,
) map[string]string {
	out := followingAnswers(c, who, d, f, values)
	if d.For.Open() {
		return out
	}

	subject, filer := d.For.People(who)
	var other *prefill.Person
	if filer != nil {
		other = &prefill.Person{Applicant: filer.Person}
	}
	maps.Copy(out, prefill.OwnKnown(f, values, prefill.Person{Applicant: subject}, other))
	return out
}

// prefillImplied proposes the answers that follow from earlier ones, where an unfinished form has none.
func prefillImplied(c *site.Request, s DraftSlot[BlankForm]) error {
	if w := s.Page.Widget; s.Draft.Code == "" && !s.Draft.FormDone {
		propose(w.Values, followingAnswers(c, s.Who, s.Draft, w.Form, w.Values))
	}
	return nil
}

// propose puts answers where the values have none.
func propose(values, answers map[string]string) {
	for id, answer := range answers {
		values[id] = cmp.Or(values[id], answer)
	}
}

// contradictions words what does not agree within a draft. It may be sent all the same.
func (dp *draftPages) contradictions(c *site.Request, who env.Citizen, d query.Draft) (out []string) {
	isSupplement := d.Code != "" && !d.Corrects
	f, err := site.CompileForm(c, d.Procedure)
	if err != nil || isSupplement && !d.Changed { // the draft's view has compiled the form
		return nil
	}

	s := dossier.Submission{
		Procedure: d.Procedure.Code, ProcVersion: d.Procedure.Version, Office: string(d.Office.Code),
		At: c.Now().UnixMilli(), Answers: d.Answers, Chosen: d.Case,
	}
	if !isSupplement { // which does not say for whom its dossier is
		s.Applicant, s.Filer = d.For.People(who)
	}
	for _, w := range warnings.Contradictions(c.R.Context(), dp.drafts.Ledger, s) {
		if w.Kind == warnings.TwoNames { // the desk's sentence speaks of other dossiers
			out = append(out, c.Lang.T("check.two_names", w.Facts[0]))
		} else {
			out = append(out, ui.WarningsOf(c.Lang, warning.List{w}).Lines...)
		}
	}

	given := f.Values(d.Answers)
	implied := impliedAnswers(c, d, f, given)
	for _, id := range sorting.Keys(implied) {
		if q, _ := f.Field(id); given[id] != "" && given[id] != implied[id] {
			out = append(out, c.Lang.T("check.contradicts", c.In(q.FullLabel())))
		}
	}
	return out
}
