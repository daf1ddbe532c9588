package console

import (
	"net/url"
	"slices"
	"strings"

	"motcua/node/catalogue/formbuilder"
	"motcua/node/dossier/form"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// settingsPage asks the settings of a form or of one of its parts.
type settingsPage struct {
	heading  string
	notes    []string
	part     string // that the preview has, "" for none
	settings []formbuilder.Setting
	// change returns the changed form, and the part to go on to.
	change func(formbuilder.Edit) (schema []byte, id string, _ error)
}

func editFormSettings(b builderRequest) error {
	return askSettings(b, settingsPage{
		heading: b.Lang.T("builder.about"), settings: b.form.FormSettings(),
		change: func(e formbuilder.Edit) ([]byte, string, error) {
			schema, err := b.form.ChangeForm(e)
			return schema, "", err
		},
	})
}

func editQuestion(b builderRequest) error {
	id, parent := b.R.PathValue("question"), b.Param("within")
	if b.form.Has(id) {
		p := settingsPage{
			heading: b.form.Label(id), part: id, settings: b.form.Settings(id),
			change: func(e formbuilder.Edit) ([]byte, string, error) { return b.form.Change(id, e) },
		}
		if p.notes = []string{b.Lang.T("builder.id", id)}; b.form.Shared(id) {
			p.notes = append(p.notes, b.Lang.T("builder.shared"))
		}
		return askSettings(b, p)
	}
	gone := id != newItem || !b.form.Holds(parent)
	if gone && !b.v.Has("was") {
		return site.ErrNotFound
	}
	if gone { // what was typed is offered as a part to be added
		parent, b.v["was"], b.v["within"], b.v["order"] = "", []string{""}, nil, nil
		b.R.URL.Path, b.R.URL.RawPath, b.R.URL.RawQuery = b.partURL(newItem), "", ""
	}
	return askSettings(b, settingsPage{
		heading: b.Lang.T("builder.add"), settings: b.form.NewSettings(parent),
		change: func(e formbuilder.Edit) ([]byte, string, error) {
			if gone {
				return nil, "", form.Wrong("", "builder.gone")
			}
			return b.form.Add(parent, e)
		},
	})
}

// askSettings saves a post, or shows the page: for a trial or a preview with the change that is not saved.
func askSettings(b builderRequest, p settingsPage) (err error) {
	var e formbuilder.Edit
	shown := b.form
	if b.v != nil {
		e.Typed = b.v
		e.Seen, _ = url.ParseQuery(b.v.Get("was")) // what it cannot read counts as empty
		var schema []byte
		var id string
		schema, id, err = p.change(e)
		if only := b.v.Has("preview") || b.v.Has("check") || formfield.AddsRow(b.v); err == nil && only {
			shown, err = formbuilder.Open(schema, b.Lang)
		} else if only && !formbuilder.Changes(p.settings, e) {
			err = nil // nothing is asked to be added yet
		} else if err == nil {
			if err = b.save(schema); err == nil {
				return b.toOutline(id)
			}
		}
	}
	problems, err := b.problems(err)
	if err != nil {
		return err
	}
	out := b.page(p.heading, shown, problems)
	out.Notes, out.Was = p.notes, formbuilder.Values(p.settings).Encode()
	out.Topics = topicsOf(formbuilder.Retyped(p.settings, e), problems)
	if shown != b.form && formbuilder.Changes(p.settings, e) {
		out.Preview.Answer = b.Lang.T("builder.preview_unsaved") + " " + out.Preview.Answer
	}
	if shown.Has(p.part) {
		find := ui.Link{Label: b.Lang.T("builder.preview_find"), URL: "#f-" + trialPrefix + shown.AskedAs(p.part)}
		out.Preview.Links = append(out.Preview.Links, find)
	}
	return b.Show(out)
}

// topicsOf folds each topic that says nothing. The English of a text, and the settings of a row, share a line.
func topicsOf(settings []formbuilder.Setting, problems []ui.Problem) (out []settingsTopic) {
	for i, s := range settings {
		if i == 0 || s.Topic != settings[i-1].Topic {
			out = append(out, settingsTopic{Title: s.Topic, Note: s.Note})
		}
		t, f := &out[len(out)-1], settingField(s).With(problems)
		t.Open = t.Open || f.Error != "" || s.Prominent
		if strings.HasSuffix(s.Name, "_en") || s.Row != "" && s.Row == settings[i-1].Row {
			t.Lines[len(t.Lines)-1] = append(t.Lines[len(t.Lines)-1], f)
		} else {
			t.Lines = append(t.Lines, []ui.Field{f})
		}
	}
	return out
}

func settingField(s formbuilder.Setting) ui.Field {
	f := ui.Field{Name: s.Name, Label: s.Label, Hint: s.Hint, Value: s.Value, Kind: ui.TextField}
	switch s.Control {
	case formbuilder.Short:
		if f.Width = "m"; s.Row != "" {
			f.Width = "s"
		}
	case formbuilder.Area:
		f.Kind = ui.AreaField
	case formbuilder.Box:
		f.Kind = ui.CheckField
	case formbuilder.Select:
		f.Kind = ui.SelectField
		if i := slices.IndexFunc(s.Choices, func(c formbuilder.Choice) bool { return c.Value == "" }); i >= 0 {
			f.Unchosen = s.Choices[i].Label
		}
		for _, c := range s.Choices {
			if c.Value != "" {
				f.Options = append(f.Options, ui.Option{Value: c.Value, Label: c.Label, Chosen: c.Value == s.Value})
			}
		}
	}
	return f
}
