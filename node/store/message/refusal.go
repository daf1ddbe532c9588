package message

import (
	"errors"

	"motcua/crypto/cbor"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/replication"
)

// Unwelcome is why a content is refused for good. Its text goes into the receipt: no personal data. What contradicts a
// chain held here is evidence, and is stored with the refusal.
type Unwelcome struct {
	Why      replication.Refusal
	Note     string
	Evidence func(*store.Tx) error
	Rule     *dossier.Rule // behind it, if any
}

func (u *Unwelcome) Error() string { return string(u.Why) + ": " + u.Note }

// Refuse returns an *Unwelcome with a note. The text of err, which may be nil, is added to the note.
func Refuse(note string, err error) error {
	if err != nil {
		note += ": " + err.Error()
	}
	return &Unwelcome{Why: replication.Unwelcome, Note: note}
}

// later tells whether a content may yet be taken: a newer edition may know its signer, a newer version of this program
// may read it. Then it is no verdict, and the sender brings it again.
func later(err error) bool {
	return errors.Is(err, replication.ErrUnknown) || errors.Is(err, cbor.ErrNewer)
}

// Unreadable refuses bytes that no version has written.
func Unreadable(err error) error {
	if later(err) {
		return err
	}
	return &Unwelcome{Why: replication.Unreadable, Note: err.Error()}
}

// UnlessLater refuses what is wrong whichever version reads it, and with whichever edition.
func UnlessLater(note string, err error) error {
	if later(err) {
		return err
	}
	return Refuse(note, err)
}
