package verification

import (
	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
	"motcua/node/web/ui"
)

// Verify asks for the evidence of a dossier, and says what came of checking one before.
type Verify struct {
	ui.Form
	Fields      []ui.Field
	Fingerprint string // of this province
	Checked     *Checked
	Signed      *evidence.ToldSigned // of a PDF that was checked by its own signatures
}

// Checked is what came of a check, with what is said of a file that was held against the evidence, "" for none.
type Checked struct {
	evidence.Told
	File     string
	FileGood bool
}

// Uploads tells that the page takes files.
func (Verify) Uploads() bool { return true }

func (Verify) PageFile() string             { return "verify" }
func (Verify) PageTitle(l i18n.Lang) string { return l.T("evidence.title") }

// VerifyFields asks for the evidence, and a file to hold against it.
func VerifyFields(l i18n.Lang) []ui.Field {
	how := l.T("evidence.choose_how") + " " + l.T("result.also_signed")
	return []ui.Field{
		{Name: "evidence", Label: l.T("evidence.choose"), Hint: how, Kind: ui.FileField},
		{Name: "file", Label: l.T("evidence.also"), Hint: l.T("evidence.also_how"), Kind: ui.FileField, Optional: true},
	}
}
