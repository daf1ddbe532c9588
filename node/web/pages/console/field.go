package console

import (
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier/form"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// optionLists are the options of fields, by the fields' names.
type optionLists map[string][]ui.Option

// fields makes the fields of a form from their names. A name that ends in "?" is optional.
func (s stewardRequest) fields(names string, v url.Values, lists optionLists) (out []ui.Field) {
	for name := range strings.FieldsSeq(names) {
		name, optional := strings.CutSuffix(name, "?")
		f := ui.Field{
			Name: name, Label: s.Lang.T("centre.f." + name), Kind: ui.TextField, Value: site.Multiline(v, name),
			Optional: optional,
		}
		f.Hint, _ = s.Lang.Message("centre.h." + name) // most have none
		switch name {
		case "from", "day", "worked", "decided", "later":
			f.Kind, f.Width, f.Hint = ui.DateField, "m", strings.TrimSpace(f.Hint+" "+s.Lang.T("date.hint"))
		case "subjects", "legal", "conditions", "conditions_en", "synonyms", "schema", "note", "note_en",
			"purpose", "purpose_en":
			f.Kind = ui.AreaField
		case "remove", "final", "looked", "compared", "confirmed", "to_filer":
			f.Kind = ui.CheckField
		case "limit", "originals", "copies", "days", "acknowledge", "amount", "order", "year", "rank", "code":
			f.Width = "m"
		case "decision", "reason", "basis":
			f.MaxBytes = directory.MaxDecision
		case "label":
			f.MaxBytes = directory.MaxFactorLabel
		}
		for _, o := range lists[name] {
			o.Chosen = o.Value == f.Value
			f.Kind, f.Options = ui.SelectField, append(f.Options, o)
		}
		if name == ServedField || name == branchWorkField {
			f.Kind = ui.TicksField
			ui.Choose(f.Options, v[name]...)
		}
		out = append(out, f)
	}
	return out
}

// checkFilled finds what is missing, too long, no date, or none of the options.
func checkFilled(s stewardRequest, fields []ui.Field) error {
	var faults form.Problems
	for _, f := range fields {
		_, isDate := input.Date(f.Value)
		chosen := slices.ContainsFunc(f.Options, func(o ui.Option) bool { return o.Chosen })
		switch {
		case f.Value == "" && f.Optional:
		case f.Value == "" || f.Kind == ui.SelectField && !chosen:
			faults = append(faults, form.Wrong(f.Name, "centre.missing", f.Label)...)
		case f.Kind == ui.DateField && !isDate:
			faults = append(faults, form.Wrong(f.Name, "centre.no_date", f.Label)...)
		default:
			for _, p := range ui.Overlong(s.Lang, f) {
				faults = append(faults, form.Problem{Field: p.Field, Message: directory.Text{VI: p.Text, EN: p.Text}})
			}
		}
	}
	if faults == nil {
		return nil
	}
	return faults
}

func checkedDate(v url.Values, name string) directory.Date {
	d, _ := input.Date(v.Get(name))
	return directory.Date(d)
}

func typedPair(v url.Values, name string) directory.Text {
	return directory.Text{VI: site.Typed(v, name), EN: site.Typed(v, name+"_en")}
}

// uploadForm asks for one file.
func (s stewardRequest) uploadForm(action, button, hint string) ui.BoardSection {
	file := ui.Field{Name: site.FileControl, Kind: ui.FileField, Label: s.Lang.T("centre.f.file"), Hint: hint}
	return ui.BoardSection{Action: action, Button: s.Lang.T(button), Fields: []ui.Field{file}}
}
