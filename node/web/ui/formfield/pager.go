package formfield

import (
	"maps"
	"net/url"
	"slices"

	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
)

// Pager says which pages of a form apply with the saved answers, and what each asks. A page is named by its index.
type Pager struct {
	Form  *form.Form
	Pages []Page
	Saved map[string]string // see [form.Form.Values]
	Given map[string]bool   // the ids of questions that no page asks, because they are answered elsewhere
	Ticks []string          // the ids of the ticked shortcuts

	// Told returns the answers that the applicant has given before the form, by what is answered so far. It may be nil.
	Told func(values map[string]string) map[string]string
}

// NewPager splits a form.
func NewPager(f *form.Form, answers []byte) Pager {
	return Pager{Form: f, Pages: Split(f), Saved: f.Values(answers)}
}

// Asked returns the ids of a page's questions, without those that an answer of another page rules out. No page
// asks the [prefill.Declaration].
func (p Pager) Asked(page int) []string { return p.askedBut(page, nil) }

func (p Pager) askedBut(page int, settled []string) (ids []string) {
	if p.isLeftOut(page) {
		return nil
	}
	rulesOut := func(c form.Condition) bool { return !c.Holds(p.Saved) && !slices.Contains(ids, c.Field) }
	for _, q := range p.Pages[page].Questions {
		if !p.isGiven(q.ID) && !slices.Contains(settled, q.ID) && !slices.ContainsFunc(q.Shown, rulesOut) {
			ids = append(ids, q.ID)
		}
	}
	return ids
}

func (p Pager) isGiven(id string) bool {
	return p.Given[id] || id == prefill.DeclarationID && prefill.Declaration(p.Form).ID != ""
}

// isLeftOut tells whether a page continues an optional group that was not begun.
func (p Pager) isLeftOut(page int) bool {
	group := p.Pages[page].Optional
	return group != "" && slices.ContainsFunc(p.Pages[:page], func(earlier Page) bool {
		return earlier.Optional == group && p.decidesGroup(earlier) && len(prefill.Within(p.Saved, group)) == 0
	})
}

// MayLeaveOut tells whether somebody leaves a topic out by leaving this page empty.
func (p Pager) MayLeaveOut(page int) bool { return p.decidesGroup(p.Pages[page]) }

// decidesGroup tells whether a page begins an optional group with a question that the group cannot do without.
func (p Pager) decidesGroup(page Page) bool {
	group, _ := p.Form.Field(page.Optional)
	return !page.Continued && slices.ContainsFunc(page.Questions, func(q form.Field) bool {
		isOwn := slices.ContainsFunc(group.Parts, func(part form.Field) bool { return part.ID == q.ID })
		return isOwn && q.Required && p.hiddenBy(q) == ""
	})
}

// hiddenBy is the id of the question whose saved answer hides another, "" for none.
func (p Pager) hiddenBy(q form.Field) string {
	for _, c := range q.Shown {
		if !c.Holds(p.Saved) {
			return c.Field
		}
	}
	return ""
}

// Shown lists the pages that ask anything.
func (p Pager) Shown() (pages []int) {
	for page := range p.Pages {
		if len(p.Asked(page)) > 0 {
			pages = append(pages, page)
		}
	}
	return pages
}

// PageOf finds the page on which a question or group begins, -1 for none.
func (p Pager) PageOf(id string) int {
	return slices.IndexFunc(p.Pages, func(page Page) bool {
		return slices.ContainsFunc(page.Questions, func(q form.Field) bool { return q.Under(id) })
	})
}

// ChangedAt is the page on which the answers of a page are changed. For one that is skipped, it is the page that
// causes that.
func (p Pager) ChangedAt(page int) int {
	for page > 0 && len(p.Asked(page)) == 0 {
		cause := p.PageOf(p.hiddenBy(p.Pages[page].Questions[0]))
		if cause < 0 {
			cause = page - 1
		}
		page = cause
	}
	return page
}

// Among tells whether the name of a control, or the id of a cell, belongs to one of some questions.
func Among(name string, ids []string) bool {
	return slices.ContainsFunc(ids, form.Field{ID: name}.Under)
}

// Problems are those of the saved answers that can be fixed on a page.
func (p Pager) Problems() map[int][]form.Problem {
	_, all := p.Form.Decode(form.AsPosted(p.Saved))
	return p.ByPage(all)
}

// ByPage sorts problems by the page that asks their question. For a hidden question, it is the page that hides it.
func (p Pager) ByPage(all []form.Problem) map[int][]form.Problem {
	out := map[int][]form.Problem{}
	for page := range p.Pages {
		asked := p.Asked(page)
		for _, q := range p.Pages[page].Questions {
			for _, problem := range all {
				if !p.isGiven(q.ID) && Among(problem.Field, []string{q.ID}) {
					at := p.fixedAt(q, page, asked)
					out[at] = append(out[at], problem)
				}
			}
		}
	}
	return out
}

// fixedAt is the page on which a problem with a question of a page is fixed.
func (p Pager) fixedAt(q form.Field, page int, asked []string) int {
	if slices.Contains(asked, q.ID) {
		return page
	}
	if cause := p.hiddenBy(q); cause != "" {
		page = p.PageOf(cause)
	}
	return p.ChangedAt(page)
}

// Resume is the page at which somebody goes on: the first with a problem, or the empty pages just before it, which
// they may not have seen. A form without problems begins again. At least one page must be shown.
func (p Pager) Resume() int {
	shown, problems := p.Shown(), p.Problems()
	i := max(0, slices.IndexFunc(shown, func(page int) bool { return len(problems[page]) > 0 }))
	for i > 0 && !hasAny(p.Saved, p.Asked(shown[i])) && !hasAny(p.Saved, p.Asked(shown[i-1])) {
		i--
	}
	return shown[i]
}

// Reached tells whether a page or any later one has a saved answer.
func (p Pager) Reached(page int) bool {
	return slices.ContainsFunc(p.Shown(), func(other int) bool {
		return other >= page && hasAny(p.Saved, p.Asked(other))
	})
}

func hasAny(values map[string]string, ids []string) bool {
	return slices.ContainsFunc(ids, func(id string) bool { return len(prefill.Within(values, id)) > 0 })
}

// Without returns the saved answers as a post, without those to some questions. It has no copies either: when "same
// as" ends, one person's details must not stay in the place of another's. It has the [prefill.Declaration].
func (p Pager) Without(ids []string) url.Values {
	out := form.AsPosted(p.Saved)
	prefill.Declare(p.Form, out)
	for _, id := range p.Ticks {
		out.Set(id, "true")
	}
	maps.DeleteFunc(out, func(name string, _ []string) bool { return Among(name, ids) })
	for _, q := range p.Form.Fields() {
		if q.Copies() && p.hiddenBy(q) != "" {
			out.Del(q.ID)
		}
	}
	return out
}

// Whole makes a post of the whole form from that of a page. Whoever empties the first page of an optional group takes
// all of that group away.
func (p Pager) Whole(page int, posted url.Values) url.Values {
	asked := p.Asked(page)
	out := p.Without(asked)
	for name, values := range posted {
		if Among(name, asked) || name == form.SeenField {
			out[name] = values
		}
	}
	if at := p.Pages[page]; p.decidesGroup(at) && hasAny(p.Saved, asked) {
		values := p.Form.Posted(out)
		if !slices.ContainsFunc(at.Questions, func(q form.Field) bool { return len(prefill.Within(values, q.ID)) > 0 }) {
			maps.DeleteFunc(out, func(name string, _ []string) bool { return form.Field{ID: name}.Under(at.Optional) })
		}
	}
	form.UntickSameAs(p.Form, out, p.Saved, asked)
	return out
}

// SeeOtherPages marks the saved answers of all other pages as seen by a [Pager.Whole] post, which was made from them.
// So a page that the browser has kept may change or end the copies that were made after it was shown.
func (p Pager) SeeOtherPages(page int, whole url.Values, saved []byte) {
	seen, current := []byte(whole.Get(form.SeenField)), p.Form.Seen(saved)
	if len(seen) != len(current) {
		return
	}

	asked, questions := p.Asked(page), p.Form.Fields()
	size := len(current) / len(questions) // of one question's mark
	for i, q := range questions {
		if !slices.Contains(asked, q.ID) {
			copy(seen[i*size:], current[i*size:(i+1)*size])
		}
	}
	whole.Set(form.SeenField, string(seen))
}

// Prefilled returns the saved values, with those of a page taken from others. What is known of another page's
// questions decides nothing before that page has shown it.
func (p Pager) Prefilled(page int, filled map[string]string) map[string]string {
	asked := p.Asked(page)
	out := maps.Clone(p.Saved)
	maps.DeleteFunc(out, func(id, _ string) bool { return Among(id, asked) })
	for id, value := range filled {
		if value != "" && Among(id, asked) {
			out[id] = value
		}
	}
	return out
}
