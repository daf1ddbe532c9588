package formfield

import (
	"maps"
	"slices"
	"strings"

	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
)

// Settle parts the questions of a page into those that [Pager.Told] answers, and the open ones. The pager that it
// returns has those answers as if they were saved. What the applicant has changed or erased stays open, and so does a
// place or identity document that is told in part.
func (p Pager) Settle(page int) (_ Pager, settled, open []string) {
	asked := p.Asked(page)
	if p.Told == nil || len(asked) == 0 {
		return p, nil, asked
	}

	told := p.Told(p.Saved)
	maps.DeleteFunc(told, func(id, _ string) bool { return !slices.Contains(asked, id) })
	if len(told) == 0 {
		return p, nil, asked
	}

	proposed := maps.Clone(p.Saved)
	maps.Copy(proposed, told)
	answers, problems := p.Form.Decode(form.AsPosted(proposed))
	decoded := p.Form.Values(answers) // spelled as saved answers are
	maps.DeleteFunc(decoded, func(id, _ string) bool { return told[id] == "" })

	out, reached := p, p.Reached(page)
	out.Saved = maps.Clone(p.Saved)
	for _, id := range asked {
		part := p.partOf(id)
		saved, given := prefill.Within(p.Saved, part), prefill.Within(decoded, part)
		agrees := maps.Equal(saved, given) || len(saved) == 0 && !reached
		wrong := slices.ContainsFunc(problems, func(x form.Problem) bool { return Among(x.Field, []string{part}) })
		if len(given) > 0 && agrees && !wrong {
			settled = append(settled, id)
			maps.Copy(out.Saved, given)
		}
	}
	return out, settled, out.askedBut(page, settled)
}

// partOf returns the id of the place or identity document that has a question, or else the question's own.
func (p Pager) partOf(id string) string {
	for _, q := range prefill.KnownParts(p.Form.Parts()) {
		if strings.HasPrefix(id, q.ID+".") {
			return q.ID
		}
	}
	return id
}

// Pass goes through the pages before one. It returns those with an open question, at which the applicant stops, and
// a pager that has the settled answers of the others as if they were saved.
func (p Pager) Pass(before int) (_ Pager, stops []int) {
	for page := range min(before, len(p.Pages)) {
		if settled, _, open := p.Settle(page); len(open) == 0 {
			p = settled
		} else {
			stops = append(stops, page)
		}
	}
	return p, stops
}

// Stops lists the pages with an open question.
func (p Pager) Stops() []int {
	_, stops := p.Pass(len(p.Pages))
	return stops
}
