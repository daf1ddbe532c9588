package portal

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/filing"
	"motcua/node/form"
	"motcua/node/internal/catalogue/sameas"
	"motcua/node/internal/catalogue/terms"
	"motcua/node/internal/feature/search"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/formpage"
	"motcua/node/internal/ui/present"
	"motcua/node/office"
	"motcua/node/premises"
	"motcua/node/text"
	"motcua/node/view"
)

// draftPages let a citizen fill in a draft, check it and submit it.
type draftPages struct {
	drafts  *office.Drafts
	explain func(ctx context.Context, c premises.Citizen, id, why string) error
	mover   *filing.Mover
	auth    *site.Auth
	lookup  *site.Lookup
	slots   *Slots
	guides  *search.GuidePages
}

// maxOffices bounds the radio buttons of one page.
const maxOffices = 30

// OrSubmitted is [site.Auth.Applicant] for the pages of a draft. If the draft was submitted meanwhile, as after going
// back in a browser, it leads to the confirmation.
func (dp *draftPages) OrSubmitted(h func(*site.Request, premises.Citizen) error) site.Handler {
	return dp.auth.Applicant(func(c *site.Request, who premises.Citizen) error {
		err := h(c, who)
		if directory.CodeOf(err) != directory.NotFound {
			return err
		}
		code, reply, sent, e := dp.drafts.Submitted(who, c.R.PathValue("id"))
		switch {
		case !sent && dp.mover.Moved(who, c.R.PathValue("id")):
			return c.RedirectDone("/dossiers", "draft_moved")
		case e != nil || !sent:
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
func (dp *draftPages) OpenDraft(c *site.Request, who premises.Citizen) (view.Draft, ui.Draft, error) {
	d, err := dp.drafts.View(c.R.Context(), who, c.R.PathValue("id"))
	return d, ui.Draft{
		ID: d.ID, Procedure: c.Short(d.Procedure), Office: c.OfficeName(d.Office), Reply: d.Code,
		Code: d.Alias, Corrects: d.Corrects, FromCheck: fromCheck(c), For: present.SubjectOf(who, d),
	}, err
}

func (dp *draftPages) draft(c *site.Request, who premises.Citizen) error {
	d, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	if d.Outdated != nil {
		return dp.showOutdated(c, d, head)
	}

	at := c.Base() + "/drafts/" + d.ID
	out := Tasks{Form: ui.Form{Once: site.NewOnce()}, Draft: head, Tasks: draftTasks(c, d, at)}
	out.KeptUntil = keptUntil(c, dp.drafts.Premises, d)
	if head.Asked() {
		out.Tasks = replyTasks(c, d, at)
	}
	leadToPages(c, d, &out)
	if err := dp.slots.Tasks.Fill(c, DraftSlot[Tasks]{who, d, &out}); err != nil {
		return err
	}
	return c.Show(out)
}

// draftTasks are the steps of a draft at an address.
func draftTasks(c *site.Request, d view.Draft, at string) []ui.Task {
	tasks := []ui.Task{
		{Name: c.Lang.T("tasks.form"), URL: at + "/form", Tag: ProgressTag(c.Lang, d.FormDone, len(d.Answers) > 0)},
		documentsTask(c, d, at),
		{Name: c.Lang.T("tasks.check"), Tag: site.Tag(c.Lang, "tasks.later", text.Quiet)},
	}
	if d.FormDone {
		tasks[2].URL, tasks[2].Tag = at+"/check", site.Tag(c.Lang, "tasks.todo", text.Info)
	}
	return tasks
}

func ProgressTag(l text.Lang, done, begun bool) ui.Tag {
	switch {
	case done:
		return site.Tag(l, "tasks.done", text.Good)
	case begun:
		return site.Tag(l, "tasks.partly", text.Info)
	}
	return site.Tag(l, "tasks.todo", text.Info)
}

func (dp *draftPages) questions(c *site.Request, who premises.Citizen) error {
	d, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	f, err := site.CompileForm(c, d.Procedure)
	if err != nil {
		return err
	}
	out := BlankForm{Head: head, Widget: site.FormWidget(f, d.Answers, nil)}
	if err := dp.slots.Form.Fill(c, DraftSlot[BlankForm]{who, d, &out}); err != nil {
		return err
	}
	hint := ""
	if out.Filled {
		hint = strings.TrimSpace(c.Lang.T("form.filled") + " " + out.Origin)
	}
	return showQuestions(c, out.Widget, d, out.Head, hint, nil)
}

// saveLater is the button that saves a form unfinished.
const saveLater = "_later"

// showQuestions shows the form of a draft; of a reply, only what was asked for. The hint stands above the form.
func showQuestions(
	c *site.Request, w formpage.Widget, d view.Draft, head ui.Draft, hint string, faults []ui.Problem,
) error {
	if head.Asked() {
		w = present.OnlyWanted(c, w, d.Ask.Wants)
	} else if head.Reply == "" {
		w.Later = saveLater
	}
	w.Ticks = d.Ticks
	field := site.FormField(c, w).With(faults)
	field.Hint = cmp.Or(hint, field.Hint)
	return c.Show(Questions{
		Form: ui.Form{Once: c.AnswersOnce(), Problems: faults}, Draft: head, Seen: w.Form.Seen(d.Answers),
		Fields: []ui.Field{field},
	})
}

func (dp *draftPages) questionsDo(c *site.Request, who premises.Citizen) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	before, _, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	f, err := site.CompileForm(c, before.Procedure)
	if err != nil {
		return err
	}

	noteSaved := c.SeeOwnSaves(v, f.Seen(before.Answers))
	problems, err := dp.drafts.SaveAnswers(c.R.Context(), who, before.ID, v)
	if err != nil {
		return err
	}
	d, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	noteSaved(f.Seen(d.Answers))

	if head.Asked() {
		f = f.Amending(d.Answers, present.WantedIDs(d.Ask.Wants))
	}
	w, later, adds := site.FormWidget(f, nil, v), v.Has(saveLater) && head.Reply == "", formpage.AddsRow(v)
	problems = slices.DeleteFunc(problems, func(p form.Problem) bool {
		return p.Field != "" && !p.Clash && (adds || later && !mistyped(w, p))
	})

	notice := replacedNotice(f, before, d)
	if len(problems) == 0 && !adds {
		return c.RedirectDone("/drafts/"+d.ID+afterForm(head, later), cmp.Or(notice, "saved"))
	}
	return showQuestions(c, w, d, head, noticeWords(c, notice), site.AnswerFaults(c, "", problems))
}

// replacedNotice names the notice for a save that has put copies in the place of typed answers; "" for any other.
func replacedNotice(f *form.Form, before, after view.Draft) string {
	if len(sameas.Replaced(f, f.Values(before.Answers), f.Values(after.Answers))) == 0 {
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
func mistyped(w formpage.Widget, p form.Problem) bool {
	q, _ := w.Form.Field(p.Field)
	return w.Values[p.Field] != "" || q.RowsIn(w.Values) > q.MaxRows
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

func (dp *draftPages) check(c *site.Request, who premises.Citizen) error {
	d, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	if head.Asked() {
		return dp.checkReply(c, who, d, head, nil)
	}
	if d.Outdated != nil {
		return dp.showOutdated(c, d, head)
	}

	out := Check{
		Form: ui.Form{Once: site.NewOnce()}, Draft: head, Ready: d.FormDone && (d.Changed || !d.Corrects),
		Seen:  checkedMark(who, d),
		Slots: draftSlots(c, d),
		Shown: documentsThat(d, func(doc terms.Document) bool { return doc.Use == terms.Shown }),
		Today: c.Due(d.IfToday, present.ExplainDue(c.Lang, d.IfToday, d.Explanation), false),
	}
	applicant := ui.Group{
		Title: c.Lang.T("check.applicant"),
		Rows:  present.ApplicantRows(c.Lang, who.Name, who.Identity, who.Phone, who.Email, who.Address),
	}
	if who.ID.IsGuest() && !d.Corrects {
		applicant.Change = c.Base() + "/guest?next=" + url.QueryEscape(c.R.URL.Path)
	}
	out.Groups = append([]ui.Group{applicant}, answersToCheck(c, d)...)
	for _, m := range d.Missing {
		out.Warnings = append(out.Warnings, c.Lang.T("check.missing", c.In(m.Name)))
	}
	return dp.showCheck(c, who, d, out)
}

func (dp *draftPages) showCheck(c *site.Request, who premises.Citizen, d view.Draft, out Check) error {
	out.Warnings = append(dp.contradictions(c, who, d), out.Warnings...)
	if err := dp.slots.Check.Fill(c, DraftSlot[Check]{who, d, &out}); err != nil {
		return err
	}
	return c.Show(out)
}

// submit hands the draft in. The draft is the identity of the act: sent twice it is answered with the same code.
func (dp *draftPages) submit(c *site.Request, who premises.Citizen) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if answered, err := dp.holdBack(c, who, v); answered || err != nil {
		return err
	}
	if !hasDetails(who) {
		return c.SendToSignIn("/sign-in")
	}
	if answered, err := dp.sentElsewhere(c, who); answered || err != nil {
		return err
	}

	c.Once(v) // so that another note in this form is held back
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
func (dp *draftPages) holdBack(c *site.Request, who premises.Citizen, v url.Values) (answered bool, _ error) {
	d, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return false, nil // it may be handed in already
	}
	if v.Has(form.SeenField) && v.Get(form.SeenField) != checkedMark(who, d) {
		return true, c.RedirectDone("/drafts/"+d.ID+"/check", "draft_changed")
	}
	if !head.Asked() {
		return false, nil
	}
	d.Note = site.Multiline(v, "why")
	faults := append(ui.Overlong(c.Lang, LackField(c.Lang, d.Note)),
		site.FaultIf(d.Note == "" && !d.Changed && len(d.Papers) == 0, "why", c.Lang.T("reply.nothing"))...)
	if len(faults) > 0 {
		c.OwnPath = "/drafts/" + d.ID + "/check"
		return true, dp.checkReply(c, who, d, head, faults)
	}
	return false, dp.explain(c.R.Context(), who, d.ID, d.Note)
}

// unsent words why a draft could not be handed in, where its office has no node.
func (dp *draftPages) unsent(c *site.Request, who premises.Citizen, err error) error {
	d, e := dp.drafts.View(c.R.Context(), who, c.R.PathValue("id"))
	if e != nil {
		return err
	}
	err = dp.lookup.Absent(c, d.Office, err)
	if s, ok := errors.AsType[*site.Refusal](err); ok {
		s.Page.Do = c.Lang.T("problem.absent.filing")
	}
	return err
}

func (dp *draftPages) askDrop(c *site.Request, who premises.Citizen) error {
	d, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	return c.AskForm(DropDraft(c.Lang, head, len(d.Papers)), nil)
}

func (dp *draftPages) drop(c *site.Request, who premises.Citizen) error {
	if _, err := c.Post(); err != nil {
		return err
	}
	id := c.R.PathValue("id")
	err := dp.drafts.Delete(c.R.Context(), who, id)
	if _, _, sent, _ := dp.drafts.Submitted(who, id); err != nil &&
		(sent || directory.CodeOf(err) != directory.NotFound) {
		return err
	}
	return c.RedirectDone("/dossiers", "drop")
}
