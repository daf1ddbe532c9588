package ledger

import (
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
)

// BillOf is the fee of a dossier. Once it has ended and its office has closed nobody can record a payment, so that
// nobody is asked for one.
func (l *Ledger) BillOf(s dossier.State, pl dossier.Plan) dossier.Bill {
	b := pl.Bill(s)
	b.Over = b.Over || s.Ended() && l.IsClosed(directory.OfficeCode(s.Answers()))
	return b
}

// BillIsTold tells whether an officer has said or taken anything. Until then everybody knows as much from the
// catalogue.
func BillIsTold(s dossier.State) bool { return s.Bill.Said || len(s.Bill.Payments) > 0 }

// RowBill is the fee as the row of a dossier keeps it, nil for none: as it was last written here, or told by the
// office that answers for it.
func RowBill(r store.Row) (*dossier.Bill, error) {
	x, err := extraOf(r)
	return x.Bill, err
}

// feeTerms are what a row is found by for its fee: the reference of a transfer.
func feeTerms(s dossier.State, pl dossier.Plan) []string {
	if len(pl.Procedure.Fees) == 0 || s.Code == "" {
		return nil
	}
	return []string{dossier.Reference(s.Code)}
}
