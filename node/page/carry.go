package page

import (
	"slices"
	"strings"

	"motcua/node/text"
)

// UploadScript is the script that sends papers in pieces.
func UploadScript() Style { return script("upload") }

// Script is the address of [UploadScript].
func (Papers) Script() string { return UploadScript().Path }

// Carry says how a draft goes on later, or elsewhere.
type Carry struct {
	Draft       Draft
	Code, Phone string
	QR          QR
	Whole       bool // the QR code holds the answers
}

func (Carry) file() string             { return "carry" }
func (Carry) title(l text.Lang) string { return l.T("carry.title") }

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
}

// Files tells whether the sign-in leads on to a filing, for which nobody needs an account.
func (p SignIn) Files() bool {
	path, _, _ := strings.Cut(p.Next, "?")
	return strings.HasSuffix(path, "/start") || strings.HasSuffix(path, "/open/file")
}

// Uploads tells whether the form takes a file.
func (p Ask) Uploads() bool {
	return slices.ContainsFunc(p.Fields, func(f Field) bool { return f.Kind == FileField })
}

// GuestDetails asks who files without an account.
func GuestDetails(l text.Lang, values map[string]string, next string) Ask {
	access := func(f Field) bool { return f.Name == "login" || f.Name == "password" }
	return Ask{
		Heading: l.T("guest.title"), Text: l.T("guest.text"), Button: l.T("continue"), Help: l.T("guest.shared"),
		Action: "/" + string(l) + "/guest", Hidden: []Row{{Label: "next", Value: next}},
		Fields: slices.DeleteFunc(RegisterFields(l, values), access),
	}
}

// OpenByCode asks for the code and phone of what was begun or filed without an account.
func OpenByCode(l text.Lang, code, phone string) Ask {
	return Ask{
		Heading: l.T("open.title"), Text: l.T("open.text"), Button: l.T("open.do"), Help: l.T("open.lost"),
		Fields: []Field{
			{Name: "code", Label: l.T("confirm.code"), Hint: l.T("open.code_hint"), Kind: TextField, Value: code,
				Width: "m", Auto: "off"},
			{Name: "phone", Label: l.T("register.phone"), Kind: TelField, Value: phone, Width: "m", Auto: "tel"},
		},
	}
}

// OpenConfirm asks for the one-time code that follows [OpenByCode], and for the end of the identity number.
func OpenConfirm(l text.Lang, submission string, values map[string]string) Ask {
	code := CodeField(l, "code.label", "")
	code.Value = values["code"]
	return Ask{
		Heading: l.T("open.confirm"), Text: l.T("open.confirm_text"), Button: l.T("open.do"),
		Help: l.T("open.no_code"), Back: "/" + string(l) + "/open?code=" + submission,
		Fields: []Field{code, {
			Name: "last", Label: l.T("open.last"), Hint: l.T("open.last_hint"), Kind: TextField, Value: values["last"],
			Width: "s", Auto: "off",
		}},
	}
}

// OpenFile asks for the file of a draft.
func OpenFile(l text.Lang) Ask {
	return Ask{
		Heading: l.T("open.file"), Button: l.T("open.do"), Back: "/" + string(l) + "/dossiers",
		Fields: []Field{{Name: "file", Label: l.T("open.file_label"), Hint: l.T("open.file_hint"), Kind: FileField}},
	}
}

// OpenAtDesk asks for the QR code of a draft, its code and phone, or its file.
func OpenAtDesk(l text.Lang, code, phone string) Ask {
	counter := "/" + string(l) + "/desk/counter"
	return Ask{
		Heading: l.T("brought.title"), Text: l.T("brought.text"), Button: l.T("open.do"), Back: counter,
		Action: counter + "/draft",
		Fields: append([]Field{
			{Name: "code", Label: l.T("brought.code"), Kind: TextField, Value: code, Auto: "off", Focus: true},
			{Name: "phone", Label: l.T("register.phone"), Hint: l.T("brought.phone"), Kind: TelField, Value: phone,
				Width: "m", Auto: "off"},
		}, OpenFile(l).Fields...),
	}
}

// InAnAccount says that code and phone do not open what is in an account.
func InAnAccount(l text.Lang) Trouble {
	return Trouble{
		Heading: l.T("open.in_account"), What: l.T("open.in_account_text"),
		Link: Link{URL: "/" + string(l) + "/dossiers", Label: l.T("nav.mine")},
	}
}

// LackField asks why a reply lacks something.
func LackField(l text.Lang, why string) Field {
	f := WhyField(l, why, true)
	f.Name, f.Label, f.Hint, f.Optional = "why", l.T("reply.why"), l.T("reply.why_hint"), true
	return f
}
