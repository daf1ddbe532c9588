package ledger

import (
	"errors"
	"slices"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
)

// DossierLost is why a dossier cannot be shown: its office had it, and was put back to data from before that. Its code
// is NotFound.
type DossierLost struct {
	Code   string
	Office overview.Ref
}

func (e *DossierLost) Error() string { return e.Unwrap().Error() }

// LostDossierOp tells another office's node that a dossier is lost, for an answer has no code for it.
const LostDossierOp = "lost dossier"

// Unwrap gives it a code.
func (e *DossierLost) Unwrap() error {
	return directory.Errorf(LostDossierOp, directory.NotFound,
		"office %s was rolled back to older data and lacks %s; bring the receipt to its desk", e.Office.Code, e.Code)
}

// SaysLost tells whether an error, of this node or of another, is about a lost dossier.
func SaysLost(err error) bool {
	e, ok := errors.AsType[*directory.Error](err)
	return ok && e.Op == LostDossierOp
}

// LostName names the setting that keeps the track of a lost dossier.
func LostName(code string) string { return lostPrefix + code }

// LostTrack returns what the directory knew of a dossier when this node found it missing, by either of its codes.
func LostTrack(t *store.Tx, code string) (tr directory.Track, ok bool, err error) {
	b, ok, err := t.Get(LostName(code))
	if err == nil && ok {
		err = cbor.Unmarshal(b, &tr)
	}
	return tr, ok, err
}

// LostHere is for a code under which nothing was found. It returns a DossierLost if the code is noted as lost and
// whoever asks may know that, a [DossierDestroyed] if it has a grave, else nil.
func (l *Ledger) LostHere(code string, mayKnow func(directory.Track) bool) error {
	return l.Store.View(func(t *store.Tx) error {
		if err := destroyedHere(t, code); err != nil {
			return err
		}
		tr, noted, err := LostTrack(t, code)
		if err != nil || !noted || !mayKnow(tr) {
			return err
		}
		if whole, err := HoldsAll(t, tr); err != nil || whole {
			return err
		}
		return &DossierLost{tr.Code, l.Ref(string(l.Code), l.Today())}
	})
}

// AnyTrack is for LostHere, where whoever asks may know of every dossier.
func AnyTrack(directory.Track) bool { return true }

// FileLost is why a paper or result cannot be opened: it is damaged or missing at the office that keeps it, which is
// looking for a whole copy. Its code is NotFound.
type FileLost struct{ Op string }

func (e *FileLost) Error() string { return e.Op + ": the file is damaged or missing at this office" }

// LostFileOp tells another office's node that a file is lost, for an answer has no code for it.
const LostFileOp = "lost file"

// BlockedFileOp tells another office's node that a file has malware.
const BlockedFileOp = "blocked file"

// Unwrap gives it a code.
func (e *FileLost) Unwrap() error {
	return directory.Errorf(LostFileOp, directory.NotFound,
		"the file is damaged or missing at the office that keeps it, which is looking for a whole copy")
}

// HoldsAll tells whether this node has a dossier as far as a track describes it, or has destroyed it.
func HoldsAll(t *store.Tx, tr directory.Track) (bool, error) {
	rows, err := t.Rows().AllByCode(tr.Submission(), MaxShared)
	if errors.Is(err, store.ErrNotFound) {
		return errors.Is(err, store.ErrDestroyed), nil
	}
	return slices.ContainsFunc(rows, func(r store.Row) bool {
		switch {
		case tr.IsReservation():
			return r.Code != "" || dossier.Status(r.Status).Ended()
		case tr.Alias != "" && r.Code != tr.Code:
			return false
		}
		return tr.State == directory.StateSubmitted || r.Updated >= tr.AsOf
	}), err
}
