package wizard

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/codelist"
	"motcua/node/dossier/form"
)

// JointForm asks the fields of several forms, each fact once.
type JointForm struct {
	Lists *codelist.Set // for the parts that are added; nil for the embedded ones
	Parts []Part

	same  [][]string
	asked map[fact][]source // the fields that ask for a fact so far
}

// fact is one thing that several forms ask for: a line of same, and where that names groups, a question in them.
type fact struct {
	line int
	rest string // of the id, after that of the group
}

// source is a question, place or paper of an earlier part.
type source struct {
	part  int
	field form.Field
}

// Part is the share of one procedure.
type Part struct {
	Procedure directory.Procedure
	// Asks are the fields that no earlier part has asked, under ids that are unique in the joint form.
	Asks []form.Field

	form    *form.Form
	fixed   map[string]string
	shared  map[string]source // by the ids of the fields that an earlier part answers
	earlier []Part

	ownNames    []string // see OwnNames
	anotherName string   // the id of the name of the person concerned: see ForAnother
}

// JointForm returns a form without parts.
func (e Event) JointForm() *JointForm { return &JointForm{same: e.Same, asked: map[fact][]source{}} }

// Add adds the form of a step, as it is filled in on a day.
func (j *JointForm) Add(s Step, p directory.Procedure, on directory.Date) error {
	f, err := form.CompileWith(p.Form, j.Lists)
	if err != nil {
		return fmt.Errorf("procedure %s: %w", p.Code, err)
	}
	part := Part{
		Procedure: p, form: f.On(on), fixed: map[string]string{}, shared: map[string]source{}, earlier: j.Parts,
	}
	var offered []form.Field
	for _, field := range f.Fields() {
		if value, ok := s.Fixed[field.ID]; ok && takes(f, field.ID, value) {
			part.fixed[field.ID] = value
			continue
		}
		key, _ := j.factOf(p, field)
		if from, ok := find(j.asked[key], func(from source) bool { return answers(from.field, field) }); ok {
			part.shared[field.ID] = from
			continue
		}
		offered = append(offered, field)
		field.ID = part.Name(field.ID)
		part.Asks = append(part.Asks, field)
	}
	for _, field := range append(offered, groupsIn(f.Parts())...) {
		if key, ok := j.factOf(p, field); ok {
			j.asked[key] = append(j.asked[key], source{len(j.Parts), field})
		}
	}
	j.castRoles(&part)
	j.Parts = append(j.Parts, part)
	return nil
}

// factOf finds the line of same that names a field, or else the nearest of its groups.
func (j *JointForm) factOf(p directory.Procedure, field form.Field) (fact, bool) {
	for id := field.ID; id != ""; id = id[:max(0, strings.LastIndex(id, "."))] {
		line := slices.IndexFunc(j.same, func(names []string) bool {
			return slices.Contains(names, id) || slices.Contains(names, p.Code+"/"+id)
		})
		if line >= 0 {
			return fact{line, field.ID[len(id):]}, true
		}
	}
	return fact{line: -1}, false
}

// groupsIn lists the groups among some parts and inside them.
func groupsIn(parts []form.Field) (out []form.Field) {
	for _, p := range parts {
		if p.Kind == form.Group {
			out = append(append(out, p), groupsIn(p.Parts)...)
		}
	}
	return out
}

// Form is the whole form of the part's procedure.
func (p Part) Form() *form.Form { return p.form }

// Fixed words the answers that follow from the event.
func (p Part) Fixed() (out []form.Row) {
	answers, _ := p.form.Decode(form.AsPosted(p.fixed)) // the other answers are missing
	said := p.form.Say(answers)
	for _, q := range p.form.Fields() {
		if p.fixed[q.ID] != "" && said[q.ID].VI != "" {
			out = append(out, form.Row{ID: q.ID, Label: q.FullLabel(), Value: said[q.ID]})
		}
	}
	return out
}

// Shares tells whether an earlier part answers a field of the form.
func (p Part) Shares(id string) bool {
	_, ok := p.shared[id]
	return ok
}

// Name makes a name that no other part has.
func (p Part) Name(id string) string {
	return strings.ReplaceAll(p.Procedure.Code, ".", "_") + "-" + id
}

// takes tells whether a form has a field and accepts the value in it.
func takes(f *form.Form, id, value string) bool {
	_, has := f.Field(id)
	_, problems := f.Decode(url.Values{id: {value}})
	return has && !slices.ContainsFunc(problems, func(p form.Problem) bool { return p.Field == id })
}

// answers tells whether one field can answer another. A tick counts only for the very words that were ticked.
func answers(from, to form.Field) bool {
	switch {
	case from.Kind == form.Boolean:
		return to.Kind == form.Boolean && from.Label.VI == to.Label.VI
	case from.Kind == form.Rows, from.List != to.List:
		return false
	case to.Kind == form.Text && (from.Kind == form.Choice || from.OneLine()):
		return true
	}
	return from.Kind == to.Kind || from.Kind == form.Integer && to.Kind == form.Number
}

// carried is the value of one field as another takes it: a choice goes by its words where the values differ.
func carried(value string, from, to form.Field) string {
	chosen, ok := find(from.Options, func(o form.Option) bool { return o.Value == value })
	if !ok {
		return value
	}
	if to.Kind == form.Text {
		return chosen.Label.VI
	}
	if same, ok := find(to.Options, func(o form.Option) bool { return o.Label.VI == chosen.Label.VI }); ok {
		return same.Value
	}
	return value
}

// Values are what the fields of the part's own form hold after a post of the joint form, as [form.Form.Posted] gives
// them. They include the fixed and the shared answers.
func (p Part) Values(posted url.Values) map[string]string {
	return p.form.Posted(p.read(posted, map[int][]byte{}))
}

// read gathers the posted values of the part's own form. Decoded holds the answers of the earlier parts read so far.
func (p Part) read(posted url.Values, decoded map[int][]byte) url.Values {
	values := url.Values{}
	for name, v := range posted {
		if id, ok := strings.CutPrefix(name, p.Name("")); ok {
			values[id] = v
		}
	}
	for id, value := range p.fixed {
		values.Set(id, value)
	}
	said := map[int]map[string]string{}
	for id, from := range p.shared {
		other := p.earlier[from.part]
		if decoded[from.part] == nil {
			decoded[from.part], _ = other.form.Decode(other.read(posted, decoded)) // that part tells its own problems
		}
		if said[from.part] == nil {
			said[from.part] = other.form.Values(decoded[from.part])
		}
		to, _ := p.form.Field(id)
		if values.Set(id, carried(said[from.part][from.field.ID], from.field, to)); from.field.OneLine() {
			values.Set(id, other.form.Say(decoded[from.part])[from.field.ID].VI)
		}
	}
	return values
}

// Answers returns the answers of the part's own form from a posted joint form, and what is wrong in the fields that
// it asks. A field may stay empty, to be filled in later. So does one whose form does not take the shared answer.
func (p Part) Answers(posted url.Values) (answers []byte, wrong []form.Problem) {
	values := form.AsPosted(p.Values(posted))
	_, problems := p.form.Decode(values)
	for _, x := range problems {
		switch {
		case x.Field == "":
			wrong = append(wrong, x)
		case !p.Shares(x.Field) && values.Get(x.Field) != "":
			wrong = append(wrong, form.Problem{Field: p.Name(x.Field), Message: x.Message})
		}
		values.Del(x.Field)
	}
	answers, _ = p.form.Decode(values)
	return answers, wrong
}
