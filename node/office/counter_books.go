package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// counterBooks gives the counter the books of certification.
type counterBooks struct{ *certification.Books }

func (b counterBooks) Implied(
	p directory.Procedure, who dossier.Applicant, subject string, counts tariff.Case, note string,
) ([]certentry.Entry, error) {
	return b.Books.Implied(p, certification.PlainEntry(who, subject, counts), note)
}

func (counterBooks) Prepare(t *store.Tx, chain digest.Digest, entries []certentry.Entry) error {
	return certification.Prepare(t, chain, entries)
}

func (b counterBooks) HasEntries(chain digest.Digest) (bool, error) {
	booked, err := b.CaseOf(chain)
	return len(booked.Entries) > 0, err
}

func (b counterBooks) CorrectFees(
	ctx context.Context, actor directory.Account, batch *ledger.Batch, drawer *payment.Drawer, c payment.Correction,
) error {
	return b.Fees.Correct(ctx, actor, batch, drawer, c)
}

func (b counterBooks) Pen(ctx context.Context, clerk directory.Account) (counter.Pen, error) {
	pen, err := b.Books.Pen(ctx, clerk)
	if err != nil {
		return nil, err
	}
	return pen, nil
}
