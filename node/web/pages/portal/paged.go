package portal

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/node/casework/query"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// pagedForm is the form of a draft, asked one topic a page. Its paths do not have the language.
type pagedForm struct {
	formfield.Pager
	draft query.Draft
	head  ui.Draft

	path          string     // the number of a page follows it, from 1
	query         url.Values // of every page
	before, after string     // where the first page leads back to, and the last one on

	// closing is the last open question about the case. The last page asks it, to spare the page of documents.
	closing []ui.Field

	// prefill adds what is known of the people. Only a post saves any of that.
	prefill func(query.Draft, *BlankForm) error
	// save takes a post of the whole form, and returns the form as it is afterwards.
	save func(url.Values) (pagedForm, []form.Problem, error)
}

// What may stand in the place of a page's number.
const (
	resumePage = "resume"
	lastPage   = "last"
)

// The flags in the address of a page.
const (
	showProblems = "problems" // it says at once which answers it lacks
	showSettled  = "all"      // it asks also what the applicant has told before
)

func (p pagedForm) address(page int, flags ...string) string {
	query := url.Values{}
	maps.Copy(query, p.query)
	for _, flag := range flags {
		query.Set(flag, "1")
	}
	return strings.TrimSuffix(p.path+strconv.Itoa(page+1)+"?"+query.Encode(), "?")
}

// serve shows or saves the page of the address. From one that does not apply, it leads to one that does.
func (p pagedForm) serve(c *site.Request) error {
	name := c.R.PathValue("page")
	number, _ := strconv.Atoi(name) // no page has the number 0
	p.Pager, _ = p.Pass(number - 1)

	shown := p.Shown()
	switch {
	case len(shown) == 0 && name == lastPage:
		return c.Redirect(p.before)
	case len(shown) == 0:
		return c.Redirect(p.after)
	case name == lastPage:
		stops := p.stops()
		return c.Redirect(p.address(stops[len(stops)-1]))
	case !slices.Contains(shown, number-1) && c.R.Method == http.MethodPost:
		return c.RedirectDone(p.address(p.resume()), "page_gone")
	case !slices.Contains(shown, number-1):
		return c.Redirect(p.address(p.resume()))
	case c.R.Method == http.MethodPost:
		return p.take(c, number-1)
	}
	return p.ask(c, number-1)
}

// stops are the pages that the applicant is led through. A form without an open question still shows its first page.
func (p pagedForm) stops() []int {
	if stops := p.Stops(); len(stops) > 0 {
		return stops
	}
	return p.Shown()[:1]
}

// resume is the stop at which somebody goes on.
func (p pagedForm) resume() int {
	passed, stops := p.Pass(len(p.Pages))
	page := passed.Resume()
	if i, _ := slices.BinarySearch(stops, page); i < len(stops) {
		return stops[i]
	}
	return page
}

func (p pagedForm) ask(c *site.Request, page int) error {
	settled, _, _ := p.Settle(page)
	blank := BlankForm{Head: p.head, Widget: formfield.Widget{Form: p.Form, Values: maps.Clone(settled.Saved)}}
	draft := p.draft
	draft.FormDone = draft.FormDone && p.Reached(page) // answers are valid early if the later questions are optional
	if err := p.prefill(draft, &blank); err != nil {
		return err
	}

	p.head = blank.Head
	w := blank.Widget
	w.Values = p.Prefilled(page, w.Values)
	out := p.render(c, page, w, slices.DeleteFunc(p.Problems()[page], func(problem form.Problem) bool {
		return p.Saved[problem.Field] == "" && !c.HasParam(showProblems)
	}))
	if prefill.Typed(w.Values, settled.Saved) {
		out.Field.Hint = strings.TrimSpace(c.Lang.T("form.filled") + " " + blank.Origin)
	}
	return c.Show(out)
}

func (p pagedForm) take(c *site.Request, page int) error {
	posted, err := c.Post()
	if err != nil {
		return err
	}
	noteSaved := c.SeeOwnSaves(posted, p.Form.Seen(p.draft.Answers))
	whole := p.Whole(page, posted)
	p.SeeOtherPages(page, whole, p.draft.Answers)
	saved, problems, err := p.save(whole)
	if err != nil {
		return err
	}
	noteSaved(p.Form.Seen(saved.draft.Answers))

	all := slices.Clone(problems)
	w := site.FormWidget(p.Form, nil, whole)
	w.Posted = posted
	asked, later, adds := p.Asked(page), posted.Has(saveLater), formfield.AddsRow(posted)
	problems = slices.DeleteFunc(problems, func(x form.Problem) bool {
		canWait := adds || later && !mistyped(w, x) || !formfield.Among(x.Field, asked)
		return x.Field != "" && !x.Clash && canWait
	})

	notice := replacedNotice(p.Form, p.draft, saved.draft)
	switch {
	case len(problems) > 0 || adds:
		p.draft = saved.draft
		p.Saved = saved.Saved
		out := p.render(c, page, w, problems)
		out.Field.Hint = cmp.Or(noticeWords(c, notice), out.Field.Hint)
		return c.Show(out)
	case later:
		return c.RedirectDone("/drafts/"+p.draft.ID+"/carry", cmp.Or(notice, "saved"))
	}

	// A crash here leaves the pages that are passed over unsaved. The next page that is saved has their answers.
	if passed := saved.passAfter(page); passed != nil {
		if saved, all, err = p.save(passed); err != nil {
			return err
		}
		noteSaved(p.Form.Seen(saved.draft.Answers))
	}
	if next, ok := saved.next(page, p.Pager, saved.ByPage(all)); ok {
		return c.RedirectDone(next, notice)
	}
	return c.RedirectDone(saved.after, cmp.Or(notice, "saved"))
}

// passAfter returns the post that saves the settled pages between a page and the next stop, nil if there are none.
func (p pagedForm) passAfter(page int) url.Values {
	stops := append(p.Stops(), len(p.Pages))
	next, _ := slices.BinarySearch(stops, page+1)
	passed, _ := p.Pass(stops[next])
	if maps.Equal(passed.Saved, p.Saved) {
		return nil
	}

	whole := passed.Without(nil)
	whole.Set(form.SeenField, p.Form.Seen(p.draft.Answers))
	return whole
}

// next is the address of the page that follows a saved one. On the way back to the check, that is only a page which
// the change has given further questions, other answers or a problem. At the end come earlier pages that still have a
// problem.
func (p pagedForm) next(page int, before formfield.Pager, problems map[int][]form.Problem) (string, bool) {
	for _, other := range p.Stops() {
		had := before.Asked(other)
		changed := slices.ContainsFunc(p.Asked(other), func(id string) bool {
			return !slices.Contains(had, id) || p.Saved[id] != before.Saved[id]
		})
		if other > page && (!p.head.FromCheck || changed || len(problems[other]) > 0) {
			return p.address(other), true
		}
	}
	for _, other := range p.Shown() {
		if len(problems[other]) > 0 {
			return p.address(other, showProblems), true
		}
	}
	return "", false
}

func (p pagedForm) render(c *site.Request, page int, w formfield.Widget, problems []form.Problem) FormPage {
	known, settled, open := p.Settle(page)
	isSettled := func(x form.Problem) bool { return formfield.Among(x.Field, settled) }
	action, query := p.address(page), c.R.URL.Query()
	if query.Has(showSettled) || query.Has(showProblems) || slices.ContainsFunc(problems, isSettled) {
		settled, open = nil, p.Asked(page)
	}
	if query.Has(showSettled) {
		action = p.address(page, showSettled)
	}

	w.Asks = func(id string) bool { return slices.Contains(open, id) }
	w.Ticks = p.draft.Ticks
	w.Page = &p.Pages[page]
	faults := site.AnswerFaults(c, "", problems)

	stops := p.Stops()
	i, isStop := slices.BinarySearch(stops, page)
	continues := i > 0 && p.Pages[stops[i-1]].Topic == w.Page.Topic
	out := FormPage{
		Once: c.AnswersOnce(), Problems: faults, Draft: p.head, Heading: topicOf(c, *w.Page, continues),
		Back: c.Base() + p.before, Action: c.Base() + action, Number: i + 1,
		Field: site.FormField(c, w).With(faults), Seen: p.Form.Seen(p.draft.Answers),
	}
	if isStop && !p.head.FromCheck {
		out.Count = len(stops)
	}
	if i == len(stops)-1 {
		out.Case = p.closing
	}
	if len(settled) > 0 {
		out.Settled = settledAnswers(c, known, settled)
		out.Settled.Change = c.Base() + p.address(page, showSettled)
	}

	if name := p.givenName(w.Page.Questions[0].ID); name != "" {
		out.Heading += ": " + name
	}
	if i == 0 {
		out.About = out.Field.Nest.About
	} else if !p.head.FromCheck {
		out.Back = c.Base() + p.address(stops[i-1])
	}
	out.Field.Nest.About = nil
	out.Optional = p.MayLeaveOut(page)
	return out
}

// settledAnswers words some answers of a pager, and makes the hidden fields that post them.
func settledAnswers(c *site.Request, p formfield.Pager, ids []string) (out Settled) {
	for _, id := range ids {
		out.Hidden = append(out.Hidden, ui.Row{Label: id, Value: p.Saved[id]})
	}

	answers, _ := p.Form.Decode(form.AsPosted(p.Saved))
	for _, row := range p.Form.Show(answers) {
		if slices.ContainsFunc(ids, func(id string) bool { return form.Field{ID: id}.Under(row.ID) }) {
			out.Rows = append(out.Rows, present.AnswerRow(c, p.Form, row))
		}
	}
	return out
}

// givenName is the name of the person whom a question is about, if an earlier form gave it and so no page shows it.
func (p pagedForm) givenName(question string) string {
	group, _, _ := strings.Cut(question, ".")
	if id := group + ".name"; p.Given[id] {
		return p.Saved[id]
	}
	return ""
}

func topicOf(c *site.Request, page formfield.Page, continues bool) string {
	topic := cmp.Or(c.In(page.Topic), c.Lang.T("questions.title"))
	if continues {
		return c.Lang.T("paged.continued", topic)
	}
	return topic
}
