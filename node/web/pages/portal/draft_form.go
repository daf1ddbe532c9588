package portal

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/casework/query"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// questions shows the form of a draft, filled in with what is known of the applicant.
func (dp *draftPages) questions(c *site.Request, who env.Citizen) error {
	draft, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	compiled, err := site.CompileForm(c, draft.Procedure)
	if err != nil {
		return err
	}

	page := BlankForm{Head: head, Widget: site.FormWidget(compiled, draft.Answers, nil)}
	if err := dp.slots.Form.Fill(c, DraftSlot[BlankForm]{who, draft, &page}); err != nil {
		return err
	}

	hint := ""
	if page.Filled {
		hint = strings.TrimSpace(c.Lang.T("form.filled") + " " + page.Origin)
	}
	return showQuestions(c, page.Widget, draft, page.Head, hint, nil)
}

// saveLater is the button that saves a form unfinished.
const saveLater = "_later"

// showQuestions shows the form of a draft; of a reply, only what was asked for. The hint stands above the form.
func showQuestions(
	c *site.Request, widget formfield.Widget, draft query.Draft, head ui.Draft, hint string, faults []ui.Problem,
) error {
	if head.Asked() {
		widget = present.OnlyWanted(c, widget, draft.Ask.Wants)
	} else if head.Reply == "" {
		widget.Later = saveLater
	}
	widget.Ticks = draft.Ticks

	var hidden []ui.Row
	if id := prefill.Declaration(widget.Form).ID; id != "" && !head.Asked() {
		widget.Asks = func(other string) bool { return other != id }
		hidden = ui.Hidden(id, "true")
	}

	field := site.FormField(c, widget).With(faults)
	field.Hint = cmp.Or(hint, field.Hint)
	return c.Show(Questions{
		Once: c.AnswersOnce(), Problems: faults, Draft: head, Seen: widget.Form.Seen(draft.Answers),
		Fields: []ui.Field{field}, Hidden: hidden,
	})
}

// questionsDo saves the answers. It shows the form again where one is wrong, or a row is to be added.
func (dp *draftPages) questionsDo(c *site.Request, who env.Citizen) error {
	posted, err := c.Post()
	if err != nil {
		return err
	}
	before, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	compiled, err := site.CompileForm(c, before.Procedure)
	if err != nil {
		return err
	}

	if !head.Asked() {
		prefill.Declare(compiled, posted)
	}

	noteSaved := c.SeeOwnSaves(posted, compiled.Seen(before.Answers))
	problems, err := dp.drafts.SaveAnswers(c.R.Context(), who, before.ID, posted)
	if err != nil {
		return err
	}
	draft, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	noteSaved(compiled.Seen(draft.Answers))

	if head.Asked() {
		compiled = compiled.Amending(draft.Answers, present.WantedIDs(draft.Ask.Wants))
	}
	widget := site.FormWidget(compiled, nil, posted)
	later := posted.Has(saveLater) && head.Reply == ""
	adds := formfield.AddsRow(posted)
	problems = slices.DeleteFunc(problems, func(problem form.Problem) bool {
		return problem.Field != "" && !problem.Clash && (adds || later && !mistyped(widget, problem))
	})

	notice := replacedNotice(compiled, before, draft)
	if len(problems) == 0 && !adds {
		return c.RedirectDone("/drafts/"+draft.ID+afterForm(head, later), cmp.Or(notice, "saved"))
	}
	return showQuestions(c, widget, draft, head, noticeWords(c, notice), site.AnswerFaults(c, "", problems))
}

// replacedNotice names the notice for a save that has put copies in the place of typed answers; "" for any other.
func replacedNotice(compiled *form.Form, before, after query.Draft) string {
	if len(form.Replaced(compiled, compiled.Values(before.Answers), compiled.Values(after.Answers))) == 0 {
		return ""
	}
	return "person_replaced"
}

// noticeWords words a notice for a page that answers a post itself.
func noticeWords(c *site.Request, notice string) string {
	if notice == "" {
		return ""
	}
	return c.Lang.T("notice." + notice)
}

// mistyped tells a problem with what was typed from an answer that is still missing.
func mistyped(widget formfield.Widget, problem form.Problem) bool {
	question, _ := widget.Form.Field(problem.Field)
	return widget.Values[problem.Field] != "" || question.RowsIn(widget.Values) > question.MaxRows
}

// afterForm is the page of a draft that follows its form.
func afterForm(head ui.Draft, later bool) string {
	switch {
	case later:
		return "/carry"
	case head.FromCheck:
		return "/check"
	case head.Asked():
		return "" // there may be no papers to add
	}
	return "/papers"
}
