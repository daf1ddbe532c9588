package ui

import "time"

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

	// For the applicant: the đồng that are left to pay, and how to pay them.
	Owed   uint64
	Advice string
}

// Payment is money received, against an official receipt. Back says when and why it was taken back, "" where it
// stands.
type Payment struct {
	At                       time.Time
	Amount                   uint64 // đồng
	Means, Receipt, By, Back string
	Links                    []Link // to the files of the receipt
	// Collection is shown in the place of Receipt where a provider numbers the receipts. States say how those stand.
	Collection string
	States     []string
}

// Giro is how to pay by transfer: the code for the app of a bank, and the same for typing.
type Giro struct {
	QR   QR
	Rows []Row
}
