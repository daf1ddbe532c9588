package apikey

import (
	"net/url"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// ProgramKeys lists the keys that an office has made for programs.
type ProgramKeys struct {
	Keys     []ProgramKey
	Pages    ui.Pager
	Document string     // address of the OpenAPI document
	Made     *KeySecret // of the key that was just made, else nil
}

func (ProgramKeys) PageFile() string             { return "keys" }
func (ProgramKeys) PageTitle(l i18n.Lang) string { return l.T("keys.title") }

// ProgramKey is one key with what the reader may do to it.
type ProgramKey struct {
	Name string
	Tag  ui.Tag
	Rows []ui.Row
	Acts []ui.Link
}

// WebhookRow says where a key's events go. Failing is since when they are not taken, zero while they are.
func WebhookRow(l i18n.Lang, origin string, failing time.Time) ui.Row {
	if !failing.IsZero() {
		origin += "\n" + l.T("keys.webhook_fails", l.Time(failing))
	}
	return ui.Row{Label: l.T("keys.webhook"), Value: origin}
}

// KeySecret is what a program is set up with. It is shown once.
type KeySecret struct{ Name, Secret, Address string }

// KeyForm asks for the terms of a key. The tick of a field of work is named "field-" and its value; that of all
// fields, "fields".
func KeyForm(l i18n.Lang, v url.Values, fields []ui.Option) ui.Ask {
	radios := func(name, label string, options ...ui.Option) ui.Field {
		return ui.Field{Name: name, Label: label, Kind: ui.RadioField, Options: ui.Choose(options, v.Get(name))}
	}
	all := []ui.Field{
		{Name: "name", Label: l.T("keys.name"), Hint: l.T("keys.name_hint"), Kind: ui.TextField, Auto: "off"},
		{Name: "purpose", Label: l.T("keys.purpose"), Hint: l.T("keys.purpose_hint"), Kind: ui.TextField},
		{Name: "until", Label: l.T("keys.until"), Hint: l.T("keys.until_hint"), Kind: ui.DateField, Width: "s"},
		radios("roles", l.T("keys.roles"), KeyRoles(l)...),
		radios("personal", l.T("keys.personal"), KeyDegrees(l)...),
		{Name: "fields", Label: l.T("keys.all_fields"), Kind: ui.CheckField, Section: l.T("keys.fields")},
	}
	for _, f := range fields {
		all = append(all, ui.Field{Name: "field-" + f.Value, Label: f.Label, Kind: ui.CheckField})
	}
	for i, f := range all {
		all[i].Value = v.Get(f.Name)
	}
	return ui.Ask{
		Heading: l.T("keys.make"), Text: l.T("keys.make_text"), Button: l.T("keys.make"), Fields: all,
		Back: "/" + string(l) + "/desk/keys",
	}
}

// KeyRoles word what a key may do. A value is "read", or roles joined by hyphens.
func KeyRoles(l i18n.Lang) []ui.Option {
	return []ui.Option{
		{Value: "read", Label: l.T("keys.reads")},
		{Value: "specialist", Label: l.T("keys.as_specialist")},
		{Value: "desk", Label: l.T("keys.as_desk")},
		{Value: "desk-specialist", Label: l.T("keys.as_both")},
	}
}

// KeyDegrees word the personal data that a key sees.
func KeyDegrees(l i18n.Lang) []ui.Option {
	return []ui.Option{
		{Value: "none", Label: l.T("keys.sees_none")},
		{Value: "name", Label: l.T("keys.sees_name")},
		{Value: "all", Label: l.T("keys.sees_all")},
	}
}

// KeyChange asks before a key is changed: "revoke", "mandate" or "end-mandate".
func KeyChange(l i18n.Lang, change, about, decision string) ui.Ask {
	p := ui.Ask{Text: about, Danger: change != "mandate", Back: "/" + string(l) + "/desk/keys"}
	switch change {
	case "revoke":
		p.Heading, p.Warning = l.T("keys.revoke"), l.T("keys.revoke_text")
	case "mandate":
		p.Heading, p.Warning = l.T("keys.give"), l.T("keys.give_text")
		p.Fields = []ui.Field{{Name: "decision", Label: l.T("keys.decision"), Kind: ui.TextField, Value: decision}}
	default:
		p.Heading, p.Warning = l.T("keys.end"), l.T("keys.end_text")
	}
	p.Button = p.Heading
	return p
}
