package page

import (
	"time"

	"motcua/node/text"
)

// Bill is what a dossier costs its applicant and what was paid of it.
type Bill struct {
	State    Tag
	Items    []Row // the fees with their amounts, and the sum where there are several
	Relief   string
	Payments []Payment
	Note     string // what to know where nobody has said what is owed, or the form gives another amount
	Giro     *Giro  // how to pay by transfer; nil where that cannot be done
	Acts     []Act  // of the desk
	Online   string // where the applicant pays on the national platform; "" for nowhere
}

// Payment is money received, against an official receipt. Back says when and why it was taken back, "" where it
// stands.
type Payment struct {
	At                       time.Time
	Amount                   uint64 // đồng
	Means, Receipt, By, Back string
	Links                    []Link // to the files of the receipt
}

// Giro is how to pay by transfer: the code for the app of a bank, and the same for typing.
type Giro struct {
	QR   QR
	Rows []Row
}

// Takings is what the desk has taken in a period, and the sums by which a cashier closes the day.
type Takings struct {
	Form
	Fields []Field // of the period
	Sums   []Row
	Lines  []Taking
	Table  string // address of the same as a workbook
	Part   string // said where this reader does not see all
	// Heading names office and period on paper.
	Heading string
	// Accounts are all changes of the account for transfers, the last first; Doubt says why the last does not count,
	// "" if it does.
	Accounts []string
	Doubt    string
}

// Taking is a payment, or one taken back.
type Taking struct {
	Payment
	Code, URL, Applicant, Sum string
}

func (Takings) file() string             { return "takings" }
func (Takings) title(l text.Lang) string { return l.T("takings.title") }

// PayFields ask for a payment and its official receipt.
func PayFields(l text.Lang, amount, means, series, number string) []Field {
	return []Field{
		{Name: "amount", Label: l.T("fee.amount"), Kind: NumberField, Value: amount, Width: "m", Auto: "off"},
		{Name: "means", Label: l.T("fee.means"), Kind: RadioField, Options: []Option{
			{Value: "1", Label: l.T("fee.in_cash"), Chosen: means == "1"},
			{Value: "2", Label: l.T("fee.transferred"), Chosen: means == "2"},
		}},
		{Name: "series", Label: l.T("fee.series"), Kind: TextField, Value: series, Width: "m", Auto: "off"},
		{Name: "number", Label: l.T("fee.number"), Kind: NumberField, Value: number, Width: "m", Auto: "off"},
	}
}
