package counter

import (
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// OpenAtDesk asks for the QR code of a draft, its code and phone, or its file.
func OpenAtDesk(l text.Lang, code, phone string) ui.Ask {
	counter := "/" + string(l) + "/desk/counter"
	return ui.Ask{
		Heading: l.T("brought.title"), Text: l.T("brought.text"), Button: l.T("open.do"), Back: counter,
		Action: counter + "/draft",
		Fields: append([]ui.Field{
			{Name: "code", Label: l.T("brought.code"), Kind: ui.TextField, Value: code, Auto: "off", Focus: true},
			{Name: "phone", Label: l.T("register.phone"), Hint: l.T("brought.phone"), Kind: ui.TelField, Value: phone,
				Width: "m", Auto: "off"},
		}, ui.OpenFile(l).Fields...),
	}
}
