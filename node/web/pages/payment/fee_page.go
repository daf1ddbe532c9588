package payment

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Takings is what the desk has taken in a period, and the sums by which a cashier closes the day.
type Takings struct {
	ui.Form
	Fields []ui.Field // of the period
	Sums   []ui.Row
	Lines  []Taking
	Table  string // address of the same as a workbook
	Part   string // said where this reader does not see all
	// Heading names office and period on paper.
	Heading string
	// Accounts are all changes of the account for transfers, the last first; Doubt says why the last does not count,
	// "" if it does.
	Accounts []string
	Doubt    string

	Notes     []string // are printed too
	Elsewhere bool     // another successor keeps its books
	Damaged   bool     // not all could be read

	Findings       []ui.Link    // what does not agree
	Cash, Receipts *ui.TillPage // nil unless the period is one day
	Unfolded       bool         // the receipts were asked for
}

// Taking is a payment, or one taken back.
type Taking struct {
	ui.Payment
	Code, URL, Applicant, Sum string
	Payer                     string // a note, if the receipt does not name the applicant
}

func (t Taking) note() string { return i18n.Address(t.Back, t.Payer) }

// LinesTable returns Lines as a table.
func (p Takings) LinesTable(l i18n.Lang) ui.Table {
	t := ui.Table{
		Amounts: true, Book: true,
		Heads: ui.Heads(l, "col.applicant", "takings.at", "takings.receipt", "takings.by", "takings.sum"),
	}
	for _, x := range p.Lines {
		t.Rows = append(t.Rows, ui.TableRow{Cells: []ui.Cell{
			ui.PersonCell(x.Applicant, x.Code, x.URL),
			{Text: l.Time(x.At)},
			{Text: x.Receipt, Small: x.note()},
			{Text: x.By},
			{Text: x.Sum, Small: x.Means},
		}})
	}
	return t
}

func (Takings) PageFile() string             { return "takings" }
func (Takings) PageTitle(l i18n.Lang) string { return l.T("cash.page") }

// PayFields ask for a payment and its official receipt.
func PayFields(l i18n.Lang, amount, means, series, number string) []ui.Field {
	return []ui.Field{
		{Name: "amount", Label: l.T("fee.amount"), Kind: ui.NumberField, Value: amount, Width: "m", Auto: "off"},
		{Name: "means", Label: l.T("fee.means"), Kind: ui.RadioField, Options: []ui.Option{
			{Value: "1", Label: l.T("fee.in_cash"), Chosen: means == "1"},
			{Value: "2", Label: l.T("fee.transferred"), Chosen: means == "2"},
		}},
		{Name: "series", Label: l.T("fee.series"), Kind: ui.TextField, Value: series, Width: "m", Auto: "off"},
		{Name: "number", Label: l.T("fee.number"), Kind: ui.NumberField, Value: number, Width: "m", Auto: "off"},
	}
}
