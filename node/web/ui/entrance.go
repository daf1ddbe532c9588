package ui

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// Ways is a page about getting into an account. Each part is one way, or one thing to know.
type Ways struct {
	Form
	Heading, Text, Back string
	Key                 *KeyAsk
	Parts               []Way
}

// Way is a part of such a page. It has a form if it has a Button.
type Way struct {
	Title, Warning, Text string
	Rows                 []Row
	Items                []WayItem
	Action, Button, Once string
	Hidden               []Row // name and value
	Fields               []Field
	Links                []Link
	Decline              string // the label of a second button, which also posts "decline"
}

// WayItem is a line of a list, and what can be done about it.
type WayItem struct {
	Name, Note string
	Do         Link
}

func (Ways) PageFile() string             { return "ways" }
func (p Ways) PageKey() *KeyAsk           { return p.Key }
func (p Ways) PageTitle(i18n.Lang) string { return p.Heading }

// Sent returns the page with its forms ready to be sent to an address, and with each fault beside its field.
func (p Ways) Sent(action string, f Form) Ways {
	p.Form, p.Parts = f, slices.Clone(p.Parts)
	for i := range p.Parts {
		w := &p.Parts[i]
		w.Action, w.Once, w.Fields = cmp.Or(w.Action, action), f.Once, Beside(w.Fields, f.Problems)
	}
	return p
}

// Entrance makes the pages around signing in, for somebody who is on the way to the page Next.
type Entrance struct {
	i18n.Lang
	Next     string
	National bool // the national identity is set up
}

// To is the address of a page below the language that leads on to Next.
func (e Entrance) To(path string) string {
	if e.Next != "" {
		path += "?next=" + url.QueryEscape(e.Next)
	}
	return "/" + string(e.Lang) + path
}

func (e Entrance) link(path, label string) []Link {
	return []Link{{URL: e.To(path), Label: e.T(label)}}
}

func (e Entrance) byNational(path, words string) []Way {
	if !e.National {
		return nil
	}
	return []Way{{Title: e.T("vneid.way"), Text: e.T(words), Links: e.link(path, "vneid.use")}}
}

// Forgot offers the ways back into an account.
func (e Entrance) Forgot(name string, way directory.Way) Ways {
	where := Field{Name: "way", Label: e.T("forgot.where"), Kind: RadioField, Options: []Option{
		{Value: string(directory.ByPhone), Label: e.T("forgot.sms"), Chosen: way != directory.ByEmail},
		{Value: string(directory.ByEmail), Label: e.T("forgot.mail"), Chosen: way == directory.ByEmail},
	}}
	code := Way{
		Title: e.T("forgot.by_code"), Fields: []Field{SignInFields(e.Lang, name)[0], where}, Button: e.T("code.send"),
	}
	desk := Way{Title: e.T("proof.desk"), Text: e.T("forgot.desk"), Links: e.link("/reset", "forgot.have_code")}
	undo := Way{Title: e.T("undo.ask"), Links: e.link("/stop", "undo.title")}
	return Ways{
		Heading: e.T("reset.link"), Back: e.To("/sign-in"),
		Parts: slices.Concat([]Way{code}, e.byNational("/forgot/national", "forgot.national"), []Way{desk, undo}),
	}
}

// ForgotCode asks for the code that was sent, and for a password.
func (e Entrance) ForgotCode() Ways {
	fields := append([]Field{CodeField(e.Lang, "code.label", "")}, NewPassword(e.Lang)...)
	return Ways{Heading: e.T("reset.title"), Text: e.T("forgot.sent"), Back: e.To("/forgot"), Parts: []Way{
		{Text: e.T("forgot.ends"), Fields: fields, Button: e.T("reset.do")},
		{Title: e.T("code.none"), Text: e.T("forgot.none"), Links: e.link("/forgot", "forgot.again")},
	}}
}

// NationalPassword asks somebody whom the national identity has signed in for a password.
func (e Entrance) NationalPassword(name string) Ways {
	return Ways{Heading: e.T("reset.title"), Text: e.T("vneid.hello", name), Parts: []Way{
		{Text: e.T("forgot.ends"), Fields: NewPassword(e.Lang), Button: e.T("reset.do")},
	}}
}

// NationalAccount is the first visit by the national identity. Claimed tells that an account names the number.
func (e Entrance) NationalAccount(name string, claimed bool, v map[string]string) Ways {
	p := Ways{Heading: e.T("vneid.first"), Text: e.T("vneid.hello", name)}
	fresh := Way{
		Text: e.T("vneid.why_password"), Button: e.T("register.do"),
		Fields: append(ContactFields(e.Lang, v["phone"], v["email"], v["address"]), NewPassword(e.Lang)...),
	}
	if claimed {
		fresh.Title, fresh.Warning = e.T("vneid.not_mine"), e.T("proof.takes")
		p.Parts = []Way{{
			Title: e.T("vneid.mine"), Text: e.T("vneid.claimed"), Fields: SignInFields(e.Lang, "")[1:],
			Action: e.To("/sign-in/national/claimed"), Button: e.T("sign_in.do"),
			Links: e.link("/forgot", "reset.link"),
		}}
	}
	p.Parts = append(p.Parts, fresh)
	return p
}

// ProofWords says how an account's number stands.
func ProofWords(l i18n.Lang, a directory.Account) string {
	switch p := a.Proofs; {
	case a.Proved():
		return l.T("proof.proved", l.T("proof.by."+string(p.Identity)), l.Date(time.Unix(p.At, 0)))
	case p.NumberWait.Until != 0:
		return l.T("proof.waits", l.Time(time.Unix(p.NumberWait.Until, 0)))
	case p.Lost != 0 && a.Identity == "":
		return l.T("proof.lost", l.Date(time.Unix(p.Lost, 0)))
	}
	return l.T("proof.claimed")
}

// Identity tells how to have one's number proved.
func (e Entrance) Identity(a directory.Account) Ways {
	p := Ways{Heading: e.T("proof.title"), Text: ProofWords(e.Lang, a), Back: cmp.Or(e.Next, e.To("/account"))}
	if !a.Proved() {
		p.Parts = append(e.byNational("/account/identity/national", "proof.national"),
			Way{Title: e.T("proof.desk"), Text: e.T("proof.desk_text"), Links: e.link("/account/pass", "proof.pass")})
	}
	return p
}

// Advice leads to what an account lacks most: its number, or a way back after a lost password.
func (e Entrance) Advice(a directory.Account) Link {
	switch {
	case a.Identity == "" && a.Proofs.Lost != 0:
		return Link{URL: e.To("/account/identity"), Label: ProofWords(e.Lang, a)}
	case !a.Proofs.Phone && !a.Proofs.Email:
		return Link{URL: e.To("/account"), Label: e.T("code.nudge")}
	}
	return Link{}
}

// Access are the parts of a citizen's account page about number, contacts and passkeys.
func (e Entrance) Access(a directory.Account, reaches func(directory.Account, directory.Way) bool) []Way {
	number := Way{Title: e.T("proof.title"), Text: ProofWords(e.Lang, a)}
	if !a.Proved() {
		number.Links = e.link("/account/identity", "proof.do")
	}
	if a.Identity == "" {
		number.Warning, number.Text = number.Text, ""
	}
	contacts := Way{Title: e.T("code.contacts"), Text: e.T("code.why")}
	for _, w := range []directory.Way{directory.ByPhone, directory.ByEmail} {
		to, confirmed := a.Contact(w)
		item := WayItem{Name: to, Note: e.T("code.no_way")}
		switch {
		case to == "":
			continue
		case confirmed:
			item.Note = e.T("code.confirmed")
		case reaches(a, w):
			item.Note, item.Do = e.T("code.unconfirmed"), e.link("/account/confirm/"+string(w), "code.confirm")[0]
		}
		contacts.Items = append(contacts.Items, item)
	}
	keys := Way{Title: e.T("passkey.title"), Text: e.T("passkey.why"), Links: e.link("/account/key", "passkey.add")}
	for _, k := range a.Passkeys {
		keys.Items = append(keys.Items, WayItem{
			k.Label, k.RP + ", " + e.T("account.factor_added", e.Date(time.Unix(k.Added, 0))),
			e.link("/account/passkeys/"+k.ID+"/remove", "account.factor_remove")[0],
		})
	}
	return []Way{number, contacts, keys}
}

// ConfirmContact offers to send a code, and asks for it once it is sent.
func (e Entrance) ConfirmContact(to string, way directory.Way, sent bool) Ways {
	at := "/account/confirm/" + string(way)
	p := Ways{Heading: e.T("code.title." + string(way)), Text: e.T("code.will_send", to), Back: e.To("/account")}
	send := Way{Action: e.To(at), Button: e.T("code.send")}
	if sent {
		p.Text, send.Title, send.Button = e.T("code.sent", to), e.T("code.none"), e.T("code.resend")
		p.Parts = []Way{{Fields: []Field{CodeField(e.Lang, "code.label", "")}, Button: e.T("code.confirm")}}
	}
	if sent && e.Next != "" {
		send.Links = append(e.link("/account/profile", "code.mend"), Link{URL: e.Next, Label: e.T("code.later")})
	}
	p.Parts = append(p.Parts, send)
	return p
}

// AddPasskey makes a passkey. Where none can be made, key is nil, and better may name an address at which one can.
func (e Entrance) AddPasskey(key *KeyAsk, better string) Ways {
	p := Ways{Heading: e.T("passkey.add"), Text: e.T("passkey.own_device"), Back: e.To("/account"), Key: key}
	if key == nil {
		p.Text = e.T("passkey.no_site")
	}
	if key == nil && better != "" {
		p.Parts = []Way{{Links: []Link{{URL: better + e.To("/account/key"), Label: e.T("passkey.go", better)}}}}
	}
	return p
}

// Consent asks a citizen whether a tool may learn what the rows say.
func (e Entrance) Consent(tool string, rows []Row) Ways {
	answer := Field{Name: "allow", Label: e.T("tools.allow"), Kind: RadioField, Options: []Option{
		{Value: "yes", Label: e.T("tools.yes")}, {Value: "no", Label: e.T("tools.no")},
	}}
	return Ways{Heading: e.T("tools.open", tool), Text: e.T("tools.learns"), Parts: []Way{
		{Rows: rows, Fields: []Field{answer}, Button: e.T("tools.go")},
	}}
}

// Leave stands between a form and another site.
func (e Entrance) Leave(tool, address string) Ways {
	return Ways{Heading: e.T("tools.open", tool), Parts: []Way{{Links: []Link{{URL: address, Label: e.T("tools.go")}}}}}
}

// SignInNext is the page to come back to after signing in from this one, "" for the usual one.
func (f Frame) SignInNext() string {
	path, query, _ := strings.Cut(f.Path, "?")
	first, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	if slices.Contains([]string{"", "sign-in", "register", "reset", "forgot", "guest"}, first) {
		v, _ := url.ParseQuery(query)
		return v.Get("next")
	}
	return "/" + string(f.Lang) + f.Path
}
