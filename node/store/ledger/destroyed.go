package ledger

import (
	"errors"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
)

// DossierDestroyed is why a dossier cannot be shown: it was destroyed by a recorded decision. Anybody who knows its
// code may learn that and the day. Its code is NotFound.
type DossierDestroyed struct {
	Code string
	On   directory.Date
}

func (e *DossierDestroyed) Error() string { return e.Unwrap().Error() }

// DestroyedDossierOp tells another office's node that a dossier is destroyed, for an answer has no code for it.
const DestroyedDossierOp = "destroyed dossier"

// destroyedOn stands between code and day in the message, which other nodes read.
const destroyedOn = " was destroyed on "

// Unwrap gives it a code.
func (e *DossierDestroyed) Unwrap() error {
	return directory.Errorf(DestroyedDossierOp, directory.NotFound, "%s%s%s", e.Code, destroyedOn, e.On)
}

// AsDestroyed tells whether an error, of this node or of another, is about a destroyed dossier.
func AsDestroyed(err error) (*DossierDestroyed, bool) {
	e, ok := errors.AsType[*directory.Error](err)
	if !ok || e.Op != DestroyedDossierOp {
		return nil, false
	}
	before, day, _ := strings.Cut(e.Message, destroyedOn)
	d := &DossierDestroyed{before[strings.LastIndex(before, " ")+1:], directory.Date(day)}
	return d, day != "" && d.On.Validate() == nil
}

// destroyedHere returns a DossierDestroyed if a code has a grave, else nil.
func destroyedHere(t *store.Tx, code string) error {
	g, buried, err := t.GraveOfCode(code)
	if err != nil || !buried {
		return err
	}
	return &DossierDestroyed{code, directory.DateOf(time.UnixMilli(g.At))}
}

// Destroyed returns a [DossierDestroyed] if a chain has a grave with a code, else nil.
func (l *Ledger) Destroyed(chain digest.Digest) error {
	return l.Store.View(func(t *store.Tx) error {
		g, buried, err := t.Grave(chain)
		if err != nil || !buried || g.Code == "" {
			return err
		}
		return &DossierDestroyed{g.Code, directory.DateOf(time.UnixMilli(g.At))}
	})
}
