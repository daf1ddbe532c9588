package formfield

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
)

// declarationID is the id of the box that closes a form.
const declarationID = "declaration"

// Declaration returns the box by which an applicant answers for a form, or a zero field if there is none. Online,
// nobody ticks it: its words stand above the button that sends the dossier.
func Declaration(f *form.Form) form.Field {
	q, _ := f.Field(declarationID)
	isClosing := q.Kind == form.Boolean && q.Required && len(q.Shown) == 0
	if !isClosing || len(f.Fields()) == 1 {
		return form.Field{}
	}
	return q
}

// Declare adds the [Declaration] to a post of a form.
func Declare(f *form.Form, posted url.Values) {
	if id := Declaration(f).ID; id != "" {
		posted.Set(id, "true")
	}
}

// relationOptions are the options that say what a filer is to the person concerned, by the answer to "for whom?".
var relationOptions = map[string]string{
	"child": "parent", "parent": "child", "spouse": "spouse", "grandparent": "grandchild",
	"authorised": "authorised", "employee": "authorised", "ward": "other", "representative": "other",
}

// parentOptions take the place of "parent" in the forms of a birth.
var parentOptions = map[string]string{idcard.Female: "mother", idcard.Male: "father"}

// Relation returns the requester's relation to the person concerned, as it follows from the answer to "for whom?".
// Filer is nil for "for me". It is empty where that answer does not settle it: the relation may be to the deceased,
// and a mother may register a birth "for herself".
func Relation(f *form.Form, values map[string]string, subject Person, filer *dossier.Filer) map[string]string {
	i := slices.IndexFunc(f.Fields(), func(q form.Field) bool { return meaning.Is(q.ID, meaning.Relation) })
	if i < 0 || !hasOption(f, f.Fields()[i].ID, meaning.Self) {
		return nil
	}
	q := f.Fields()[i]

	if filer == nil {
		namesAnother := !maps.Equal(OwnKnown(f, values, subject, nil), Known(f, subject, nil))
		if namesAnother || q.Options[0].Value != meaning.Self {
			return nil
		}
		return map[string]string{q.ID: meaning.Self}
	}

	option := relationOptions[filer.Relation]
	if filer.Authority.Mandate {
		option = "authorised"
	}
	if option == "parent" && !hasOption(f, q.ID, option) {
		option = parentOptions[idcard.SexOf(filer.Person.Identity)]
	}

	switch {
	case option == "":
		return nil
	case option != "other" && hasOption(f, q.ID, option):
		return map[string]string{q.ID: option}
	}
	return map[string]string{q.ID: "other", q.ID + "_other": cmp.Or(filer.As.VI, filer.Authority.Relation)}
}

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
		saved, given := within(p.Saved, part), within(decoded, part)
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
	for _, q := range knownParts(p.Form.Parts()) {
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
