package web

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/filing"
	"motcua/node/form"
	"motcua/node/internal/formpage"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

// draftPages let a citizen fill in a draft, check it and submit it.
type draftPages struct {
	drafts  *office.Drafts
	explain func(ctx context.Context, c premises.Citizen, id, why string) error
	mover   *filing.Mover
	gate    *gate
	lookup  *lookup
	slots   *portalSlots
}

// maxOffices bounds the radio buttons of one page.
const maxOffices = 30

func rank(later bool) int {
	if later {
		return 1
	}
	return 0
}

// orSubmitted is citizen for the pages of a draft. Of one that was handed in meanwhile, as after going back in a
// browser, it leads to the confirmation.
func (dp *draftPages) orSubmitted(h func(*call, premises.Citizen) error) handler {
	return dp.gate.applicant(func(c *call, who premises.Citizen) error {
		err := h(c, who)
		if directory.CodeOf(err) != directory.NotFound {
			return err
		}
		code, reply, sent, e := dp.drafts.Submitted(who, c.r.PathValue("id"))
		switch {
		case !sent && dp.mover.Moved(who, c.r.PathValue("id")):
			return c.seeDone("/dossiers", "draft_moved")
		case e != nil || !sent:
			return err
		case reply:
			return c.see("/dossiers/" + code)
		case c.r.Method == http.MethodGet:
			return c.see("/submissions/" + code)
		}
		return &stop{http.StatusConflict, page.Submitted(c.l, code)}
	})
}

// open reads the draft of the address.
func (dp *draftPages) openDraft(c *call, who premises.Citizen) (view.Draft, page.Draft, error) {
	d, err := dp.drafts.View(c.r.Context(), who, c.r.PathValue("id"))
	return d, page.Draft{
		ID: d.ID, Procedure: c.in(d.Procedure.Name), Office: c.name(d.Office), Reply: d.Code,
		Code: d.Alias, Corrects: d.Corrects, FromCheck: fromCheck(c), For: subjectOf(who, d),
	}, err
}

func (dp *draftPages) draft(c *call, who premises.Citizen) error {
	d, head, err := dp.openDraft(c, who)
	if err != nil {
		return err
	}
	at := c.base() + "/drafts/" + d.ID
	out := page.Tasks{Form: page.Form{Once: newOnce()}, Draft: head, Tasks: draftTasks(c, d, at)}
	if head.Asked() {
		out.Tasks = replyTasks(c, d, at)
	}
	if err := dp.slots.tasks.fill(c, draftSlot[page.Tasks]{who, d, &out}); err != nil {
		return err
	}
	return c.show(out)
}

// draftTasks are the steps of a draft at an address.
func draftTasks(c *call, d view.Draft, at string) []page.Task {
	tasks := []page.Task{
		{Name: c.l.T("tasks.form"), URL: at + "/form", Tag: progressTag(c.l, d.FormDone, len(d.Answers) > 0)},
		{
			Name: c.l.T("tasks.papers"), URL: at + "/papers",
			Tag: progressTag(c.l, len(d.Missing) == 0, len(d.Papers) > 0),
		},
		{Name: c.l.T("tasks.check"), Tag: tag(c.l, "tasks.later", text.Quiet)},
	}
	if d.FormDone {
		tasks[2].URL, tasks[2].Tag = at+"/check", tag(c.l, "tasks.todo", text.Info)
	}
	return tasks
}

func progressTag(l text.Lang, done, begun bool) page.Tag {
	switch {
	case done:
		return tag(l, "tasks.done", text.Good)
	case begun:
		return tag(l, "tasks.partly", text.Info)
	}
	return tag(l, "tasks.todo", text.Info)
}

func (dp *draftPages) questions(c *call, who premises.Citizen) error {
	d, head, err := dp.openDraft(c, who)
	if err != nil {
		return err
	}
	f, err := compileForm(c, d.Procedure)
	if err != nil {
		return err
	}
	out := blankForm{head: head, widget: formWidget(f, d.Answers, nil)}
	if err := dp.slots.form.fill(c, draftSlot[blankForm]{who, d, &out}); err != nil {
		return err
	}
	return showQuestions(c, out.widget, d, out.head, out.filled, nil)
}

// saveLater is the button that saves a form unfinished.
const saveLater = "_later"

// showQuestions shows the form of a draft; of a reply, only what was asked for. Filled tells that it has answers which
// the citizen has not typed.
func showQuestions(
	c *call, w formpage.Widget, d view.Draft, head page.Draft, filled bool, faults []page.Problem,
) error {
	if head.Asked() {
		w = onlyWanted(c, w, d.Ask.Wants)
	} else if head.Reply == "" {
		w.Later = saveLater
	}
	field := formField(c, w).With(faults)
	if filled {
		field.Hint = c.l.T("form.filled")
	}
	return c.show(page.Questions{
		Form: page.Form{Once: newOnce(), Problems: faults}, Draft: head, Seen: w.Form.Seen(d.Answers),
		Fields: []page.Field{field},
	})
}

func (dp *draftPages) questionsDo(c *call, who premises.Citizen) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	problems, err := dp.drafts.SaveAnswers(c.r.Context(), who, c.r.PathValue("id"), v)
	if err != nil {
		return err
	}
	d, head, err := dp.openDraft(c, who)
	if err != nil {
		return err
	}
	f, err := compileForm(c, d.Procedure)
	if err != nil {
		return err
	}
	if head.Asked() {
		f = f.Amending(d.Answers, wantedIDs(d.Ask.Wants))
	}
	w, later, adds := formWidget(f, nil, v), v.Has(saveLater) && head.Reply == "", formpage.AddsRow(v)
	problems = slices.DeleteFunc(problems, func(p form.Problem) bool {
		return p.Field != "" && !p.Clash && (adds || later && !mistyped(w, p))
	})
	if len(problems) == 0 && !adds {
		return c.seeDone("/drafts/"+d.ID+afterForm(head, later), "saved")
	}
	return showQuestions(c, w, d, head, false, answerFaults(c, "", problems))
}

// mistyped tells a problem with what was typed from an answer that is still missing.
func mistyped(w formpage.Widget, p form.Problem) bool {
	q, _ := w.Form.Field(p.Field)
	return w.Values[p.Field] != "" || q.RowsIn(w.Values) > q.MaxRows
}

// afterForm is the page of a draft that follows its form.
func afterForm(head page.Draft, later bool) string {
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

// paperSlots puts files with the papers they answer, and those that answer none at the end. Where link is nil files
// are named but not linked.
func paperSlots(
	c *call, rs []directory.Requirement, files []sheet.File, link func(digest.Digest) string,
) (out []page.Slot) {
	for _, r := range rs {
		s := page.Slot{
			ID: r.ID, Name: c.in(r.Name), Count: copiesWords(c.l, r), Note: c.in(r.Note), Optional: r.Optional,
		}
		for _, f := range files {
			if f.Requirement == r.ID {
				s.Files = append(s.Files, fileRow(c.l, f, link))
			}
		}
		out = append(out, s)
	}
	other := page.Slot{ID: "other", Name: c.l.T("papers.others"), Optional: true}
	for _, f := range files {
		if f.Requirement == "" {
			other.Files = append(other.Files, fileRow(c.l, f, link))
		}
	}
	if len(other.Files) > 0 {
		out = append(out, other)
	}
	return out
}

func (dp *draftPages) check(c *call, who premises.Citizen) error {
	d, head, err := dp.openDraft(c, who)
	if err != nil {
		return err
	}
	if head.Asked() {
		return dp.checkReply(c, who, d, head, nil)
	}
	out := page.Check{
		Form: page.Form{Once: newOnce()}, Draft: head, Ready: d.FormDone && (d.Changed || !d.Corrects),
		Seen:  d.Mark,
		Slots: draftSlots(c, d),
		Today: c.due(d.IfToday, explainDue(c.l, d.IfToday, d.Explanation), false),
	}
	applicant := page.Group{
		Title: c.l.T("check.applicant"),
		Rows:  applicantRows(c.l, who.Name, who.Identity, who.Phone, who.Email, who.Address),
	}
	if who.ID.IsGuest() && !d.Corrects {
		applicant.Change = c.base() + "/guest?next=" + url.QueryEscape(c.r.URL.Path)
	}
	out.Groups = append([]page.Group{applicant},
		answerGroups(c, d.Procedure, d.Answers, c.base()+"/drafts/"+d.ID+"/form?back=check")...)
	for _, m := range d.Missing {
		out.Warnings = append(out.Warnings, c.l.T("check.missing", c.in(m.Name)))
	}
	return dp.showCheck(c, who, d, out)
}

func (dp *draftPages) showCheck(c *call, who premises.Citizen, d view.Draft, out page.Check) error {
	if err := dp.slots.check.fill(c, draftSlot[page.Check]{who, d, &out}); err != nil {
		return err
	}
	return c.show(out)
}

// submit hands the draft in. The draft is the identity of the act: sent twice it is answered with the same code.
func (dp *draftPages) submit(c *call, who premises.Citizen) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	if answered, err := dp.holdBack(c, who, v); answered || err != nil {
		return err
	}
	if !hasDetails(who) {
		return c.askWho("/sign-in")
	}
	code, err := dp.drafts.Submit(c.r.Context(), who, c.r.PathValue("id"), string(c.l))
	if err != nil {
		return dp.unsent(c, who, err)
	}
	if _, reply, _, err := dp.drafts.Submitted(who, c.r.PathValue("id")); err == nil && reply {
		return c.seeDone("/dossiers/"+code, "supplemented")
	}
	if err := dp.gate.guests.AddDossier(c.r.Context(), c.visit, who, code); err != nil {
		return err
	}
	return c.see("/submissions/" + code)
}

// holdBack shows the check again where the draft is not the one that was checked. Else it keeps what was typed there.
func (dp *draftPages) holdBack(c *call, who premises.Citizen, v url.Values) (answered bool, _ error) {
	d, head, err := dp.openDraft(c, who)
	if err != nil {
		return false, nil // it may be handed in already
	}
	if v.Has(form.SeenField) && v.Get(form.SeenField) != d.Mark {
		return true, c.seeDone("/drafts/"+d.ID+"/check", "draft_changed")
	}
	if !head.Asked() {
		return false, nil
	}
	d.Note = multiline(v, "why")
	faults := append(page.Overlong(c.l, page.LackField(c.l, d.Note)),
		faultIf(d.Note == "" && !d.Changed && len(d.Papers) == 0, "why", c.l.T("reply.nothing"))...)
	if len(faults) > 0 {
		c.path = "/drafts/" + d.ID + "/check"
		return true, dp.checkReply(c, who, d, head, faults)
	}
	return false, dp.explain(c.r.Context(), who, d.ID, d.Note)
}

// unsent words why a draft could not be handed in, where its office has no node.
func (dp *draftPages) unsent(c *call, who premises.Citizen, err error) error {
	d, e := dp.drafts.View(c.r.Context(), who, c.r.PathValue("id"))
	if e != nil {
		return err
	}
	err = dp.lookup.absent(c, d.Office, err)
	if s, ok := errors.AsType[*stop](err); ok {
		s.page.Do = c.l.T("problem.absent.filing")
	}
	return err
}

func (dp *draftPages) askDrop(c *call, who premises.Citizen) error {
	d, head, err := dp.openDraft(c, who)
	if err != nil {
		return err
	}
	return c.askForm(page.DropDraft(c.l, head, len(d.Papers)), nil)
}

func (dp *draftPages) drop(c *call, who premises.Citizen) error {
	if _, err := c.post(); err != nil {
		return err
	}
	id := c.r.PathValue("id")
	err := dp.drafts.Delete(c.r.Context(), who, id)
	if _, _, sent, _ := dp.drafts.Submitted(who, id); err != nil &&
		(sent || directory.CodeOf(err) != directory.NotFound) {
		return err
	}
	return c.seeDone("/dossiers", "drop")
}
