package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory/catalogue/law"
	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func actValues(l i18n.Lang, a law.Act) url.Values {
	v := url.Values{"number": {a.Number}, "title": {a.Title}, "source": {a.Source}, "citation": {a.Citation}}
	if a.From != "" {
		v.Set("from", l.Day(a.From))
	}
	if a.To != "" {
		v.Set("to", l.Day(a.To))
	}
	for name, set := range map[string]bool{"unconfirmed": a.Unconfirmed, "reviewed": a.Reviewed} {
		if set {
			v.Set(name, "true")
		}
	}
	for _, c := range a.Changes {
		v.Set(string(c.How), strings.TrimSpace(v.Get(string(c.How))+"\n"+c.Line()))
	}
	return v
}

func actField(l i18n.Lang, v url.Values, name string, kind ui.FieldKind) ui.Field {
	f := ui.Field{Name: name, Label: l.T("law.f." + name), Kind: kind, Value: site.Multiline(v, name), Optional: true}
	f.Hint, _ = l.Message("law.h." + name) // some have none
	if kind == ui.DateField {
		f.Width, f.Hint = "m", strings.TrimSpace(f.Hint+" "+l.T("date.hint"))
	}
	return f
}

// actFields ask what an act says of itself.
func actFields(l i18n.Lang, v url.Values) []ui.Field {
	number, title := actField(l, v, "number", ui.TextField), actField(l, v, "title", ui.AreaField)
	from, source := actField(l, v, "from", ui.DateField), actField(l, v, "source", ui.TextField)
	number.Optional, title.Optional, from.Optional = false, false, false
	number.Width, title.Max, source.Max = "m", law.MaxTitle, law.MaxTitle
	citation := actField(l, v, "citation", ui.AreaField)
	citation.Max = law.MaxTitle
	return []ui.Field{number, title, from, actField(l, v, "to", ui.DateField), source, citation}
}

// form is the page of an act's form. What was found in a text comes first, and nothing of it is ticked.
func (p lawBoards) form(f actForm, action string) ui.Board {
	b := ui.Board{Over: p.lang.T("law.title"), Heading: p.lang.T("law.enter"), Back: p.base}
	if f.listed != "" {
		b.Heading, b.Answer = p.name(f.listed), p.lang.T("law.listed")
	}
	fields := actFields(p.lang, f.values)
	if len(f.found) > 0 {
		fields[0].Section = p.lang.T("law.itself")
		fields = slices.Insert(fields, 0, p.foundField(f))
	} else if f.read {
		b.Answer = strings.TrimSpace(p.lang.T("law.found_none") + " " + b.Answer)
	}
	for i, how := range law.Hows() {
		field := actField(p.lang, f.values, string(how), ui.AreaField)
		if i == 0 {
			field.Section = p.lang.T("law.changes")
		}
		fields = append(fields, field)
	}
	for _, name := range []string{"unconfirmed", "reviewed", "remove"} {
		if name != "remove" || f.listed != "" {
			fields = append(fields, actField(p.lang, f.values, name, ui.CheckField))
		}
	}
	b.Sections = []ui.BoardSection{{Action: action, Button: p.lang.T("law.save"), Fields: fields}}
	return b
}

func (p lawBoards) foundField(f actForm) ui.Field {
	out := ui.Field{
		Name: "found", Label: p.lang.N("law.found", len(f.found)), Hint: p.lang.T("law.h.found"), Kind: ui.TicksField,
	}
	for i, x := range f.found {
		label := p.lang.T("law.how."+string(x.How)) + ": " + p.name(x.Number)
		if x.From != "" {
			label += ", " + p.lang.T("law.from_day", p.lang.Day(x.From))
		}
		out.Options = append(out.Options, ui.Option{
			Value: choice(x), Label: label + ". " + p.counts(f.touched[i]) + ".",
			Hint:   cmp.Or(x.Place, p.lang.T("law.f.text")) + ": “" + x.Sentence + "”",
			Chosen: slices.Contains(f.values["found"], choice(x)),
		})
	}
	return out
}

// typedChanges reads the three lists, which have one act a line.
func typedChanges(v url.Values) (out []law.Change, _ error) {
	for _, how := range law.Hows() {
		for line := range strings.Lines(site.Multiline(v, string(how))) {
			if c, ok := law.ParseChange(how, line); ok {
				out = append(out, c)
			} else if line = strings.TrimSpace(line); line != "" {
				return nil, form.Wrong(string(how), "law.bad_line", line)
			}
		}
	}
	return out, nil
}

func actFaults(a law.Act) error {
	var faults form.Problems
	for _, p := range a.Problems() {
		faults = append(faults, form.Problem{Field: p.Member, Message: p.Why})
	}
	if faults == nil {
		return nil
	}
	return faults
}
