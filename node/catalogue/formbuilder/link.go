package formbuilder

import (
	"net/url"
	"slices"
	"strings"
)

// today stands among the bounds of a date for the day on which the form is filled in.
const today = "today"

// The ways in which one part depends on another. Each is also the name of the setting that says so.
const (
	roleWhen         = "when"
	roleSameAs       = "same_as"
	roleSameWhen     = "same_when"
	roleNotBefore    = "not_before"
	roleNotAfter     = "not_after"
	roleRequiredWhen = "required_when"
	roleOnlyWhen     = "only_when"
)

// link says that a part depends on another, or on some of its options.
type link struct {
	from, role, to string
	is             []string
}

// conditionsIn are the conditions of a part by their roles; nil for one that it lacks.
func conditionsIn(whole object) map[string]object {
	return map[string]object{
		roleWhen: objectOf(whole["x-when"]), roleSameWhen: objectOf(objectOf(whole["x-same"])["when"]),
		roleRequiredWhen: objectOf(rulesOf(whole)["requiredWhen"]), roleOnlyWhen: objectOf(rulesOf(whole)["onlyWhen"]),
	}
}

var boundKeys = map[string]string{roleNotBefore: "notBefore", roleNotAfter: "notAfter"}

// rename visits each name by which a part calls another, and puts the result in its place.
func rename(whole object, visit func(role, name string, is []string) string) {
	conditions := conditionsIn(whole)
	for _, role := range []string{roleWhen, roleSameWhen, roleRequiredWhen, roleOnlyWhen} {
		if c := conditions[role]; c != nil {
			c["field"] = visit(role, stringOf(c["field"]), stringsOf(c["is"]))
		}
	}
	if same := objectOf(whole["x-same"]); same != nil {
		same["as"] = visit(roleSameAs, stringOf(same["as"]), nil)
	}
	for _, role := range []string{roleNotBefore, roleNotAfter} {
		names := listOf(rulesOf(whole)[boundKeys[role]])
		for i, name := range names {
			if name != today {
				names[i] = visit(role, stringOf(name), nil)
			}
		}
	}
}

// links are all ways in which a part depends on others.
func (t tree) links(id string) (out []link) {
	whole := t.at(id)
	hints := clone(object{"x-when": whole["x-when"], "x-same": whole["x-same"], "x-hint": whole["x-hint"]})
	rename(hints, func(role, name string, is []string) string {
		out = append(out, link{id, role, t.near(id, name), is})
		return name
	})
	return out
}

// near is the id of what a part calls by a name: in its own group if that has it, else further out in the row or form.
func (t tree) near(from, name string) string {
	table := t.table(from)
	for group, _ := split(from); group != table; group, _ = split(group) {
		if t.written(join(group, name)) != nil {
			return join(group, name)
		}
	}
	return join(table, name)
}

// nameFor is the name by which a part can call another. It is "" if a namesake stands nearer, or the two are not in
// the same row.
func (t tree) nameFor(from, to string) string {
	for name := to; name != ""; _, name, _ = strings.Cut(name, ".") {
		if t.near(from, name) == to && t.table(from) == t.table(to) {
			return name
		}
	}
	return ""
}

// condition is a condition with the whole id of its question.
type condition struct {
	on  string
	is  []string
	not bool
}

func (t tree) condition(id, role string) condition {
	c := conditionsIn(t.at(id))[role]
	if c == nil {
		return condition{}
	}
	return condition{t.near(id, stringOf(c["field"])), stringsOf(c["is"]), c["not"] == true}
}

// String is the value of a setting: "payment=bank,post", or "married" for a box. A "!" before it turns it round.
func (c condition) String() string {
	s, sign := c.on, "="
	for _, value := range c.is {
		s, sign = s+sign+url.QueryEscape(value), ","
	}
	if c.not {
		return "!" + s
	}
	return s
}

func parseCondition(s string) (c condition) {
	s, c.not = strings.CutPrefix(s, "!")
	c.on, s, _ = strings.Cut(s, "=")
	for value := range strings.FieldsFuncSeq(s, func(r rune) bool { return r == ',' }) {
		value, _ = url.QueryUnescape(value) // it was checked against the list
		c.is = append(c.is, value)
	}
	return c
}

// suits tells whether a part of a kind can be depended on in a role.
func suits(role, kind string) bool {
	switch role {
	case roleWhen, roleSameWhen:
		return chooses(kind)
	case roleSameAs:
		return kind == kindGroup
	case roleNotBefore, roleNotAfter:
		return dated(kind)
	}
	return kind != kindGroup
}

// candidates are the parts on which a part can depend in a role. Only the bound of a date may stand below it.
func (t tree) candidates(id, role string) (out []string) {
	table := t.table(id)
	for _, other := range t.below(table) {
		if other == id && boundKeys[role] == "" {
			break
		}
		if !under(id, other) && suits(role, t.kind(other)) && t.table(other) == table {
			out = append(out, other)
		}
	}
	return out
}

// common counts the questions that a group could take from another.
func (t tree) common(id, other string) (n int) {
	for _, part := range t.parts(id) {
		_, name := split(part)
		a, b := t.at(part), t.at(join(other, name))
		if b != nil && kindOf(a) == kindOf(b) && slices.Equal(valuesOf(optionsOf(a)), valuesOf(optionsOf(b))) {
			n++
		}
	}
	return n
}

// signerID is the question with the name of one who signs, "" for none.
func signerID(signer object) string {
	return strings.TrimSuffix(join(stringOf(signer["each"]), stringOf(signer["name"])), ".")
}

func (t tree) setSignerID(signer object, id string) {
	table := t.table(id)
	if t.written(id)["type"] == "array" {
		table = id
	}
	set(signer, "each", table)
	set(signer, "name", strings.TrimPrefix(strings.TrimPrefix(id, table), "."))
}
