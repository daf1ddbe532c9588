package ledger

import (
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
)

// Undecided is a submission that is neither accepted nor refused.
type Undecided struct {
	dossier.Submission
	Record signed.Record
	Exact  string // code that means it and no other
	// Where it was handed over it has a chain.
	Chain []dossier.Signed
	State dossier.State
}

// LoadUndecided finds a submission that is neither accepted nor refused, be it handed over to or by this office.
func (l *Ledger) LoadUndecided(op, code string) (w Undecided, err error) {
	err = l.Store.View(func(t *store.Tx) error {
		row, err := deskRow(t, code)
		if err != nil {
			return err
		}
		if row.Code != "" || dossier.Status(row.Status).Ended() {
			return directory.Errorf(op, directory.Conflict, "the submission was already accepted or refused")
		}
		w.Exact = LineCode(row)
		if w.Record, err = t.Submission(row.Chain); err != nil {
			return err
		}
		w.Chain, w.State, err = ReadChain(t, row.Chain)
		return UnlessNotFound(err)
	})
	if err != nil {
		return w, env.AsNotFound(op, err)
	}
	w.Submission, err = dossier.ReadSubmission(w.Record)
	return w, err
}

// SubmissionOf reads a submission of the store.
func SubmissionOf(t *store.Tx, id digest.Digest) (dossier.Submission, error) {
	r, err := t.Submission(id)
	if err != nil {
		return dossier.Submission{}, err
	}
	return dossier.ReadSubmission(r)
}
