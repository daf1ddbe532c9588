package account

import (
	"motcua/directory"
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// LabelField asks for a name to know a device by.
func LabelField(l text.Lang, value string) ui.Field {
	return ui.Field{Name: "label", Label: l.T("add_totp.label"), Kind: ui.TextField, Value: value, Max: 60,
		MaxBytes: directory.MaxFactorLabel, Auto: "off", Width: "m"}
}
