package portal

import (
	"motcua/node/base/i18n"
	"motcua/node/web/pages/account"
	"motcua/node/web/ui"
)

// UploadScript is the script that sends papers in pieces.
func UploadScript() ui.Style { return ui.ScriptNamed("upload") }

// Script is the address of [UploadScript].
func (Papers) Script() string { return UploadScript().Path }

// Carry says how a draft goes on later, or elsewhere.
type Carry struct {
	Draft       ui.Draft
	Code, Phone string
	QR          ui.QR
	Whole       bool // the QR code holds the answers
}

func (Carry) PageFile() string             { return "carry" }
func (Carry) PageTitle(l i18n.Lang) string { return l.T("carry.title") }

// Away is a draft at another office, which Office names. Without an ID, that office did not answer.
type Away struct {
	Begun
	Holder, Once string
}

// Onward is how an applicant can go on from a dossier.
type Onward struct {
	Once                     string
	Back                     string // the page of the list that led here, "" for its first
	Correct, Calendar, Again bool
	Failed                   bool // it ended without what was applied for
	Withdrawn                bool // by its applicant
}

// GuestDetails asks who files without an account. The browser may be shared, so it is to suggest nobody's number.
func GuestDetails(l i18n.Lang, values map[string]string, next string) ui.Ask {
	fields := ui.Without(ui.RegisterFields(l, values), "login", "password")
	ui.Named(fields, "identity").Auto = "off"

	return ui.Ask{
		Heading: l.T("guest.title"), Text: l.T("guest.text"), Button: l.T("continue"), Help: l.T("guest.shared"),
		Action: "/" + string(l) + "/guest", Hidden: []ui.Row{{Label: "next", Value: next}, account.ConfirmsPhone()},
		Fields: fields,
	}
}

// ProofField asks for the secret, or for the telephone number.
func ProofField(l i18n.Lang, name, value string) ui.Field {
	return ui.Field{Name: name, Label: l.T("open.proof"), Kind: ui.TextField, Value: value, Width: "m", Auto: "off"}
}

// OpenConfirm asks for the one-time code that follows a telephone number, and for the end of the identity number.
func OpenConfirm(l i18n.Lang, submission string, values map[string]string) ui.Ask {
	code := ui.CodeField(l, "code.label", "")
	code.Value = values["code"]
	return ui.Ask{
		Heading: l.T("open.confirm"), Text: l.T("open.confirm_text"), Button: l.T("open.do"),
		Help: l.T("open.no_code"), Back: "/" + string(l) + "/track?code=" + submission,
		Fields: []ui.Field{code, {
			Name: "last", Label: l.T("open.last"), Hint: l.T("open.last_hint"), Kind: ui.TextField, Value: values["last"],
			Width: "s", Auto: "off",
		}},
	}
}

// LackField asks why a reply lacks something.
func LackField(l i18n.Lang, why string) ui.Field {
	f := ui.WhyField(l, why, true)
	f.Name, f.Label, f.Hint, f.Optional = "why", l.T("reply.why"), l.T("reply.why_hint"), true
	return f
}
