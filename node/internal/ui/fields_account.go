package ui

import (
	"motcua/directory"
	"motcua/node/text"
)

func NewPassword(l text.Lang) []Field {
	return []Field{
		{Name: "new", Label: l.T("password.new"), Hint: l.T("register.password_hint"), Kind: PassField,
			Auto: "new-password", Width: "m"},
		{Name: "again", Label: l.T("password.again"), Kind: PassField, Auto: "new-password", Width: "m"},
	}
}

// DecisionField asks for the number of a decision or a reason; the label is a key of package text.
func DecisionField(l text.Lang, label, value string) Field {
	return Field{Name: "reason", Label: l.T(label), Kind: TextField, Value: value, Max: 160,
		MaxBytes: directory.MaxReason, Auto: "off"}
}
