package formbuilder

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
)

// Form is a form as an editor sees it, in one language. It does not change: a change gives the bytes of another.
type Form struct {
	tree
	compiled *form.Form
	l        i18n.Lang
}

// Open reads a form. The error is that of [form.Compile].
func Open(schema []byte, l i18n.Lang) (*Form, error) {
	compiled, err := form.Compile(schema)
	if err != nil {
		return nil, err
	}
	root, err := decode(schema)
	return &Form{tree{root}, compiled, l}, err
}

// In is the same form in another language.
func (f *Form) In(l i18n.Lang) *Form { return &Form{f.tree, f.compiled, l} }

// Compiled is the form as it is asked.
func (f *Form) Compiled() *form.Form { return f.compiled }

// Schema is the form as JSON.
func (f *Form) Schema() []byte { return encode(f.root) }

// Shared tells whether a part is a shared group, or stands in one.
func (f *Form) Shared(id string) bool {
	parent, _ := split(id)
	return id != "" && (blockOf(f.written(id)) != "" && f.Holds(id) || f.Shared(parent))
}

// Has tells whether there is a part of an id.
func (f *Form) Has(id string) bool {
	return id != "" && !slices.Contains(strings.Split(id, "."), "") && f.written(id) != nil
}

// Holds tells whether an id is that of a group or table, or "" for the form.
func (f *Form) Holds(id string) bool { return id == "" || f.Has(id) && holds(f.kind(id)) }

// AskedAs is the id under which a page asks a part, or its first question. In a table that is the first row.
func (f *Form) AskedAs(id string) string {
	for parts := f.parts(id); len(parts) > 0; parts = f.parts(id) {
		id = parts[0]
	}
	return f.inRow(id)
}

func (t tree) inRow(id string) string {
	if table := t.table(id); table != "" {
		return table + ".1" + id[len(table):]
	}
	return id
}

func (f *Form) in(t directory.Text) string { return t.In(string(f.l)) }

// maxLabel bounds a label where it only names a part, in characters. A declaration is a whole paragraph.
const maxLabel = 70

// Label names a part with the groups that hold it: "Người mẹ – Họ và tên".
func (f *Form) Label(id string) string {
	label := f.in(labelOf(f.at(id)))
	if r := []rune(label); len(r) > maxLabel {
		label = strings.TrimSpace(string(r[:maxLabel-1])) + "…"
	}
	if parent, _ := split(id); parent != "" {
		return f.Label(parent) + " – " + label
	}
	return label
}

// Item is a line of the outline.
type Item struct {
	ID, Label string
	Section   string   // the heading before it
	Facts     []string // its kind, and when and how it is asked
	Unsure    string
	Shared    bool // it is a shared block
	Parts     []Item
}

// Outline lists the parts of the form.
func (f *Form) Outline() []Item { return f.items("") }

func (f *Form) items(parent string) (out []Item) {
	for _, id := range f.parts(parent) {
		whole := f.at(id)
		out = append(out, Item{
			ID: id, Label: f.in(labelOf(whole)), Section: f.in(textOf(whole["x-section"])), Facts: f.facts(id),
			Unsure: stringOf(whole["x-unsure"]), Shared: blockOf(f.written(id)) != "", Parts: f.items(id),
		})
	}
	return out
}

func (f *Form) facts(id string) []string {
	kind := f.kind(id)
	if block := blockOf(f.written(id)); slices.Contains(blockKinds, block) {
		kind = block
	}
	out := []string{f.l.T("builder.kind." + kind)}
	if f.required(id) {
		out = append(out, f.l.T("builder.required"))
	}
	for _, role := range []string{roleWhen, roleOnlyWhen} {
		if c := f.condition(id, role); c.on != "" {
			out = append(out, f.l.T("builder.only_when", f.sayCondition(c)))
		}
	}
	if c := f.condition(id, roleRequiredWhen); c.on != "" {
		out = append(out, f.l.T("builder.required_when", f.sayCondition(c)))
	}
	if c := f.condition(id, roleSameWhen); c.on != "" {
		out = append(out, f.l.T("builder.same_when", f.Label(f.sameAs(id)), f.sayCondition(c)))
	}
	return out
}

func (t tree) sameAs(id string) string {
	if name := stringOf(objectOf(t.at(id)["x-same"])["as"]); name != "" {
		return t.near(id, name)
	}
	return ""
}

func (f *Form) sayCondition(c condition) string {
	key := "builder.if.answered"
	args := []any{f.Label(c.on)}
	if len(c.is) > 0 {
		var labels []string
		for _, value := range c.is {
			labels = append(labels, "“"+f.optionLabel(c.on, value)+"”")
		}
		key, args = "builder.if.is", append(args, strings.Join(labels, " "+f.l.T("builder.or")+" "))
	} else if f.kind(c.on) == kindBox {
		key = "builder.if.ticked"
	}
	if c.not {
		key += "_not"
	}
	return f.l.T(key, args...)
}

func (f *Form) optionLabel(id, value string) string {
	for _, o := range optionsOf(f.at(id)) {
		if o.value == value {
			return f.in(o.label)
		}
	}
	return value
}

// Doubt is what the editor should compare with the gazette. The ID is "" for the form itself.
type Doubt struct{ ID, Label, Note string }

// Doubts lists the marks of the form and its parts.
func (f *Form) Doubts() (out []Doubt) {
	for _, id := range append([]string{""}, f.below("")...) {
		if note := stringOf(f.at(id)["x-unsure"]); note != "" {
			out = append(out, Doubt{id, cmp.Or(f.Label(id), f.l.T("centre.form")), note})
		}
	}
	return out
}
