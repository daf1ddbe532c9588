package portal

import (
	"errors"
	"net/http"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/filing"
	"motcua/node/casework/query"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/office"
	"motcua/node/store/env"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// draftPages let a citizen fill in a draft, check it and submit it.
type draftPages struct {
	drafts *office.Drafts
	mover  *filing.Mover
	auth   *site.Auth
	slots  *Slots
	guides *catalogue.GuidePages
}

// maxOffices bounds the radio buttons of one page.
const maxOffices = 30

// OrSubmitted is [site.Auth.Applicant] for the pages of a draft. If the draft was submitted meanwhile, as after going
// back in a browser, it leads to the confirmation.
func (dp *draftPages) OrSubmitted(handle site.CitizenHandler) site.Handler {
	return dp.auth.Applicant(func(c *site.Request, who env.Citizen) error {
		err := handle(c, who)
		if directory.CodeOf(err) != directory.NotFound {
			return err
		}

		code, reply, sent, errSent := dp.drafts.Submitted(who, c.R.PathValue("id"))
		switch {
		case !sent && dp.mover.Moved(who, c.R.PathValue("id")):
			return c.RedirectDone("/dossiers", "draft_moved")
		case errSent != nil || !sent:
			return err
		case reply:
			return c.Redirect("/dossiers/" + code)
		case c.R.Method == http.MethodGet:
			return c.Redirect("/submissions/" + code)
		}
		return &site.Refusal{Code: http.StatusConflict, Page: Submitted(c.Lang, code)}
	})
}

// OpenDraft reads the draft of the address.
func (dp *draftPages) OpenDraft(c *site.Request, who env.Citizen) (query.Draft, ui.Draft, error) {
	draft, err := dp.drafts.View(c.R.Context(), who, c.R.PathValue("id"))
	return draft, ui.Draft{
		ID: draft.ID, Procedure: c.Short(draft.Procedure), Office: c.OfficeName(draft.Office), Reply: draft.Code,
		Code: draft.Alias, Corrects: draft.Corrects, FromCheck: fromCheck(c), For: present.SubjectOf(who, draft),
	}, err
}

// draft lists what is done and what is left to do.
func (dp *draftPages) draft(c *site.Request, who env.Citizen) error {
	draft, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	if draft.Outdated != nil {
		return dp.showOutdated(c, draft, head)
	}

	if p, ok := dp.pages(c, who, draft, head); ok && c.HasParam(Begin) {
		first := p.stops()[0]
		p.Pager, _ = p.Pass(first)
		return p.ask(c, first)
	}

	at := c.Base() + "/drafts/" + draft.ID
	page := Tasks{Form: site.NewForm(), Draft: head, Tasks: draftTasks(c, draft, at)}
	page.KeptUntil = keptUntil(c, dp.drafts.Env, draft)
	if head.Asked() {
		page.Tasks = replyTasks(c, draft, at)
	}
	leadToPages(c, draft, &page)
	if err := dp.slots.Tasks.Fill(c, DraftSlot[Tasks]{who, draft, &page}); err != nil {
		return err
	}
	return c.Show(page)
}

// draftTasks are the steps of a draft at an address.
func draftTasks(c *site.Request, draft query.Draft, at string) []ui.Task {
	begun := len(draft.Answers) > 0
	tasks := []ui.Task{
		{Name: c.Lang.T("tasks.form"), URL: at + "/form", Tag: ProgressTag(c.Lang, draft.FormDone, begun)},
		documentsTask(c, draft, at),
		{Name: c.Lang.T("tasks.check"), Tag: site.Tag(c.Lang, "tasks.later", i18n.Quiet)},
	}
	if draft.FormDone {
		tasks[2].URL, tasks[2].Tag = at+"/check", site.Tag(c.Lang, "tasks.todo", i18n.Info)
	}
	return tasks
}

// ProgressTag words how far a task has come.
func ProgressTag(lang i18n.Lang, done, begun bool) ui.Tag {
	switch {
	case done:
		return site.Tag(lang, "tasks.done", i18n.Good)
	case begun:
		return site.Tag(lang, "tasks.partly", i18n.Info)
	}
	return site.Tag(lang, "tasks.todo", i18n.Info)
}

// check shows all that will be handed in, and when the result would be due.
func (dp *draftPages) check(c *site.Request, who env.Citizen) error {
	draft, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	if head.Asked() {
		return dp.checkReply(c, who, draft, head, nil)
	}
	if draft.Outdated != nil {
		return dp.showOutdated(c, draft, head)
	}

	page := Check{
		Form: site.NewForm(), Draft: head, Ready: draft.FormDone && (draft.Changed || !draft.Corrects),
		Seen:  checkedMark(who, draft),
		Slots: draftSlots(c, draft),
		Today: c.Due(draft.IfToday, present.ExplainDue(c.Lang, draft.IfToday, draft.Explanation), false),
	}

	applicant := ui.Group{
		Title: c.Lang.T("check.applicant"),
		Rows:  present.ApplicantRows(c.Lang, who.Name, who.Identity, who.Phone, who.Email, who.Address),
	}
	if who.ID.IsGuest() && !draft.Corrects {
		applicant.Change = c.Base() + "/guest?next=" + url.QueryEscape(c.R.URL.Path)
	}
	page.Groups = append([]ui.Group{applicant}, answersToCheck(c, draft)...)
	moveDeclaration(c, draft, &page)

	for _, paper := range draft.Missing {
		page.Warnings = append(page.Warnings, c.Lang.T("check.missing", c.In(paper.Name)))
	}
	return dp.showCheck(c, who, draft, page)
}

// moveDeclaration takes the form's declaration out of the answers, and puts it above the button that makes it.
func moveDeclaration(c *site.Request, draft query.Draft, page *Check) {
	compiled, err := site.CompileForm(c, draft.Procedure)
	if err != nil { // the draft's view has compiled the form
		return
	}
	page.Declares = c.In(prefill.Declaration(compiled).Label)

	for i, group := range page.Groups {
		page.Groups[i].Rows = slices.DeleteFunc(group.Rows, func(r ui.Row) bool { return r.Label == page.Declares })
	}
	page.Groups = slices.DeleteFunc(page.Groups, func(group ui.Group) bool { return len(group.Rows) == 0 })
}

func (dp *draftPages) showCheck(c *site.Request, who env.Citizen, draft query.Draft, page Check) error {
	page.Warnings = append(dp.contradictions(c, who, draft), page.Warnings...)
	if err := dp.slots.Check.Fill(c, DraftSlot[Check]{who, draft, &page}); err != nil {
		return err
	}
	return c.Show(page)
}

// submit hands the draft in. The draft is the identity of the act: sent twice it is answered with the same code.
func (dp *draftPages) submit(c *site.Request, who env.Citizen) error {
	posted, err := c.Post()
	if err != nil {
		return err
	}
	if answered, err := dp.holdBack(c, who, posted); answered || err != nil {
		return err
	}
	if !hasDetails(who) {
		return c.SendToSignIn("/sign-in")
	}
	if answered, err := dp.sentElsewhere(c, who); answered || err != nil {
		return err
	}

	c.Once(posted) // a second post of this form with another note is held back
	code, err := dp.drafts.Submit(c.R.Context(), who, c.R.PathValue("id"), string(c.Lang))
	if err != nil {
		return dp.unsent(c, who, err)
	}
	if _, reply, _, err := dp.drafts.Submitted(who, c.R.PathValue("id")); err == nil && reply {
		return c.RedirectDone("/dossiers/"+code, "supplemented")
	}

	if err := dp.auth.Guests.AddDossier(c.R.Context(), c.Visit, who, code); err != nil {
		return err
	}
	return c.Redirect("/submissions/" + code)
}

// holdBack shows the check again where the draft is not the one that was checked. Else it keeps what was typed there.
func (dp *draftPages) holdBack(c *site.Request, who env.Citizen, posted url.Values) (answered bool, _ error) {
	draft, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return false, nil // it may be handed in already
	}
	if posted.Has(form.SeenField) && posted.Get(form.SeenField) != checkedMark(who, draft) {
		c.NotDone()
		return true, c.RedirectDone("/drafts/"+draft.ID+"/check", "draft_changed")
	}
	if !head.Asked() {
		return false, nil
	}

	draft.Note = site.Multiline(posted, "why")
	isEmpty := draft.Note == "" && !draft.Changed && len(draft.Papers) == 0
	faults := ui.Overlong(c.Lang, LackField(c.Lang, draft.Note))
	faults = append(faults, site.FaultIf(isEmpty, "why", c.Lang.T("reply.nothing"))...)
	if len(faults) > 0 {
		c.OwnPath = "/drafts/" + draft.ID + "/check"
		return true, dp.checkReply(c, who, draft, head, faults)
	}
	return false, dp.drafts.Explain(c.R.Context(), who, draft.ID, draft.Note)
}

// unsent words why a draft could not be handed in, where its office has no node.
func (dp *draftPages) unsent(c *site.Request, who env.Citizen, err error) error {
	draft, errView := dp.drafts.View(c.R.Context(), who, c.R.PathValue("id"))
	if errView != nil {
		return err
	}

	err = c.Lookup.Absent(c, draft.Office, err)
	if refusal, ok := errors.AsType[*site.Refusal](err); ok {
		refusal.Page.Do = c.Lang.T("problem.absent.filing")
	}
	return err
}

// askDrop asks whether a draft is to be deleted.
func (dp *draftPages) askDrop(c *site.Request, who env.Citizen) error {
	draft, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	return c.AskForm(DropDraft(c.Lang, head, len(draft.Papers)), nil)
}

// drop deletes a draft. One that is gone already counts as deleted, unless it was handed in.
func (dp *draftPages) drop(c *site.Request, who env.Citizen) error {
	if _, err := c.Post(); err != nil {
		return err
	}

	id := c.R.PathValue("id")
	err := dp.drafts.Delete(c.R.Context(), who, id)
	_, _, sent, _ := dp.drafts.Submitted(who, id)
	if err != nil && (sent || directory.CodeOf(err) != directory.NotFound) {
		return err
	}
	return c.RedirectDone("/dossiers", "drop")
}
