package wordimport

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/catalogue/formbuilder"
	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

// schema is a piece of a form, as package form describes it.
type schema map[string]any

func vietnamese(s string) schema { return schema{"vi": clip(oneLine(s), maxText)} }

func object() schema {
	return schema{"type": "object", "additionalProperties": false, "properties": schema{}}
}

func (s schema) properties() schema { return s["properties"].(schema) }

// put adds a property to an object, behind those that it has.
func (s schema) put(id string, property schema, required bool) {
	property["x-order"] = len(s.properties()) + 1
	s.properties()[id] = property
	if required {
		s.require(id)
	}
}

func (s schema) require(id string) {
	if all, _ := s["required"].([]string); !slices.Contains(all, id) {
		s["required"] = append(all, id)
	}
}

func (q Question) isAsked() bool { return q.Mark != LeftOut && !strings.HasPrefix(q.ID, "@") }

func (d Draft) asked() []Question {
	return slices.DeleteFunc(slices.Clone(d.Questions), func(q Question) bool { return !q.isAsked() })
}

// Form is the form of all questions that are not left out. It prints into the draft's file.
//
// With more than [form.MaxFields] questions each section becomes a group, whose id stands before theirs.
// It fails with [ErrNoBlanks] if nothing is asked, and with [ErrTooMany] past the bounds of a form.
func (d Draft) Form() (json.RawMessage, error) {
	asked := d.asked()
	if len(asked) == 0 {
		return nil, ErrNoBlanks
	}

	b := builder{
		root: object(), tables: map[string]table{}, questions: asked, targets: d.Targets(), placed: map[string]placed{},
	}
	b.grouped = len(asked) > form.MaxFields
	b.within = b.root
	for _, q := range d.Questions {
		if q.isAsked() {
			b.add(q)
		} else if q.Mark != LeftOut {
			b.ties = append(b.ties, q.Ties...)
		}
	}
	b.root["x-print"] = schema{"original": wordform.Original{File: d.File, Ties: b.ties}}
	for keyword, text := range map[string]string{"title": d.Title, "x-source": d.Source} {
		if text != "" {
			b.root[keyword] = clip(text, maxText)
		}
	}
	out, err := json.Marshal(b.root)
	if err != nil {
		return nil, err
	}
	out, err = directory.WithBlocks(out)
	if err != nil {
		return nil, err
	}
	long := slices.ContainsFunc(asked, func(q Question) bool { return len(q.Options) > form.MaxOptions })
	if long || len(out) > directory.MaxForm || b.fields > form.MaxInAll || len(b.root.properties()) > form.MaxFields {
		return nil, ErrTooMany
	}

	for _, id := range d.Stays {
		b.parts = append(b.parts, formbuilder.Part{ID: id})
	}
	if slices.ContainsFunc(b.parts, func(p formbuilder.Part) bool { return !p.Added }) {
		out, err = formbuilder.Graft(d.Before, out, b.parts)
		if errors.Is(err, formbuilder.ErrTooLarge) {
			return nil, ErrTooMany
		}
		return out, err
	}

	if err := form.Lint(out); err != nil {
		return nil, err
	}
	return out, nil
}

// builder puts questions into a form, in their order.
type builder struct {
	root, within schema
	grouped      bool
	group        string // the id of within, "" for the root
	section      string
	afterTable   bool // a table ends its section
	tables       map[string]table
	ties         []wordform.Tie
	fields       int

	questions []Question // that are asked
	targets   Targets
	parts     []formbuilder.Part // in the order of the paper
	placed    map[string]placed  // by the ids in the draft
}

type table struct {
	row schema
	id  string
}

// partsOfBlock counts the fields inside the shared blocks that are groups.
var partsOfBlock = map[string]int{"place": 4, "paper": 5}

func (b *builder) add(q Question) {
	if t := b.keptBy(q); t != nil {
		b.keep(q, t)
		return
	}

	q = q.meant(b.targets.Find(q.Target))
	var table, id string
	if name, column, isColumn := strings.Cut(q.ID, "."); isColumn {
		table, id = b.addColumn(q, name, column)
	} else {
		id = b.addQuestion(q)
	}
	b.fields += 1 + partsOfBlock[q.block()]

	as := placed{id: id, box: q.Kind == Box, options: map[string]string{}}
	for _, o := range q.Options {
		if q.Kind == Choice || q.Kind == Ticks {
			as.options[o.ID] = o.ID
		}
	}
	b.placed[q.ID] = as

	for _, t := range q.fittingTies() {
		b.addTie(t, table, id)
	}
}

// addTie lets a blank show some questions of the form. Columns get the number of the blank's row.
func (b *builder) addTie(t wordform.Tie, table string, ids ...string) {
	_, row := t.Row()
	t.ID = ""
	for _, id := range ids {
		if table != "" {
			id = fmt.Sprintf("%s.%d%s", table, row, id[len(table):])
		}
		t.ID = join(",", t.ID, id)
	}
	b.ties = append(b.ties, t)
}

// addQuestion returns the question's id in the form.
func (b *builder) addQuestion(q Question) string {
	property, when := q.property(), b.when(q)
	if when != nil {
		property["x-when"], q.Required = when, false
	}

	switch group := b.keptGroup(q.ID); {
	case q.Target != "" && b.root.properties()[q.Target] != nil: // an earlier blank has the same meaning
		return q.Target
	case q.Target != "" && b.grouped: // in a group it would lose its meaning
		b.group = ""
		return b.putOutermost(q.Target, property, q.Required)
	case q.Target == "" && group != "" && when == nil:
		return b.putOutermost(b.freeID(group+"."+q.ID), property, q.Required)
	}
	return b.place(cmp.Or(q.Target, b.freeID(q.ID)), property, q.Section, q.Required)
}

// addColumn returns the ids of the table and the column in the form.
func (b *builder) addColumn(q Question, name, column string) (table, id string) {
	if kept := b.keptTable(name); kept != "" {
		return kept, b.putOutermost(b.freeID(kept+"."+column), q.property(), q.Required)
	}

	t := b.table(name, q)
	t.row.put(column, q.property(), q.Required)
	return t.id, t.id + "." + column
}

// putOutermost adds a part to the root. [formbuilder.Graft] moves it into the kept group or table that its id names.
func (b *builder) putOutermost(id string, property schema, required bool) string {
	b.root.put(id, property, required)
	b.parts = append(b.parts, formbuilder.Part{ID: id, Added: true})
	return id
}

// table returns the table of a column. The first column adds it to the form.
func (b *builder) table(id string, q Question) table {
	if _, ok := b.tables[id]; !ok {
		row := object()
		label := vietnamese(cmp.Or(q.Table, unnamedTable))
		property := schema{"type": "array", "maxItems": form.MaxRows, "items": row, "x-label": label}
		letIn := func(c Question) bool { return c.Statistics && strings.HasPrefix(c.ID, id+".") }
		if !slices.ContainsFunc(b.questions, letIn) { // the number of rows tells something too
			property["x-sensitive"] = true
		}
		b.tables[id] = table{row, b.place(b.freeID(id), property, q.Section, false)}
		b.fields++
	}
	return b.tables[id]
}

// place adds a question or table under its heading. Without one it stays under the heading before.
// It returns the id in the form.
func (b *builder) place(id string, property schema, section string, required bool) string {
	section = cmp.Or(oneLine(section), b.section)
	switch {
	case b.grouped && (section != b.section || b.group == "" || len(b.within.properties()) == form.MaxFields):
		b.group = b.freeID(fmt.Sprintf("phan_%d", len(b.root.properties())+1))
		b.within = object()
		b.within["x-label"] = vietnamese(cmp.Or(section, firstSection))
		b.putOutermost(b.group, b.within, false)
		b.fields++
	case !b.grouped && section != "" && (section != b.section || b.afterTable):
		property["x-section"] = vietnamese(section)
	}
	b.section = section
	b.afterTable = property["maxItems"] != nil
	if !b.grouped {
		return b.putOutermost(id, property, required)
	}

	b.within.put(id, property, required)
	if required {
		b.root.require(b.group)
	}
	return b.group + "." + id
}
