package server

import (
	"context"
	"errors"

	"golang.org/x/mod/semver"

	"motcua/crypto/digest"
	"motcua/node/result/certification"
	"motcua/node/result/outgoing"
	"motcua/node/server/update"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// served is the last change of program that the data have seen. Releases up to 0.3 do not write it. Keys are append
// only.
type served struct {
	Program digest.Digest `cbor:"1,keyasint"`
	Since   int64         `cbor:"2,keyasint"` // Unix milliseconds
}

// lastServed is among the tables that package ledger declares.
const lastServed = store.Book[served]("update/served")

// guardNumbers tells the series who else may have given their numbers: lost machines, or clerks during a rollback.
// It runs before the office opens.
func (n *folder) guardNumbers() {
	programs, errPrograms := update.Folder(n.cfg.Dir).State()
	err := n.store.UpdateEvenIfFull(context.Background(), func(t *store.Tx) error {
		if err := ledger.SetLostMachines(t, n.replica.Replacements(n.enrolment.Office)); err != nil {
			return err
		}
		return n.noteProgram(t, programs)
	})
	if err = errors.Join(errPrograms, err); err != nil {
		n.log.Error("it is not known whether numbers were given elsewhere: check the last ones", "err", err)
	}
}

// noteProgram puts the books in doubt if a program without them has served since the last start.
func (n *folder) noteProgram(t *store.Tx, s update.State) error {
	if s.Running == nil {
		return nil
	}
	now := served{s.Running.Digest, s.Since.UnixMilli()}
	last, _, err := lastServed.Get(t, "")
	if err = ledger.UnlessDamaged(err); err != nil || last == now {
		return err
	}
	if s.Before != nil && lacksBooks(*s.Before, last) {
		err = errors.Join(outgoing.NoteInterruption(t, n.cfg.Now()), certification.NoteInterruption(t, n.cfg.Now()))
	}
	return errors.Join(err, lastServed.Put(t, "", now))
}

// lacksBooks tells whether clerks may have numbered by hand under a program. Release 0.3 brought the books. A build
// without a release's version is suspect if it has served in between, and left no mark.
func lacksBooks(p update.Program, last served) bool {
	if semver.Compare(p.Version, "v0.1.0") >= 0 {
		return semver.Compare(p.Version, "v0.3.0") < 0
	}
	return !last.Program.IsZero() && last.Program != p.Digest
}
