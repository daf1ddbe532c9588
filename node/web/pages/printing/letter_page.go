package printing

import (
	"net/url"

	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/web/ui"
)

// Letter is a printed sheet as a page. Its words are those of the PDF.
type Letter struct {
	Back  string
	Sheet layout.Sheet
	QR    ui.QR
	Print ui.Print
	Stub  *Stub // below a receipt; nil for a free dossier
}

// Stub says how the fee stands. It is printed while something is owed.
type Stub struct {
	Code, Fee string
	Owed      bool
	Pay       *ui.QR // the code for paying by transfer, nil for none
}

func (Letter) PageFile() string             { return "letter" }
func (p Letter) PageTitle(i18n.Lang) string { return i18n.Address(p.Sheet.Title, p.Sheet.Subtitle) }

// EndsFrom is the number of the block that stays on one page with the signatures.
func (p Letter) EndsFrom() int { return max(0, len(p.Sheet.Blocks)-1) }

// Long tells whether the sheet needs smaller type to share a page with its stub.
func (p Letter) Long() bool { return len([]rune(p.Sheet.Text())) > 2150 }

// Registers lists the books and hand-over sheets of the office, and the forms in force.
type Registers struct {
	Made   *ui.Print // just now
	Issued []ui.Print
	Pages  ui.Pager
	Basis  string
	Forms  []FormInForce
}

// FormInForce is a form that the desk prints today.
type FormInForce struct {
	Name        string
	Unconfirmed bool
}

func (Registers) PageFile() string             { return "registers" }
func (Registers) PageTitle(l i18n.Lang) string { return l.T("registers.title") }

// BookForm asks for the field and the period of a follow-up book.
func BookForm(l i18n.Lang, fields []ui.Option, from, to string) ui.Ask {
	return ui.Ask{Heading: l.T("registers.book"), Text: l.T("registers.book_text"), Button: l.T("registers.issue"),
		Fields: []ui.Field{
			{
				Name: "field", Label: l.T("registers.field"), Hint: l.T("registers.field_hint"), Kind: ui.SelectField,
				Options: fields, Optional: true,
			},
			ui.DayField(l, "from", "registers.from", from), ui.DayField(l, "to", "registers.to", to),
		}}
}

// HandOverForm asks who takes which dossiers. Ticks are those to choose from.
func HandOverForm(l i18n.Lang, typed url.Values, ticks []ui.Field) ui.Ask {
	fields := []ui.Field{
		{
			Name: "taker", Label: l.T("registers.taker"), Hint: l.T("registers.taker_hint"), Value: typed.Get("taker"),
			Max: 200, MaxBytes: dossier.MaxName, Focus: true,
		},
		{Name: "note", Label: l.T("registers.note"), Value: typed.Get("note"), Max: 500, Optional: true},
		{
			Name: "codes", Label: l.T("registers.codes"), Hint: l.T("registers.codes_hint"), Kind: ui.AreaField,
			Value: typed.Get("codes"), Optional: len(ticks) > 0,
		},
	}
	if len(ticks) > 0 {
		ticks[0].Section = l.T("registers.recent")
	}
	return ui.Ask{Heading: l.T("registers.hand_over"), Button: l.T("registers.issue"), Fields: append(fields, ticks...)}
}
