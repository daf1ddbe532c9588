package till

import (
	"errors"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/ereceipt"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/ledger"
	"motcua/node/store"
	"motcua/node/text"
)

func receiptSearch() lifecycle.Search {
	s := lifecycle.Rows("receipt", lifecycle.Book(receipts), receiptRecords).Indexed(findReceipts)
	s.Misses = directory.Text{
		VI: "Yêu cầu của một người chỉ tìm được biên lai của hồ sơ chưa tiêu hủy.",
		EN: "A person's own request finds only the receipts of dossiers that are not destroyed.",
	}
	return s
}

func receiptRecords(t *store.Tx, r ereceipt.Receipt) ([]lifecycle.Record, error) {
	row, err := t.Rows().Get(r.Chain)
	payer := dossier.Applicant{
		Account: directory.AccountID(row.Account),
		Name:    r.Payer.Name, Identity: r.Payer.TaxCode, Phone: r.Payer.Phone, Address: r.Payer.Address,
	}
	what := func(l text.Lang) string {
		if r.CancelledAt > 0 {
			return text.Address(l.Money(r.Amount), r.Code, l.T("bl.void"))
		}
		return text.Address(l.Money(r.Amount), r.Code)
	}
	return []lifecycle.Record{{
		At: r.At, Code: r.Name(), What: directory.Text{VI: what(text.VI), EN: what(text.EN)},
		Persons: []dossier.Applicant{payer},
		Readers: lifecycle.Readers{Procedure: row.Procedure, Version: row.ProcVersion, Dossier: r.Chain},
	}}, ledger.UnlessGone(err)
}

func findReceipts(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	payments, err := ledger.PaymentsIn(t, who.Dossiers)
	for _, p := range payments {
		ref, _, errRef := byPayment.Get(t, p.ID.String())
		r, kept, errReceipt := receipts.Get(t, ref.String())
		err = errors.Join(err, errRef, errReceipt)
		if kept {
			found, errRecord := receiptRecords(t, r)
			all = append(all, found...)
			err = errors.Join(err, errRecord)
		}
	}
	return all, err
}
