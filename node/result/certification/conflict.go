package certification

import (
	"errors"

	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

// Around a merger and its undo, two offices can change one entry: its writer signs it, while its keeper strikes it out
// or changes its fee. A hand-over keeps one version of the row, and this file saves what the other version had.

// salvageEntry gives an entry the signature and the strike of a version that has lost. Neither is ever taken back.
func (b *Books) salvageEntry(t *store.Tx, book store.Place, value []byte) error {
	if book != entriesPlace() {
		return nil
	}
	row, err := store.DecodeBytes[numbering.Entry[certentry.Entry]](value)
	if err != nil {
		return err
	}
	lost := row.Of
	e, err := find(t, lost.Ref)
	if err != nil || e.Chain != lost.Chain || e.At != lost.At {
		return err
	}
	signed := e.SignedAt == 0 && lost.SignedAt != 0
	struck := e.Struck == nil && lost.Struck != nil
	if !signed && !struck {
		return nil
	}
	if signed {
		e.Signer = lost.Signer
		e.SignedAt = lost.SignedAt
	}
	if struck {
		e.Struck = lost.Struck
		err = b.recall(t, e, store.Recalls.Issue)
	}
	return errors.Join(err, b.replaceAndCount(t, e))
}

// feeArrived gives an entry of a reopened office the fee that its keeper has set.
func feeArrived(t *store.Tx, book store.Place, name string) error {
	if book != lifecycle.Book(feeChanges) || t.InheritedFrom() != "" {
		return nil
	}
	c, found, err := feeChanges.Get(t, name)
	if err != nil || !found || c.Ref == (certentry.Ref{}) {
		return err
	}
	e, err := find(t, c.Ref)
	if errors.Is(err, ErrNoEntry) { // it is destroyed, or comes with this fee
		return nil
	}
	if err != nil || e.Fee == c.Fee && e.Receipt == c.Receipt {
		return err
	}
	e.Fee = c.Fee
	e.Receipt = c.Receipt
	return replace(t, e)
}
