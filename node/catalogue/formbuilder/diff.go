package formbuilder

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
)

// Diff says in words what another version of a form changes, a sentence for each change. It says nothing if one of the
// two cannot be read.
func Diff(old, now []byte) (out []directory.Text) {
	vi, en := diffIn(i18n.VI, old, now), diffIn(i18n.EN, old, now)
	for i := range vi {
		out = append(out, directory.Text{VI: vi[i], EN: en[i]})
	}
	return out
}

// differ compares two forms in one language. Which lines it finds does not depend on the language.
type differ struct {
	old, now *Form
	lines    []string
}

func diffIn(l i18n.Lang, old, now []byte) []string {
	a, errOld := Open(old, l)
	b, errNow := Open(now, l)
	if errOld != nil || errNow != nil {
		return nil
	}
	d := &differ{old: a, now: b}
	d.settings(l.T("centre.form"), a.FormSettings(), b.FormSettings())
	d.others("")
	d.parts("")
	return d.lines
}

func (d *differ) say(key string, args ...any) { d.lines = append(d.lines, d.now.l.T(key, args...)) }

func (d *differ) parts(parent string) {
	kept := func(id string) bool {
		a, b := d.old.at(id), d.now.at(id)
		return a != nil && b != nil && (kindOf(a) == kindOf(b) || !holds(kindOf(a)) && !holds(kindOf(b)))
	}
	var before, after []string
	for _, id := range d.old.parts(parent) {
		if kept(id) {
			before = append(before, id)
		} else {
			d.say("builder.diff.removed", d.old.Label(id))
		}
	}
	for _, id := range d.now.parts(parent) {
		if !kept(id) {
			d.say("builder.diff.added", d.now.holderOf(id), d.now.describe(id))
			continue
		}
		after = append(after, id)
		if !equal(d.old.alone(id), d.now.alone(id)) {
			d.settings("“"+d.now.Label(id)+"”", d.old.Settings(id), d.now.Settings(id))
			d.others(id)
		}
		d.parts(id)
	}
	if !slices.Equal(before, after) {
		d.order(before, after)
	}
}

// order names the parts that have moved: the fewest that explain the order, taken from the top.
func (d *differ) order(before, after []string) {
	for i := 0; i < len(after); i++ {
		if before[i] == after[i] {
			continue
		}
		moved := after[i]
		if before[i+1] == moved { // the one above it went down
			moved = before[i]
		}
		parent, _ := split(moved)
		d.say("builder.diff.moved", d.now.Label(moved), slices.Index(d.now.parts(parent), moved)+1)
		isMoved := func(id string) bool { return id == moved }
		before, after = slices.DeleteFunc(before, isMoved), slices.DeleteFunc(after, isMoved)
		i--
	}
}

func (f *Form) holderOf(id string) string {
	if parent, _ := split(id); parent != "" {
		return "“" + f.Label(parent) + "”"
	}
	return f.l.T("centre.form")
}

// describe words a part with all that stands in it.
func (f *Form) describe(id string) string {
	whole, facts := f.at(id), f.facts(id)
	for _, o := range optionsOf(whole) {
		facts = append(facts, "“"+f.in(o.label)+"”")
	}
	if hint := f.in(textOf(whole["x-hint"])); hint != "" {
		facts = append(facts, f.l.T("builder.f.hint")+": "+hint)
	}
	var parts []string
	for _, part := range f.parts(id) {
		if !slices.Contains(blockKinds, blockOf(f.written(id))) {
			parts = append(parts, f.describe(part))
		}
	}
	words := "“" + f.in(labelOf(whole)) + "” (" + strings.Join(facts, ", ") + ")"
	if parts != nil {
		words += " [" + strings.Join(parts, "; ") + "]"
	}
	return words
}

// alone is what a part says of itself, without its place and its parts.
func (t tree) alone(id string) object {
	whole := maps.Clone(t.at(id))
	if propertiesIn(whole) != nil {
		delete(whole, "items")
	}
	delete(whole, "properties")
	delete(whole, "x-order")
	whole["required"] = t.required(id)
	return whole
}

func (d *differ) settings(subject string, old, now []Setting) {
	find := func(all []Setting, name string) Setting {
		if i := slices.IndexFunc(all, func(s Setting) bool { return s.Name == name }); i >= 0 {
			return all[i]
		}
		return Setting{}
	}
	options := func(these, others []Setting) (names []string) {
		for _, s := range these {
			if strings.HasPrefix(s.Name, "option.") && find(others, s.Name).Name != "" {
				names = append(names, s.Name)
			}
		}
		return names
	}
	told, sameOrder := map[string]bool{"order": true}, slices.Equal(options(old, now), options(now, old))
	for _, s := range slices.Concat(now, old) {
		a, b := find(old, s.Name), find(now, s.Name)
		if told[s.Name] || a.Value == b.Value || strings.HasPrefix(s.Name, "print.") || // see others
			strings.HasPrefix(s.Name, "option_at.") && (sameOrder || a.Name == "" || b.Name == "") {
			continue
		}
		told[s.Name] = true
		switch label := s.Label; {
		case a.Value == "" && s.Control != Box:
			d.say("builder.diff.set", subject, label, d.now.say(b))
		case b.Value == "" && s.Control != Box:
			d.say("builder.diff.unset", subject, label, d.old.say(a))
		default:
			a.Control, b.Control = s.Control, s.Control
			d.say("builder.diff.changed", subject, d.optionNamed(label, b, now), d.old.say(a), d.now.say(b))
		}
	}
}

// optionNamed tells which option has another place.
func (d *differ) optionNamed(label string, s Setting, all []Setting) string {
	i := slices.IndexFunc(all, func(x Setting) bool { return x.Name == "option."+s.Row })
	if i >= 0 && s.Control == Short {
		return label + " “" + all[i].Value + "”"
	}
	return label
}

// unaskedKeys are the keywords that no setting shows.
var unaskedKeys = []string{
	"description", "examples", "pattern", "x-error", "x-autocomplete", "x-inputmode", "x-line", "x-plain", "x-widget",
	"x-print",
}

// others tells what changes among the keywords without a setting, so that nobody approves what they were not shown.
func (d *differ) others(id string) {
	a, b := d.old.at(id), d.now.at(id)
	subject := d.now.holderOf(join(id, "-"))
	for _, key := range unaskedKeys {
		byKind := kindOf(a) != kindOf(b) && (key == "x-plain" || key == "x-widget")
		before, after := a[key], b[key]
		if key == "x-print" && id == "" {
			d.original()
			before, after = withoutOriginal(before), withoutOriginal(after)
		}
		if equal(before, after) || byKind {
			continue
		}
		was, is := wordsIn(before), wordsIn(after)
		only := func(these, others []string) string {
			these = slices.DeleteFunc(slices.Clone(these), func(s string) bool { return slices.Contains(others, s) })
			return cmp.Or(strings.Join(these, "; "), "–")
		}
		name := d.now.l.T("builder.key." + strings.ToLower(strings.TrimPrefix(key, "x-")))
		if gone, added := only(was, is), only(is, was); gone == added {
			d.say("builder.diff.other", subject, name)
		} else {
			d.say("builder.diff.changed", subject, name, gone, added)
		}
	}
}

// wordsIn lists the plain values in a value of JSON.
func wordsIn(v any) (out []string) {
	for _, key := range sorting.Keys(objectOf(v)) {
		out = append(out, wordsIn(objectOf(v)[key])...)
	}
	for _, item := range listOf(v) {
		out = append(out, wordsIn(item)...)
	}
	if s := stringOf(v); s != "" {
		out = append(out, s)
	}
	return out
}
