package formbuilder

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
)

// Edit is what a page posts.
type Edit struct {
	// Typed are the settings as the editor left them.
	Typed url.Values
	// Seen are the settings as the page showed them. Where it is nil, the settings that Typed has count as changed.
	Seen url.Values
	// Name is that of a part that is added; "" makes it from the label.
	Name string
}

// typed is what the editor has made of a setting. It is false if that is what the page showed, or what it says now.
func (e Edit) typed(s Setting) (string, bool) {
	typed, seen := s.clean(e.Typed.Get(s.Name)), s.clean(e.Seen.Get(s.Name))
	if e.Seen == nil && e.Typed.Has(s.Name) {
		seen = s.clean(s.Value)
	}
	return typed, typed != seen && typed != s.clean(s.Value)
}

// Changes tells whether an edit changes any of the settings.
func Changes(settings []Setting, e Edit) bool {
	return slices.ContainsFunc(settings, func(s Setting) bool { _, changed := e.typed(s); return changed })
}

// Retyped are settings as they are now, with the changes of an edit that is not saved.
func Retyped(settings []Setting, e Edit) []Setting {
	out := slices.Clone(settings)
	for i, s := range out {
		if typed, changed := e.typed(s); changed {
			out[i].Value, out[i].Prominent = typed, true
		}
	}
	return out
}

// change is one change under way.
type change struct {
	before   *Form
	after    *Form // a copy that is written to
	l        i18n.Lang
	settings []Setting
	values   map[string]string // what each setting is to say
	touched  map[string]bool
	faults   form.Problems
	// The ids of a part that goes into another group, before and after.
	movedFrom, movedTo string
}

// maxWords bounds a label, hint or note, in bytes, as package form does.
const maxWords = 1000

// begin finds what the editor has changed, among the settings as they are now.
func (f *Form) begin(settings []Setting, e Edit) *change {
	c := &change{
		before: f, after: &Form{tree{clone(f.root)}, f.compiled, f.l}, l: f.l, settings: settings,
		values: map[string]string{}, touched: map[string]bool{},
	}
	for _, s := range settings {
		c.values[s.Name] = s.Value
		typed, changed := e.typed(s)
		if !changed {
			continue
		}
		if e.Seen != nil && clashes(s, settings, e.Seen) {
			c.fault(s.Name, "builder.clash", s.Label, cmp.Or(f.say(s), "–"))
		}
		c.take(s, typed)
	}
	for _, name := range sorting.Keys(e.Seen) {
		if _, asked := c.values[name]; !asked && input.Line(e.Typed.Get(name)) != input.Line(e.Seen.Get(name)) {
			c.fault("", "builder.clash_gone", cmp.Or(input.Line(e.Typed.Get(name)), "–"))
		}
	}
	return c
}

func (s Setting) clean(value string) string {
	switch s.Control {
	case Area:
		return input.Text(value)
	case Box:
		return ticked(value != "")
	}
	return input.Line(value)
}

// clashes tells whether another page has changed a setting. Signers are told by their places, so they count as one.
func clashes(s Setting, all []Setting, seen url.Values) bool {
	return slices.ContainsFunc(all, func(other Setting) bool {
		akin := other.Name == s.Name || strings.HasPrefix(s.Name, "signer") && strings.HasPrefix(other.Name, "signer")
		return akin && other.clean(other.Value) != other.clean(seen.Get(other.Name))
	})
}

// say words the value of a setting.
func (f *Form) say(s Setting) string {
	if i := slices.IndexFunc(s.Choices, func(c Choice) bool { return c.Value == s.Value }); i >= 0 {
		return s.Choices[i].Label
	}
	if s.Control == Box {
		return f.l.T("builder.box." + cmp.Or(s.Value, "none"))
	}
	return s.Value
}

func (c *change) take(s Setting, typed string) {
	switch {
	case s.Control == Select && !slices.ContainsFunc(s.Choices, func(x Choice) bool { return x.Value == typed }):
		c.fault(s.Name, "builder.not_listed", s.Label)
	case !utf8.ValidString(typed) || strings.ContainsRune(typed, utf8.RuneError):
		c.fault(s.Name, "builder.damaged", s.Label)
	case s.Control != Select && s.Name != "options" && !strings.HasPrefix(s.Name, "print.") && len(typed) > maxWords:
		c.fault(s.Name, "builder.too_long", s.Label)
	default:
		c.values[s.Name], c.touched[s.Name] = typed, true
	}
}

func (c *change) fault(setting, key string, args ...any) {
	words := c.l.T(key, args...) // the arguments are in the editor's language already
	f := form.Problem{Field: setting, Message: directory.Text{VI: words, EN: words}}
	if !slices.Contains(c.faults, f) {
		c.faults = append(c.faults, f)
	}
}

// faultOf says something of a setting; its label is the first argument of the message.
func (c *change) faultOf(setting, key string, args ...any) {
	name, _, _ := strings.Cut(setting, ".")
	c.fault(setting, key, append([]any{c.l.T("builder.f." + name)}, args...)...)
}

func (c *change) changed(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return c.touched[name] })
}

// changedRows tells whether any setting of the options or signers was changed.
func (c *change) changedRows(prefix string) bool {
	return slices.ContainsFunc(c.settings, func(s Setting) bool {
		return c.touched[s.Name] && strings.HasPrefix(s.Name, prefix)
	})
}

func (c *change) on(name string) bool { return c.values[name] != "" }

// text reads the two settings of a text. English cannot stand alone.
func (c *change) text(name string) (t directory.Text, changed bool) {
	t = directory.Text{VI: c.values[name], EN: c.values[english(name)]}
	if t.VI == "" && t.EN != "" {
		c.faultOf(name, "builder.vietnamese")
	}
	return t, c.changed(name, english(name))
}

// whole reads a number within bounds. An empty setting is the fallback.
func (c *change) whole(name string, fallback, least, most int64) int64 {
	if !c.on(name) {
		return fallback
	}
	n, ok := input.Whole(c.values[name])
	if !ok || n < least || n > most {
		c.faultOf(name, "builder.range", c.l.Number(least), c.l.Number(most))
		return fallback
	}
	return n
}

// lines reads "options": a label on each line, with its English behind a bar.
func (c *change) lines() (out []directory.Text) {
	for line := range strings.SplitSeq(c.values["options"], "\n") {
		vi, en, _ := strings.Cut(line, "|")
		switch t := (directory.Text{VI: strings.TrimSpace(vi), EN: strings.TrimSpace(en)}); {
		case max(len(t.VI), len(t.EN)) > maxWords:
			c.faultOf("options", "builder.too_long")
		case t.VI != "":
			out = append(out, t)
		case t.EN != "":
			c.faultOf("options", "builder.vietnamese")
		}
	}
	return out
}
