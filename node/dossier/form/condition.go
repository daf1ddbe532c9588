package form

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
)

// Condition holds when a field has one of some options. Without options, it holds when the field is answered or
// ticked. Not turns it round.
type Condition struct {
	Field string   `json:"field"`
	Is    []string `json:"is,omitempty"`
	Not   bool     `json:"not,omitempty"`
}

// UnmarshalJSON refuses an unknown member.
func (c *Condition) UnmarshalJSON(b []byte) error {
	type fields Condition
	return strict(b, []string{"field", "is", "not"}, (*fields)(c))
}

func (c Condition) holds(answers members) bool {
	chosen, _ := answers[c.Field].(ticks)
	if option, ok := answers[c.Field].(string); ok {
		chosen = ticks{option}
	}
	return c.among(chosen, answered(answers[c.Field]))
}

// Holds judges the condition of [Field.Shown] by what [Form.Values] gives.
func (c Condition) Holds(values map[string]string) bool {
	v := values[c.Field]
	return c.among(append(strings.Split(v, ","), v), v != "")
}

func (c Condition) among(chosen []string, answered bool) bool {
	if len(c.Is) == 0 {
		return answered != c.Not
	}
	return slices.ContainsFunc(c.Is, func(option string) bool { return slices.Contains(chosen, option) }) != c.Not
}

func (c Condition) implies(d Condition) bool {
	if c.Not || d.Not {
		return c.Field == d.Field && c.Not == d.Not && slices.Equal(c.Is, d.Is)
	}
	outside := func(option string) bool { return !slices.Contains(d.Is, option) }
	return c.Field == d.Field && (len(d.Is) == 0 || len(c.Is) > 0 && !slices.ContainsFunc(c.Is, outside))
}

// when is x-when.
type when struct {
	Field    string   `json:"field"`
	Is       []string `json:"is"`
	Not      bool     `json:"not"`
	Required bool     `json:"required"`
}

// UnmarshalJSON refuses an unknown member.
func (w *when) UnmarshalJSON(b []byte) error {
	type fields when
	return strict(b, []string{"field", "is", "not", "required"}, (*fields)(w))
}

func (r rawField) settleWhen(f *Field) error {
	if r.When == nil {
		return nil
	}
	if f.Required {
		return errors.New(`it has x-when, so it cannot be listed in required; say "required": true in x-when`)
	}
	f.Shown, f.Required = []Condition{{r.When.Field, r.When.Is, r.When.Not}}, r.When.Required
	return nil
}

// decider is the field that a condition names. It must stand before the one that depends on it: people fill in a form
// from the top, and no circle can form.
func (f *Form) decider(field Field, c Condition) (Field, error) {
	i := slices.IndexFunc(f.fields, func(x Field) bool { return x.ID == c.Field })
	if i < 0 || i >= slices.IndexFunc(f.fields, func(x Field) bool { return x.Under(field.ID) }) {
		return Field{}, fmt.Errorf("%q is no field before this one", c.Field)
	}
	for _, value := range c.Is {
		if !slices.ContainsFunc(f.fields[i].Options, func(o Option) bool { return o.Value == value }) {
			return Field{}, fmt.Errorf("%q is no option of %q", value, c.Field)
		}
	}
	settled, _ := findPart(f.parts, c.Field)
	return settled, nil
}

// chooser is the field that shows or hides another. A page without script can follow only boxes and choices.
func (f *Form) chooser(field Field, c *Condition) (Field, error) {
	c.Field = f.near(field, c.Field)
	other, err := f.decider(field, *c)
	if err == nil && other.Kind != Boolean && other.Kind != Choice && other.Kind != Ticks {
		err = fmt.Errorf("%q is no box, choice or ticks, so it cannot show or hide a field", c.Field)
	}
	return other, err
}

// settleShown lints the condition of a part. What an answer calls for is hidden when that answer's question is.
func (f *Form) settleShown(p *Field, outer []Condition) error {
	if p.applies = outer; len(p.Shown) == 0 {
		return nil
	}
	other, err := f.chooser(*p, &p.Shown[0])
	if err != nil {
		return fmt.Errorf("x-when: %w", err)
	}
	for _, c := range other.applies {
		if !p.Shown[0].Not && !slices.ContainsFunc(outer, func(o Condition) bool { return o.implies(c) }) {
			p.Shown = append(p.Shown, c)
		}
	}
	p.applies = slices.Concat(outer, p.Shown)
	return nil
}

func (f Field) appliesTo(answers members) bool {
	return !slices.ContainsFunc(f.applies, func(c Condition) bool { return !c.holds(answers) })
}

// same is x-same.
type same struct {
	As   string    `json:"as"`
	When Condition `json:"when"`
}

// UnmarshalJSON refuses an unknown member.
func (s *same) UnmarshalJSON(b []byte) error {
	type fields same
	return strict(b, []string{"as", "when"}, (*fields)(s))
}

// copied says of a field whose answer it takes, and when.
type copied struct {
	from string
	when Condition
}

func (f Field) copies(answers members) bool { return f.copy != nil && f.copy.when.holds(answers) }

// settleSame lets each part of a group copy its namesake in an earlier group, and hides it meanwhile.
func (f *Form) settleSame(g *Field) error {
	if g.copy == nil {
		return nil
	}
	c := *g.copy
	g.copy, c.from = nil, f.near(*g, c.from)
	original, _ := findPart(f.parts, c.from)
	if _, err := f.chooser(*g, &c.when); err != nil {
		return fmt.Errorf("x-same: %w", err)
	}
	if original.Kind != Group || g.Under(c.from) || f.firstUnder(c.from) > f.firstUnder(g.ID) || original.Under(g.ID) {
		return fmt.Errorf("x-same: %q is no group before this one", c.from)
	}
	var copies []*Field
	for i := range g.Parts {
		p := &g.Parts[i]
		if from, ok := original.find(c.from + p.ID[len(g.ID):]); ok && alike(*p, from) {
			p.copyFrom(from.ID, c.when)
			copies = append(copies, p)
		}
	}
	switch len(copies) {
	case 0:
		return fmt.Errorf("x-same: the group has no question in common with %q", c.from)
	case len(g.Parts):
		copies = []*Field{g}
	}
	for _, p := range copies {
		p.Shown = append(p.Shown, Condition{c.when.Field, c.when.Is, !c.when.Not})
	}
	return nil
}

func alike(a, b Field) bool {
	name := func(f Field) string { return f.ID[strings.LastIndex(f.ID, ".")+1:] }
	return a.Kind == b.Kind && a.Kind != Rows && a.List == b.List && a.copy == nil &&
		slices.EqualFunc(a.Options, b.Options, func(x, y Option) bool { return x.Value == y.Value }) &&
		slices.EqualFunc(a.Parts, b.Parts, func(x, y Field) bool { return name(x) == name(y) && alike(x, y) })
}

func (f *Field) copyFrom(id string, when Condition) {
	if f.Kind != Group {
		f.copy = &copied{id, when}
	}
	for i := range f.Parts {
		f.Parts[i].copyFrom(id+f.Parts[i].ID[len(f.ID):], when)
	}
}

// blameOriginals moves the problem of a copy, which nobody sees, to the field that it was copied from. Where
// that is not asked either, the problem is the answer that calls for the copy.
func (f *Form) blameOriginals(answers members, wrong map[string]directory.Text) {
	for _, field := range slices.Backward(f.fields) {
		p, bad := wrong[field.ID]
		if !bad || !field.copies(answers) || markOf(answers[field.ID]) != markOf(answers[field.copy.from]) {
			continue
		}
		delete(wrong, field.ID)

		blamed := field.copy.from
		original, _ := findPart(f.parts, blamed)
		if i := slices.IndexFunc(original.applies, func(c Condition) bool { return !c.holds(answers) }); i >= 0 {
			blamed = field.copy.when.Field
			p = phrase("Chỉ khai %s khi %s. Hãy sửa một trong hai câu trả lời",
				"You can say that %s only if %s. Change one of the two answers",
				f.say(field.copy.when), f.say(original.applies[i]))
		}
		if wrong[blamed].VI == "" {
			wrong[blamed] = p
		}
	}
}

// DependsOn tells whether the answer to another field, or one in a group, decides if this one must or may be answered.
func (f Field) DependsOn(id string) bool {
	names := func(c Condition) bool { return under(c.Field, id) }
	return slices.ContainsFunc(f.Shown, names) || slices.ContainsFunc(f.applies, names) ||
		slices.ContainsFunc(f.rules.conditions(), func(c *Condition) bool { return names(*c) })
}

// SayWhen words a condition: "“Hình thức nhận” là “Tài khoản”".
func (f *Form) SayWhen(c Condition) directory.Text { return f.say(c) }

func (f *Form) say(c Condition) directory.Text {
	other, _ := f.Field(c.Field)
	either := func(vi, en, notVI, notEN string, parts ...directory.Text) directory.Text {
		if c.Not {
			vi, en = notVI, notEN
		}
		return phrase(vi, en, parts...)
	}
	switch {
	case other.Kind == Boolean:
		return either("đã đánh dấu “%s”", "“%s” is ticked", "không đánh dấu “%s”", "“%s” is not ticked", other.Label)
	case len(c.Is) == 0:
		return either("đã khai “%s”", "“%s” is filled in", "không khai “%s”", "“%s” is empty", other.Label)
	}
	out := either("“%s” là “%s”", "“%s” is “%s”", "“%s” không phải “%s”", "“%s” is not “%s”",
		other.Label, other.showText(c.Is[0]))
	for _, option := range c.Is[1:] {
		out = phrase("%s hoặc “%s”", "%s or “%s”", out, other.showText(option))
	}
	return out
}
