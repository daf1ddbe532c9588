package page

import (
	"net/url"

	"motcua/node/dossier"
	"motcua/node/printout"
	"motcua/node/stamp"
	"motcua/node/text"
)

// Print offers a sheet by its addresses: as PDF for A4, and for a roll and as a page where it has those.
type Print struct {
	Label, Hint    string
	A4, Roll, Page string
}

// Letter is a printed sheet as a page. Its words are those of the PDF.
type Letter struct {
	Back  string
	Sheet printout.Sheet
	QR    QR
	Print Print
	Stub  *Stub // below a receipt; nil for a free dossier
}

// Stub says how the fee stands. It is printed while something is owed.
type Stub struct {
	Code, Fee string
	Owed      bool
	Pay       *QR // the code for paying by transfer, nil for none
}

func (Letter) file() string             { return "letter" }
func (p Letter) title(text.Lang) string { return text.Address(p.Sheet.Title, p.Sheet.Subtitle) }

// EndsFrom is the number of the block that stays on one page with the signatures.
func (p Letter) EndsFrom() int { return max(0, len(p.Sheet.Blocks)-1) }

// Registers lists the books and hand-over sheets of the office, and the forms in force.
type Registers struct {
	Made   *Print // just now
	Issued []Print
	Pages  Pager
	Phone  string // on sheets, where it is not the directory's
	Basis  string
	Forms  []FormInForce
}

// FormInForce is a form that the desk prints today.
type FormInForce struct {
	Name        string
	Unconfirmed bool
}

func (Registers) file() string             { return "registers" }
func (Registers) title(l text.Lang) string { return l.T("registers.title") }

// PhoneForm asks for the telephone number on sheets.
func PhoneForm(l text.Lang, phone, back string) Ask {
	return Ask{Heading: l.T("registers.set_phone"), Button: l.T("registers.save"), Back: back, Fields: []Field{{
		Name: "phone", Label: l.T("registers.phone"), Hint: l.T("registers.phone_hint"), Value: phone, Optional: true,
	}}}
}

// BookForm asks for the field and the period of a follow-up book.
func BookForm(l text.Lang, fields []Option, from, to string) Ask {
	return Ask{Heading: l.T("registers.book"), Text: l.T("registers.book_text"), Button: l.T("registers.issue"),
		Fields: []Field{
			{
				Name: "field", Label: l.T("registers.field"), Hint: l.T("registers.field_hint"), Kind: SelectField,
				Options: fields, Optional: true,
			},
			DayField(l, "from", "registers.from", from), DayField(l, "to", "registers.to", to),
		}}
}

// HandOverForm asks who takes which dossiers. Ticks are those to choose from.
func HandOverForm(l text.Lang, typed url.Values, ticks []Field) Ask {
	fields := []Field{
		{
			Name: "taker", Label: l.T("registers.taker"), Hint: l.T("registers.taker_hint"), Value: typed.Get("taker"),
			Max: 200, MaxBytes: dossier.MaxName, Focus: true,
		},
		{Name: "note", Label: l.T("registers.note"), Value: typed.Get("note"), Max: 500, Optional: true},
		{
			Name: "codes", Label: l.T("registers.codes"), Hint: l.T("registers.codes_hint"), Kind: AreaField,
			Value: typed.Get("codes"), Optional: len(ticks) > 0,
		},
	}
	if len(ticks) > 0 {
		ticks[0].Section = l.T("registers.recent")
	}
	return Ask{Heading: l.T("registers.hand_over"), Button: l.T("registers.issue"), Fields: append(fields, ticks...)}
}

// SheetCheck checks a printed sheet by its QR code.
type SheetCheck struct {
	Form
	Fields []Field
	Told   *stamp.Told // nil before a check
}

func (SheetCheck) file() string             { return "sheet_check" }
func (SheetCheck) title(l text.Lang) string { return l.T("stamp.check") }

// SheetCheckFields take a scanner's text, or a file. With focus, a scanner can type at once.
func SheetCheckFields(l text.Lang, typed string, focus bool) []Field {
	return []Field{
		{Name: "text", Label: l.T("stamp.text"), Hint: l.T("stamp.text_hint"), Value: typed, Auto: "off", Focus: focus},
		{Name: "file", Label: l.T("stamp.file"), Hint: l.T("stamp.file_hint"), Kind: FileField},
	}
}
