package verification

import (
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/web/ui"
)

// SheetCheck checks a printed sheet by its QR code.
type SheetCheck struct {
	ui.Form
	Fields []ui.Field
	Told   *signedqr.Told // nil before a check
}

// Uploads tells that the page takes files.
func (SheetCheck) Uploads() bool { return true }

func (SheetCheck) PageFile() string             { return "sheet_check" }
func (SheetCheck) PageTitle(l i18n.Lang) string { return l.T("stamp.check") }

// SheetCheckFields take a scanner's text, or a file. With focus, a scanner can type at once.
func SheetCheckFields(l i18n.Lang, typed string, focus bool) []ui.Field {
	return []ui.Field{
		{Name: "text", Label: l.T("stamp.text"), Hint: l.T("stamp.text_hint"), Value: typed, Auto: "off", Focus: focus},
		{Name: "file", Label: l.T("stamp.file"), Hint: l.T("stamp.file_hint"), Kind: ui.FileField},
	}
}
