package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/tariff"
	"motcua/node/counter"
	"motcua/node/dossier"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/certification/certify"
	"motcua/node/ledger"
	"motcua/node/store"
	"motcua/node/till"
)

// counterBooks gives the counter the books of certification.
type counterBooks struct{ *certify.Books }

func (b counterBooks) Implied(
	p directory.Procedure, who dossier.Applicant, subject string, counts tariff.Case, note string,
) ([]certbook.Entry, error) {
	return b.Books.Implied(p, certify.PlainEntry(who, subject, counts), note)
}

func (counterBooks) Prepare(t *store.Tx, chain digest.Digest, entries []certbook.Entry) error {
	return certify.Prepare(t, chain, entries)
}

func (b counterBooks) HasEntries(chain digest.Digest) (bool, error) {
	booked, err := b.CaseOf(chain)
	return len(booked.Entries) > 0, err
}

func (b counterBooks) CorrectFees(
	ctx context.Context, actor directory.Account, batch *ledger.Batch, drawer *till.Drawer, c till.Correction,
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
