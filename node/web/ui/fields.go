package ui

import (
	"slices"

	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/dossier/status"
)

// SignInFields ask for user name and password.
func SignInFields(l i18n.Lang, login string) []Field {
	return []Field{
		{Name: "login", Label: l.T("sign_in.login"), Hint: l.T("sign_in.login_hint"), Kind: TextField,
			Value: login, Max: 64, Auto: "username", Width: "m"},
		{Name: "password", Label: l.T("sign_in.password"), Kind: PassField, Auto: "current-password", Width: "m"},
	}
}

// CodeField asks for a code; label and hint are keys of package i18n, and the hint may be "".
func CodeField(l i18n.Lang, label, hint string) Field {
	f := Field{Name: "code", Label: l.T(label), Kind: TextField, Auto: "one-time-code", Width: "m"}
	if hint != "" {
		f.Hint = l.T(hint)
	} else {
		f.Mode = "numeric"
	}
	return f
}

// TrackFields ask for a code and the four digits.
func TrackFields(l i18n.Lang, code, last string) []Field {
	return []Field{
		{Name: "code", Label: l.T("track.code"), Hint: l.T("track.code_hint"), Kind: TextField, Value: code, Auto: "off"},
		{Name: "last", Label: l.T("track.last"), Kind: TextField, Mode: "numeric", Value: last, Auto: "off", Width: "s"},
	}
}

// ReasonField asks why a submission is refused.
func ReasonField(l i18n.Lang, value string) Field {
	return noteField("reason", l.T("act.refuse_reason"), l.T("act.refuse_hint"), value, false)
}

// NoteField asks for an optional note.
func NoteField(l i18n.Lang, value string) Field {
	return noteField("note", l.T("act.note"), l.T("act.note_hint"), value, true)
}

// noteField asks for a text that is recorded with an action.
func noteField(name, label, hint, value string, optional bool) Field {
	return Field{
		Name: name, Label: label, Hint: hint, Kind: AreaField, Value: value, Max: 4000, MaxBytes: dossier.MaxNote,
		Optional: optional,
	}
}

// DecideFields ask for a decision with its reason.
func DecideFields(l i18n.Lang, outcome, reason string) []Field {
	return []Field{
		{Name: "outcome", Label: l.T("act.outcome"), Kind: RadioField, Options: Choose([]Option{
			{Value: "approved", Label: l.T("outcome.approved")}, {Value: "rejected", Label: l.T("outcome.rejected")},
		}, outcome)},
		noteField("reason", l.T("act.reason"), l.T("act.reason_hint"), reason, false),
	}
}

// MethodField asks how a result is handed over.
func MethodField(l i18n.Lang, method string) Field {
	f := Field{Name: "method", Label: l.T("act.method"), Kind: RadioField}
	for _, m := range []string{"desk", "post", "electronic"} {
		Offer(&f, m, l.T("method."+m), method)
	}
	return f
}

// PhaseTag is the tag of a phase that is known without a dossier, such as that of a result on a shelf.
func PhaseTag(l i18n.Lang, p status.Phase) Tag {
	words := label.Summary(l, status.Summary{Phase: p})
	return Tag{words.Label, words.Tone}
}

// TakesFile reports whether one of the fields is for a file.
func TakesFile(all []Field) bool {
	return slices.ContainsFunc(all, func(f Field) bool { return f.Kind == FileField })
}

// Upload tells whether the form takes a file.
func (f TillForm) Upload() bool { return TakesFile(f.Fields) }
