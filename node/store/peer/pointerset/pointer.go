package pointerset

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store/env"
)

// Head is what all pointers have. A kind of pointer embeds it, and uses other keys.
type Head struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	At     int64                `cbor:"2,keyasint"` // when it was made, Unix milliseconds
	End    *End                 `cbor:"6,keyasint,omitempty"`
}

//lint:ignore U1000 the kinds of other packages are Pointers by it
func (h Head) head() Head { return h }

// Pointer is a kind of pointer. Its encoding is stored and hashed, so its keys are append only.
type Pointer interface {
	head() Head
	// IsWellFormed checks all but the [Head].
	IsWellFormed() bool
	// Weight is about the hundreds of bytes that it adds to a commit.
	Weight() int
}

// endWeight is the weight of a pointer with a signature.
const endWeight = 50

// maxName bounds the name of the pointer that is ended, in bytes.
const maxName = 200

// Name is the office, a slash, the day as yyyymmdd and a digest of the pointer.
func Name(p Pointer) string {
	raw, _ := cbor.Marshal(p) // its types all encode
	day := strings.ReplaceAll(string(directory.DateOf(time.UnixMilli(p.head().At))), "-", "")
	sum := digest.Of(raw)
	return fmt.Sprintf("%s/%s%x", p.head().Office, day, sum[:12])
}

// OfficeOf returns the office in a pointer's [Name].
func OfficeOf(name string) directory.OfficeCode {
	office, _, _ := strings.Cut(name, "/")
	return directory.OfficeCode(office)
}

var errMalformed = errors.New("a pointer is malformed")

// Verify checks a pointer before it is kept. Whether a successor's end counts is for [Exchange.EndOf].
func Verify(here *env.Env, p Pointer) error {
	h := p.head()
	if _, known := here.Directory.Office(h.Office); !known || h.At <= 0 || h.At > dossier.MaxAt {
		return errMalformed
	}

	switch {
	case !p.IsWellFormed():
		return errMalformed
	case h.End == nil:
		return nil
	case len(h.End.Of) > maxName || string(h.End.Proof.Body) != string(h.statement()):
		return errMalformed
	case !here.Routes.SpeaksFor(string(h.Office), string(OfficeOf(h.End.Of))):
		return fmt.Errorf("office %s ends a pointer of another office", h.Office)
	}

	key, err := here.KeyOf(string(h.Office), h.At, h.End.Proof.Signer)
	if err != nil {
		return err
	}
	return h.End.Proof.Verify(key, endLabel)
}
