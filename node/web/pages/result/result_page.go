package result

import (
	"net/url"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// ResultFileField asks for a result that is attached as it is.
func ResultFileField(l i18n.Lang) ui.Field {
	return ui.Field{Name: "file", Label: l.T("act.file"), Hint: l.T("act.file_hint"), Kind: ui.FileField}
}

// SignFields ask for a result that is signed here. The PIN is never shown again.
func SignFields(l i18n.Lang, typed url.Values) []ui.Field {
	field := func(name string, kind ui.FieldKind, most int) ui.Field {
		key := "result." + name
		return ui.Field{Name: name, Label: l.T(key), Hint: l.T(key + "_how"), Kind: kind, Value: typed.Get(name), Max: most}
	}
	title, number := field("title", ui.TextField, 80), field("number", ui.TextField, 40)
	pin, file := field("pin", ui.PassField, 64), ResultFileField(l)
	title.Section, number.Width, number.Optional = l.T("result.section"), "m", true
	pin.Value, pin.Width, pin.Auto = "", "m", "one-time-code" // a browser must not try the password on the token
	file.Hint = l.T("result.file_how")
	return []ui.Field{title, number, field("role", ui.TextField, 120), field("content", ui.AreaField, 12000), pin, file}
}
