package wordimport

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/catalogue/formbuilder"
	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

// placed is a question of the draft as the form asks it.
type placed struct {
	id      string
	box     bool
	options map[string]string // their values, by their ids in the draft
}

// keep fills the blanks of a question from one that the replaced form has.
func (b *builder) keep(q Question, t *Target) {
	part := formbuilder.Part{ID: t.question}
	as := placed{id: t.ID, box: t.IsBox(), options: map[string]string{}}
	values := idSet{}
	for _, o := range t.Options {
		values[o.Value] = 1
	}
	for _, o := range q.Options {
		if o.Target == "" && q.HasBoxes() && !as.box {
			o.Target = values.next(o.Label)
			part.Options = append(part.Options, form.Option{Value: o.Target, Label: directory.Text{VI: o.Label}})
		}
		as.options[o.ID] = o.Target
	}
	if q.About != t.About {
		part.About, part.Known = q.About, t.known()
	}
	b.parts = append(b.parts, part)
	b.placed[q.ID] = as
	b.section = "" // a question that is added behind it needs its heading again

	ids := []string{t.ID}
	if other := b.companion(t); other != nil && !q.has(wordform.Tick) {
		ids = append(ids, other.ID)
		b.parts = append(b.parts, formbuilder.Part{ID: other.ID})
	}

	q.Kind = t.printedAs(q)
	for _, tie := range q.fittingTies() {
		tie.Option = as.options[tie.Option]
		if as.box && tie.Option != wordform.Unticked {
			tie.Option = ""
		}
		b.addTie(tie, t.table, ids...)
	}
}

// companion is the question that shares the blank of a target, unless it has its own: the words for the option
// "other", or the number of a passport.
func (b *builder) companion(t *Target) *Target {
	id := t.ID + "_other"
	if b.targets.Find(id) == nil {
		id = t.ID + "_detail"
	}
	if t.line.ID != "" && t.field.Block == "identity" {
		id = join(".", t.table, t.line.ID+".passport")
	}

	if slices.ContainsFunc(b.questions, func(q Question) bool { return q.Target == id }) {
		return nil
	}
	return b.targets.Find(id)
}

// printedAs is the kind as which the blanks of a question show the target.
func (t *Target) printedAs(q Question) Kind {
	switch {
	case q.HasBoxes() || q.Kind == Box:
		return q.Kind
	case t.field.Kind == form.Date:
		return Date
	case t.isPlace():
		return Address
	}
	return Line
}

// keptBy is the question of the replaced form that fills a blank, nil for none.
func (b *builder) keptBy(q Question) *Target {
	if t := b.targets.Find(q.Target); t != nil && t.Meaning == "" {
		return t
	}
	return nil
}

// keptTable is the table of the replaced form that has other columns of a column's table, "" for none.
func (b *builder) keptTable(table string) string {
	for _, q := range b.questions {
		if t := b.keptBy(q); t != nil && strings.HasPrefix(q.ID, table+".") {
			return t.table
		}
	}
	return ""
}

// keptGroup is the group of the replaced form whose blanks stand on both sides of a question, "" for none.
func (b *builder) keptGroup(id string) string {
	before, passed := "", false
	for _, q := range b.questions {
		passed = passed || q.ID == id
		t := b.keptBy(q)
		if t == nil {
			continue
		}

		group, _, inGroup := strings.Cut(cmp.Or(t.line.ID, t.question), ".")
		switch {
		case !inGroup || t.table != "":
			group = ""
		case passed && group == before:
			return group
		}
		if passed {
			break
		}
		before = group
	}
	return ""
}

// freeID keeps an added question from taking the id of another in the replaced form, and with it that meaning.
func (b *builder) freeID(id string) string {
	taken := func(t *Target) bool { return (form.Field{ID: t.ID}).Under(id) }
	for slices.ContainsFunc(b.targets, taken) || b.root.properties()[id] != nil {
		id += "_2"
	}
	return id
}

// when is x-when for a question behind a box, nil if the form does not ask that box.
func (b *builder) when(q Question) schema {
	if q.When == nil {
		return nil
	}

	box := b.placed[q.When.Field]
	value := box.options[strings.Join(q.When.Is, "")]
	when := schema{"field": box.id, "required": q.Required}
	switch {
	case box.box:
		when["not"] = value == wordform.Unticked
	case value != "":
		when["is"] = []string{value}
	default:
		return nil
	}
	return when
}

// Untied lists the outermost parts of the replaced form that the form would not have without [Draft.Stays].
func (d Draft) Untied() []form.Field {
	if !catalogue.HasOwnForm(directory.Procedure{Form: d.Before}) {
		return nil
	}

	d.Stays = nil
	schema, _ := d.Form() // without a form nothing is listed
	return formbuilder.Gone(d.Before, schema)
}
