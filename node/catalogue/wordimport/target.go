package wordimport

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
)

// Target is what can fill a blank: a question of the form that the draft replaces, or a meaning that this form lacks.
type Target struct {
	ID      string // without the number of a row, and with the detail of a time: death.time.hour
	Label   directory.Text
	Options []form.Option
	About   string       // whose card or account fills it in
	Meaning meaning.Kind // of a question that is to be added

	field    form.Field
	question string     // ID without the detail
	table    string     // that it is a column of
	line     form.Field // the group that is worded as one line, if it is a part of one
	section  string
	optional bool // it has a condition, or one of its groups has
}

// Targets are in the order of their form.
type Targets []*Target

// Find returns nil for an unknown id.
func (all Targets) Find(id string) *Target {
	if i := slices.IndexFunc(all, func(t *Target) bool { return t.ID == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// Targets lists what the draft's blanks can be tied to.
func (d Draft) Targets() (all Targets) {
	if before, err := form.Compile(d.Before); err == nil {
		all = targetsIn(before.Parts(), Target{})
	}
	if !catalogue.HasOwnForm(directory.Procedure{Form: d.Before}) { // the general form's texts mean nothing
		all = slices.DeleteFunc(all, func(t *Target) bool { return t.field.Kind != form.Integer })
	}

	has := map[string]bool{}
	for _, t := range all {
		m, _ := meaning.Of(t.ID)
		has[m.ID] = true
	}
	for _, m := range meaning.All() {
		if !has[m.ID] && kindOfMeaning[m.Kind] != "" {
			all = append(all, &Target{ID: m.ID, Label: m.Name, Meaning: m.Kind})
		}
	}
	return all
}

var kindOfMeaning = map[meaning.Kind]Kind{
	meaning.Name: Name, meaning.Identity: Identity, meaning.Born: Date, meaning.Sex: Choice, meaning.Commune: Line,
	meaning.Date: Date, meaning.Count: Number,
}

// boxOptions are what a paper's two boxes say of a question that is one box.
var boxOptions = []form.Option{
	{Value: "true", Label: directory.Text{VI: "Có", EN: "Yes"}},
	{Value: wordform.Unticked, Label: directory.Text{VI: "Không", EN: "No"}},
}

func targetsIn(parts []form.Field, outer Target) (all Targets) {
	for _, f := range parts {
		outer.section = cmp.Or(f.Section.VI, outer.section)
		t := outer
		t.ID = join(".", t.table, f.ID)
		t.field, t.question, t.Label, t.Options = f, t.ID, f.FullLabel(), f.Options
		t.About, _, _ = strings.Cut(cmp.Or(t.line.Known, f.Known), ".")
		t.optional = t.optional || slices.ContainsFunc(f.Shown, func(c form.Condition) bool { return !c.Not })

		inner := t
		inner.section = f.Label.VI
		switch {
		case f.Kind == form.Rows:
			inner.table = f.ID
		case f.Kind == form.Time:
			all = append(all, &t, t.detail("hour", "giờ"), t.detail("minute", "phút"))
		case f.Kind == form.Boolean:
			t.Options = boxOptions
			all = append(all, &t)
		case f.Kind != form.Group || f.OneLine():
			inner.line = f
			all = append(all, &t)
		}

		if !t.isPlace() {
			all = append(all, targetsIn(f.Parts, inner)...)
		}
	}
	return all
}

func (t Target) detail(name, vi string) *Target {
	t.ID += "." + name
	t.Label = directory.Text{VI: t.Label.VI + ": " + vi, EN: t.Label.In("en") + ": " + name}
	t.field.Label.VI = vi + strings.NewReplacer(" giờ", "", " phút", "").Replace(key(t.field.Label.VI))
	t.field.Kind = form.Integer
	return &t
}

func (t *Target) isPlace() bool {
	isCommune := func(p form.Field) bool { return p.Kind == form.Listed && p.ID == t.field.ID+".commune" }
	return t.field.OneLine() && slices.ContainsFunc(t.field.Parts, isCommune)
}

// IsBox tells whether the target is a single box. Its options are yes and no.
func (t *Target) IsBox() bool { return t.field.Kind == form.Boolean }

// Suits tells whether the blanks of a question can show the target.
func (t *Target) Suits(q Question) bool {
	inParts := q.has(wordform.Day) || q.has(wordform.Month)
	switch {
	case q.Column != (t.table != ""):
		return false
	case q.Kind == Box:
		return t.IsBox()
	case q.HasBoxes() && t.IsBox():
		return q.isYesOrNo()
	case q.HasBoxes():
		return t.Options != nil || t.Meaning == meaning.Sex && q.Block == "sex"
	case inParts:
		return t.field.Kind == form.Date || kindOfMeaning[t.Meaning] == Date
	}
	return !t.IsBox()
}

// HasBoxes tells whether the paper has a box for each option.
func (q Question) HasBoxes() bool { return q.Options != nil && q.has(wordform.Tick) }

func (q Question) isYesOrNo() bool {
	return len(q.Options) == 2 && key(q.Options[0].Label+" "+q.Options[1].Label) == key("có không")
}

// Fillable tells whether a card or account knows the answer. The target is the question's, nil for none.
func (q Question) Fillable(t *Target) bool {
	if t != nil && t.Meaning == "" {
		return t.known() != ""
	}
	return !q.Column && q.meant(t).fact() != ""
}

// known is what a card or account can know of the target, as x-known says it.
func (t *Target) known() string {
	_, fact, _ := strings.Cut(cmp.Or(t.line.Known, t.field.Known), ".")
	block := cmp.Or(t.line.Block, t.field.Block)
	switch {
	case t.table != "":
		return ""
	case fact != "":
		return fact
	case block == "place":
		return string(Address)
	case blockOfKind[Kind(block)] != "", block == "born", block == "sex", block == "paper":
		return block
	}
	return ""
}

// meant is the question with the kind that the meaning of a target needs.
func (q Question) meant(t *Target) Question {
	if t != nil {
		q.Kind, q.Block = kindOfMeaning[t.Meaning], string(t.Meaning)
	}
	return q
}

// Tie lets a target fill the question, and matches their options. Nil makes it an added question.
func (q *Question) Tie(t *Target) {
	if t == nil {
		q.Target = ""
		return
	}

	q.Target = t.ID
	if t.Meaning == "" {
		q.About = t.About
	}
	for i, value := range matchOptions(q.Options, t.Options) {
		q.Options[i].Target = value
	}
}
