package counter

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Books are the books of certification, as far as the counter writes in them.
type Books interface {
	// Check validates and completes the entries that a clerk has typed.
	Check(clerk directory.Account, p directory.Procedure, typed []certentry.Entry) ([]certentry.Entry, error)
	// Implied returns the entry of same-day work for which nobody has typed one, or none.
	Implied(
		p directory.Procedure, who dossier.Applicant, subject string, counts tariff.Case, note string,
	) ([]certentry.Entry, error)
	// Prepare keeps the entries of a dossier that is certified later.
	Prepare(t *store.Tx, chain digest.Digest, entries []certentry.Entry) error
	HasEntries(chain digest.Digest) (bool, error)
	// CorrectFees adds the correction of a dossier's fees to a batch.
	CorrectFees(context.Context, directory.Account, *ledger.Batch, *payment.Drawer, payment.Correction) error
	Pen(ctx context.Context, clerk directory.Account) (Pen, error)
}

// A Pen gives numbers in the books. Nobody else can until it is closed.
type Pen interface {
	// Enter numbers the entries of a dossier, and returns the note that names the numbers.
	Enter(s dossier.State, by dossier.Act, entries []certentry.Entry) (note string, err error)
	// Write stores what was entered.
	Write(*store.Tx) error
	Close()
}
