package account

import (
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Register asks for an account.
type Register struct {
	ui.Form
	Next   string // where to go afterwards
	Fields []ui.Field
}

func (Register) PageFile() string             { return "register" }
func (Register) PageTitle(l i18n.Lang) string { return l.T("register.title") }

// Unlock asks for the password of a locked desk.
type Unlock struct {
	ui.Form
	Name, Action, SignIn string
	Password             ui.Field
}

func (Unlock) PageFile() string             { return "unlock" }
func (Unlock) PageTitle(l i18n.Lang) string { return l.T("unlock.title") }

// SignIn asks who it is; the frame's site says for which door.
type SignIn struct {
	ui.Form
	National bool       // the national identity is offered
	Key      *ui.KeyAsk // nil where no passkey can be used

	Next   string
	Fields []ui.Field
}

func (SignIn) PageFile() string             { return "signin" }
func (SignIn) PageTitle(l i18n.Lang) string { return l.T("sign_in.title") }

// Files tells whether the sign-in leads on to a filing, for which nobody needs an account.
func (p SignIn) Files() bool {
	path, _, _ := strings.Cut(p.Next, "?")
	begins := strings.HasSuffix(path, "/start") || strings.Contains(path, "/life/") && strings.HasSuffix(path, "/offices")
	return begins || strings.HasSuffix(path, "/open/file")
}

func (p SignIn) PageKey() *ui.KeyAsk { return p.Key }
