package counter

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/tariff"
	"motcua/node/dossier"
	"motcua/node/internal/certification/certbook"
	"motcua/node/ledger"
	"motcua/node/store"
	"motcua/node/till"
)

// Books are the books of certification, as far as the counter writes in them.
type Books interface {
	// Check validates and completes the entries that a clerk has typed.
	Check(clerk directory.Account, p directory.Procedure, typed []certbook.Entry) ([]certbook.Entry, error)
	// Implied returns the entry of same-day work for which nobody has typed one, or none.
	Implied(
		p directory.Procedure, who dossier.Applicant, subject string, counts tariff.Case, note string,
	) ([]certbook.Entry, error)
	// Prepare keeps the entries of a dossier that is certified later.
	Prepare(t *store.Tx, chain digest.Digest, entries []certbook.Entry) error
	HasEntries(chain digest.Digest) (bool, error)
	// CorrectFees adds the correction of a dossier's fees to a batch.
	CorrectFees(context.Context, directory.Account, *ledger.Batch, *till.Drawer, till.Correction) error
	Pen(ctx context.Context, clerk directory.Account) (Pen, error)
}

// A Pen gives numbers in the books. Nobody else can until it is closed.
type Pen interface {
	// Enter numbers the entries of a dossier, and returns the note that names the numbers.
	Enter(s dossier.State, by dossier.Act, entries []certbook.Entry) (note string, err error)
	// Write stores what was entered.
	Write(*store.Tx) error
	Close()
}
