package form

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
)

// On returns the form as it is filled in on a day. A form without a day checks no bound by today.
func (f *Form) On(day directory.Date) *Form {
	out := *f
	out.day = day
	return &out
}

// Amending returns the form for correcting some of the answers that were handed in, or all those of some groups. The
// others stay exactly as they are and cause no problem, for the person cannot change them.
func (f *Form) Amending(answers []byte, ids []string) *Form {
	out := *f
	known := f.members(answers)
	out.fixed = members{}
	for _, field := range f.fields {
		if !slices.ContainsFunc(ids, field.Under) {
			out.fixed[field.ID] = known[field.ID]
		}
	}
	return &out
}

func (f *Form) isFixed(id string) bool {
	_, ok := f.fixed[id]
	return ok
}

// ruleCheck checks the rules of one set of answers. It passes over answers that are wrong already, so that one slip
// gives one message.
type ruleCheck struct {
	form    *Form
	answers members
	wrong   map[string]directory.Text // by id
}

func (c ruleCheck) run() {
	for _, field := range c.form.fields {
		if !field.appliesTo(c.answers) {
			continue
		}
		c.conditions(field)
		for _, id := range field.rules.NotAfter {
			c.bound(field, id, later)
		}
		for _, id := range field.rules.NotBefore {
			c.bound(field, id, earlier)
		}
	}
}

func (c ruleCheck) sound(id string) bool { return c.wrong[id].VI == "" }

func (c ruleCheck) conditions(field Field) {
	need, only, given := field.rules.RequiredWhen, field.rules.OnlyWhen, answered(c.answers[field.ID])
	switch {
	case need != nil && !given && c.sound(need.Field) && need.holds(c.answers):
		c.wrong[field.ID] = phrase("Cần khai “%s” khi %s", "“%s” is needed when %s",
			field.FullLabel(), c.form.say(*need))
	case only != nil && given && c.sound(only.Field) && !only.holds(c.answers):
		c.wrong[field.ID] = phrase("Để trống “%s”, trừ khi %s", "Leave “%s” empty unless %s",
			field.FullLabel(), c.form.say(*only))
	}
}

// The sides of a bound, as strings.Compare gives them.
const (
	earlier = -1
	later   = +1
)

// bound refuses a date on one side of today or of another date. A partial date is compared as far as it goes.
func (c ruleCheck) bound(field Field, id string, side int) {
	own, limit := c.date(field.ID), c.date(id)
	other, _ := c.form.Field(id)
	name := other.FullLabel()
	if id == today {
		limit, name = string(c.form.day), directory.Text{VI: "hôm nay", EN: "today"}
	}
	n := min(len(own), len(limit))
	switch {
	case strings.Compare(own[:n], limit[:n]) != side:
	case c.form.isFixed(field.ID) && id != today:
		c.wrong[id] = outOfBound(name, -side, field.FullLabel(), own)
	default:
		c.wrong[field.ID] = outOfBound(field.FullLabel(), side, name, limit)
	}
}

// date is an answer as yyyy-mm-dd, yyyy-mm or yyyy, empty if it is missing or wrong.
func (c ruleCheck) date(id string) string {
	if c.answers[id] == nil || !c.sound(id) {
		return ""
	}
	return fmt.Sprint(c.answers[id])
}

func outOfBound(label directory.Text, side int, other directory.Text, limit string) directory.Text {
	name, day := about(other, "%s", "%s"), Field{Kind: Date}.showText(limit)
	if side == later {
		return phrase("%s không được sau %s (%s)", "%s must not be after %s (%s)", label, name, day)
	}
	return phrase("%s không được trước %s (%s)", "%s must not be before %s (%s)", label, name, day)
}

// whenToAnswer words the conditions of a field for its hint: without a script, a page shows all fields at once.
func (f *Form) whenToAnswer(r rules) directory.Text {
	need, only := r.RequiredWhen, r.OnlyWhen
	switch {
	case need == nil && only == nil:
		return directory.Text{}
	case only == nil:
		return phrase("Bắt buộc khi %s", "Required when %s", f.say(*need))
	case need == nil:
		return phrase("Chỉ khai khi %s", "Only when %s", f.say(*only))
	case only.implies(*need):
		return phrase("Bắt buộc khi %s; nếu không thì để trống", "Required when %s; else leave it empty", f.say(*need))
	}
	return phrase("Chỉ khai khi %s; bắt buộc khi %s", "Only when %s; required when %s", f.say(*only), f.say(*need))
}

// phrase fills in a sentence in both languages.
func phrase(vi, en string, parts ...directory.Text) directory.Text {
	var inVI, inEN []any
	for _, p := range parts {
		inVI, inEN = append(inVI, p.VI), append(inEN, p.In("en"))
	}
	return directory.Text{VI: fmt.Sprintf(vi, inVI...), EN: fmt.Sprintf(en, inEN...)}
}
