package account

import (
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// AccountPass is what the owner of an account shows at a desk to have it confirmed.
type AccountPass struct {
	Login, Code string
	QR          ui.QR
}

func (AccountPass) PageFile() string             { return "account_pass" }
func (AccountPass) PageTitle(l text.Lang) string { return l.T("link.pass") }
