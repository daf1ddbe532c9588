package payment

import (
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

func receiptSearch() lifecycle.Search {
	s := lifecycle.Rows("receipt", lifecycle.Book(receipts), receiptRecords).Indexed(findReceipts)
	s.Misses = directory.Text{
		VI: "Biên lai của hồ sơ đã tiêu hủy chỉ tìm được theo số định danh ghi trên đó.",
		EN: "The receipt of a destroyed dossier is found only by the identity number on it.",
	}
	return s
}

func receiptRecords(t *store.Tx, r receipt.Receipt) ([]lifecycle.Record, error) {
	row, err := rowOf(t, r.Chain)
	payer := dossier.Applicant{
		Account: directory.AccountID(row.Account),
		Name:    r.Payer.Name, Identity: r.Payer.TaxCode, Phone: r.Payer.Phone, Address: r.Payer.Address,
	}
	what := func(l i18n.Lang) string {
		if r.CancelledAt > 0 {
			return i18n.Address(l.Money(r.Amount), r.Code, l.T("bl.void"))
		}
		return i18n.Address(l.Money(r.Amount), r.Code)
	}
	return []lifecycle.Record{{
		At: r.At, Code: r.Name(), What: i18n.BothFrom(what),
		Persons: []dossier.Applicant{payer},
		Readers: lifecycle.Readers{Procedure: row.Procedure, Version: row.ProcVersion, Dossier: r.Chain},
	}}, ledger.UnlessGone(err)
}

func findReceipts(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	payments, err := ledger.PaymentsIn(t, who.Dossiers)
	for _, chain := range who.Dossiers {
		x, _ := forkedExtract(t, chain) // package scrub reports damage
		payments = append(payments, x.Payments...)
	}

	refs, errPayer := byPayer.List(t, who.Identity+"/", lifecycle.MaxFound)
	err = errors.Join(err, errPayer)
	cut := len(refs) == lifecycle.MaxFound
	for _, p := range payments {
		ref, _, errRef := byPayment.Get(t, p.ID.String())
		err = errors.Join(err, errRef)
		if !slices.Contains(refs, ref) {
			refs = append(refs, ref)
		}
	}
	for _, ref := range refs {
		r, kept, errReceipt := receipts.Get(t, ref.String())
		err = errors.Join(err, errReceipt)
		if kept {
			found, errRecord := receiptRecords(t, r)
			all = append(all, found...)
			err = errors.Join(err, errRecord)
		}
	}
	if err == nil && cut {
		return all, lifecycle.ErrCut
	}
	return all, err
}

func payerName(r receipt.Receipt) string { return r.Payer.TaxCode + "/" + r.Name() }

// indexPayer lets the receipt of a payment be found without its dossier.
func indexPayer(t *store.Tx, payment digest.Digest) error {
	r, _, err := receiptFor(t, payment)
	if r.Payer.TaxCode == "" {
		return ledger.UnlessDamaged(err)
	}
	return byPayer.Put(t, payerName(r), r.Ref)
}

// extractSearch lists extracts for the report of a breach. A name alone does not tell whose one is.
func extractSearch() lifecycle.Search {
	read := func(_ *store.Tx, x Extract) ([]lifecycle.Record, error) {
		r := lifecycle.Record{
			Code: x.Code, Persons: []dossier.Applicant{{Name: x.Applicant}},
			Readers: lifecycle.Readers{Procedure: x.Procedure, Version: x.Version, Dossier: x.Chain},
		}
		if len(x.Bookings) > 0 {
			r.At = x.Bookings[0].At
		}
		return []lifecycle.Record{r}, nil
	}
	none := func(*store.Tx, lifecycle.Subject) ([]lifecycle.Record, error) { return nil, nil }
	s := lifecycle.Rows("taking", lifecycle.Book(extracts), read).Indexed(none)
	s.Misses = directory.Text{
		VI: "Khoản thu của hồ sơ đã tiêu hủy chỉ ghi họ tên, nên yêu cầu của một người không tìm được.",
		EN: "The takings of a destroyed dossier have only a name, so a person's own request does not find them.",
	}
	return s
}
