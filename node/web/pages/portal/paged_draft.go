package portal

import (
	"net/url"

	"motcua/node/casework/query"
	"motcua/node/dossier/form"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// pagesOf splits the form of a draft. It returns false for that of a reply or correction, which is saved whole or not
// at all.
func pagesOf(c *site.Request, d query.Draft) (pagedForm, bool) {
	f, err := site.CompileForm(c, d.Procedure)
	if err != nil || d.Code != "" {
		return pagedForm{}, false // the single page reports the error
	}
	at := "/drafts/" + d.ID
	p := pagedForm{
		Pager: formfield.NewPager(f.On(c.Date()), d.Answers), draft: d,
		path: at + "/questions/", before: at, after: at + "/papers",
	}
	p.Ticks = d.Ticks
	return p, len(p.Shown()) > 0
}

// returnToCheck makes the pages lead back to the check of the draft.
func (p *pagedForm) returnToCheck() {
	p.query = url.Values{"back": {"check"}}
	p.before = "/drafts/" + p.draft.ID + "/check"
	p.after = p.before
}

func (dp *draftPages) formPage(c *site.Request, who env.Citizen) error {
	d, head, err := dp.OpenDraft(c, who)
	if err != nil {
		return err
	}
	p, ok := dp.pages(c, who, d, head)
	if !ok {
		return c.Redirect("/drafts/" + d.ID + "/form")
	}
	return p.serve(c)
}

// pages is [pagesOf] for an applicant who goes through them. On the way from the check, every question is asked.
func (dp *draftPages) pages(c *site.Request, who env.Citizen, d query.Draft, head ui.Draft) (pagedForm, bool) {
	p, ok := pagesOf(c, d)
	p.head = head
	if head.FromCheck {
		p.returnToCheck()
	} else {
		p.Told = func(values map[string]string) map[string]string { return toldAnswers(c, who, d, p.Form, values) }
	}

	if open, _ := caseQuestions(c, d); len(open) == 1 && needsNoDocument(d) && !head.FromCheck {
		p.closing = open
	}

	p.prefill = func(d query.Draft, b *BlankForm) error {
		return dp.slots.Form.Fill(c, DraftSlot[BlankForm]{who, d, b})
	}
	p.save = func(whole url.Values) (pagedForm, []form.Problem, error) {
		if _, err := dp.saveCase(c, who, c.R.PostForm); err != nil {
			return p, nil, err
		}
		problems, err := dp.drafts.SaveAnswers(c.R.Context(), who, d.ID, whole)
		if err != nil {
			return p, nil, err
		}
		saved := p
		saved.draft, err = dp.drafts.View(c.R.Context(), who, d.ID)
		saved.Saved = p.Form.Values(saved.draft.Answers)
		saved.Ticks = saved.draft.Ticks
		if open, _ := caseQuestions(c, saved.draft); len(open) == 0 && needsNoDocument(saved.draft) {
			saved.after = "/drafts/" + d.ID + "/check"
		}
		return saved, problems, err
	}
	return p, ok
}

// leadToPages lets the task of the form open its pages, and offers the single page beside it.
func leadToPages(c *site.Request, d query.Draft, out *Tasks) {
	if p, ok := pagesOf(c, d); ok && len(p.Pages) > 1 {
		out.WholeForm = out.Tasks[0].URL
		out.Tasks[0].URL = c.Base() + p.path + resumePage
	}
}

// answersToCheck shows all answers, also the copied ones. Each group links to the page that changes it.
func answersToCheck(c *site.Request, d query.Draft) (out []ui.Group) {
	p, ok := pagesOf(c, d)
	if !ok || len(p.Pages) == 1 || len(d.Answers) == 0 {
		return present.AnswerGroups(c, d.Procedure, d.Answers, c.Base()+"/drafts/"+d.ID+"/form?back=check")
	}
	p.returnToCheck()
	last := -1
	for _, r := range p.Form.Show(d.Answers) {
		page := p.PageOf(r.ID)
		continues := last >= 0 && p.Pages[last].Topic == p.Pages[page].Topic
		if !continues || page != last && p.ChangedAt(page) != p.ChangedAt(last) {
			change := c.Base() + p.address(p.ChangedAt(page))
			out = append(out, ui.Group{Title: topicOf(c, p.Pages[page], continues), Change: change})
		}
		last = page
		group := &out[len(out)-1]
		group.Rows = append(group.Rows, present.AnswerRow(c, p.Form, r))
	}
	return out
}
