package account

import (
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// Register asks for an account.
type Register struct {
	ui.Form
	Next   string // where to go afterwards
	Fields []ui.Field
}

func (Register) PageFile() string             { return "register" }
func (Register) PageTitle(l text.Lang) string { return l.T("register.title") }

// SignIn asks who it is; the frame's site says for which door.
type SignIn struct {
	ui.Form
	National bool       // the national identity is offered
	Key      *ui.KeyAsk // nil where no passkey can be used

	Next   string
	Fields []ui.Field
}

func (SignIn) PageFile() string             { return "signin" }
func (SignIn) PageTitle(l text.Lang) string { return l.T("sign_in.title") }
