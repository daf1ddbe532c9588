package page

import (
	"net/url"

	"motcua/node/evidence"
	"motcua/node/text"
)

// FileStanding is what a file of a dossier is worth.
type FileStanding struct {
	evidence.ToldSigned
	Warning string // why it is void, or was not checked
	Proof   string // the address of a result's slim proof, "" for none
}

// ResultFileField asks for a result that is attached as it is.
func ResultFileField(l text.Lang) Field {
	return Field{Name: "file", Label: l.T("act.file"), Hint: l.T("act.file_hint"), Kind: FileField}
}

// SignFields ask for a result that is signed here. The PIN is never shown again.
func SignFields(l text.Lang, typed url.Values) []Field {
	field := func(name string, kind FieldKind, most int) Field {
		key := "result." + name
		return Field{Name: name, Label: l.T(key), Hint: l.T(key + "_how"), Kind: kind, Value: typed.Get(name), Max: most}
	}
	title, number := field("title", TextField, 80), field("number", TextField, 40)
	pin, file := field("pin", PassField, 64), ResultFileField(l)
	title.Section, number.Width, number.Optional = l.T("result.section"), "m", true
	pin.Value, pin.Width, pin.Auto = "", "m", "one-time-code" // a browser must not try the password on the token
	file.Hint = l.T("result.file_how")
	return []Field{title, number, field("role", TextField, 120), field("content", AreaField, 12000), pin, file}
}
