package portal

import (
	"maps"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/dossier/form"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/terms"
	"motcua/node/dossier/wizard"
	"motcua/node/store/env"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// filesOneself is the id of the question about the case that "for whom?" answers.
const filesOneself = "self"

func yesOrNo(yes bool) string {
	if yes {
		return "yes"
	}
	return "no"
}

// caseQuestions are the questions about a draft's case that its form does not ask. Replies and corrections have none.
func caseQuestions(c *site.Request, d query.Draft) (open, answered []ui.Field) {
	for _, q := range d.Terms.Questions {
		switch {
		case d.Code != "" || q.InForm:
		case q.Chosen != "":
			answered = append(answered, catalogue.QuestionField(c, q.Question, q.Chosen))
		case q.Open:
			open = append(open, catalogue.QuestionField(c, q.Question, ""))
		}
	}
	return open, answered
}

// caseGroups show the case. Change is the address at which it is changed, "" for none.
func caseGroups(c *site.Request, t terms.Terms, change string) []ui.Group {
	if t.Chosen() == nil {
		return nil
	}

	var rows []ui.Row
	for _, a := range t.Case.Answers {
		rows = append(rows, ui.Row{Label: c.In(a.Question), Value: c.In(a.Chosen)})
	}
	return []ui.Group{{Title: c.Lang.T("which.title"), Change: change, Rows: rows}}
}

// slotsOfCase keeps the slots of the case's documents. A slot with a file stays, so that nothing is sent unseen.
func slotsOfCase(c *site.Request, d query.Draft, all []ui.Slot) (kept []ui.Slot) {
	for _, s := range all {
		doc, ofCase := d.Terms.Document(s.ID)
		if ofCase {
			s.Count = catalogue.UseWords(c.Lang, doc)
			s.Optional = doc.Optional || doc.Typed
			s.Typed = doc.Typed && d.FormDone
			s.Shown = doc.Use == terms.Shown
		}
		if ofCase || len(s.Files) > 0 {
			kept = append(kept, s)
		}
	}
	return kept
}

// documentsThat returns the ids of some documents of a draft.
func documentsThat(d query.Draft, are func(terms.Document) bool) map[string]bool {
	ids := map[string]bool{}
	for _, doc := range d.Terms.Documents {
		ids[doc.ID] = are(doc)
	}
	return ids
}

// lacksAnyDocument tells that some document is needed, and there is none.
func lacksAnyDocument(d query.Draft) bool { return len(d.Papers) == 0 && d.Terms.NeedsSomeDocument() }

// needsNoDocument tells that a draft has no document and lacks none, as far as its case is known.
func needsNoDocument(d query.Draft) bool {
	hasList := d.Procedure.Version != localterms.Unentered
	return hasList && len(d.Missing)+len(d.Papers) == 0 && !lacksAnyDocument(d)
}

// documentsTask is the step of a draft that asks for its case and its documents.
func documentsTask(c *site.Request, d query.Draft, at string) ui.Task {
	open, _ := caseQuestions(c, d)
	done := len(open)+len(d.Missing) == 0 && !lacksAnyDocument(d)

	task := ui.Task{Name: c.Lang.T("tasks.papers"), URL: at + "/papers"}
	task.Tag = ProgressTag(c.Lang, done, len(d.Papers) > 0)
	if len(open) > 0 {
		task.Name = c.Lang.T("tasks.case")
	}
	return task
}

// checkCase adds the case to the check page of a submission, with what is still open.
func checkCase(c *site.Request, d query.Draft, page *Check) {
	open, answered := caseQuestions(c, d)
	change := ""
	if len(open)+len(answered) > 0 { // else the form says it all
		change = c.Base() + "/drafts/" + d.ID + "/papers?back=check"
	}

	page.Groups = append(page.Groups, caseGroups(c, d.Terms, change)...)
	page.OpenCase.Label = catalogue.OpenCaseWords(c, d.Terms)

	if lacksAnyDocument(d) {
		page.Warnings = append(page.Warnings, c.Lang.T("which.empty"))
	}
	if len(open) > 0 {
		page.Warnings = append(page.Warnings, c.Lang.T("which.open"))
		page.OpenCase.URL = change
	}
}

// givenCase returns the valid answers to a procedure's questions among the values of a form or an address.
func givenCase(c *site.Request, p directory.Procedure, v url.Values) wizard.Answers {
	if published, ok := c.Routes.Catalogue.Procedure(p.Code, p.Version); ok {
		p = published // an adjusted one has fewer optional documents, and so fewer questions
	}

	answers := wizard.Answers{}
	for _, q := range c.Routes.Define(p, c.Date()).Questions {
		if o, ok := q.Choice(v.Get(catalogue.AnswerPrefix + q.ID)); ok {
			answers[q.ID] = o.ID
		}
	}
	return answers
}

// saveCase adds the answers among the values to a draft. It tells whether they ask for a further document.
func (dp *draftPages) saveCase(c *site.Request, who env.Citizen, v url.Values) (asksMore bool, _ error) {
	ctx, id := c.R.Context(), c.R.PathValue("id")
	before, err := dp.drafts.View(ctx, who, id)
	if err != nil || before.Code != "" {
		return false, err
	}

	answers := map[string]string{}
	maps.Copy(answers, before.Case)
	maps.Copy(answers, givenCase(c, before.Procedure, v))
	if maps.Equal(answers, before.Case) {
		return false, nil
	}
	if err := dp.drafts.SaveCase(ctx, who, id, answers); err != nil {
		return false, err
	}

	after, err := dp.drafts.View(ctx, who, id)
	wasDue := documentsThat(before, func(doc terms.Document) bool { return doc.Due })
	return slices.ContainsFunc(after.Missing, func(r directory.Requirement) bool { return !wasDue[r.ID] }), err
}

// caseAnswers are the choices of a form that follow from what the applicant has told a guide.
func caseAnswers(c *site.Request, d query.Draft, f *form.Form) map[string]string {
	out := map[string]string{}
	if len(d.Case) == 0 {
		return out
	}

	for question, readings := range c.Routes.Define(d.Procedure, c.Date()).Rules.FromForm {
		ofAnother := func(r terms.Reading) bool { return r.Option != d.Case[question] }
		readings = slices.DeleteFunc(slices.Clone(readings), ofAnother)
		if len(readings) != 1 {
			continue
		}

		for id, values := range readings[0].When {
			if field, _ := f.Field(id); field.Kind == form.Choice && len(values) == 1 && values[0] != terms.Any {
				out[id] = values[0]
			}
		}
	}
	return out
}

// carryCase carries the answers of "Is this for me?" on to the draft.
func carryCase(c *site.Request, s StartSlot) error {
	answers := givenCase(c, s.Procedure, c.R.URL.Query())
	maps.Copy(answers, givenCase(c, s.Procedure, c.R.PostForm))
	for _, id := range sorting.Keys(answers) {
		s.Page.Case = append(s.Page.Case, ui.Row{Label: catalogue.AnswerPrefix + id, Value: answers[id]})
	}
	return nil
}

// PaperSlot is a slot with all that its template needs.
type PaperSlot struct {
	ui.Slot
	Held   []Held
	Accept string
}

// SlotsIf returns the slots that are folded away at the end of the page, or else the others.
func (p Papers) SlotsIf(folded bool) (out []PaperSlot) {
	for _, s := range p.Slots {
		unused := len(s.Files) == 0 && len(p.Held[s.ID]) == 0 && s.Error == ""
		if folded == (s.Optional && p.Spare[s.ID] && unused) {
			out = append(out, PaperSlot{s, p.Held[s.ID], p.Accept()})
		}
	}
	return out
}
