package plots

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/store/env"
)

// pointer is what other offices learn. It has exactly one of Key, Act and End.
type pointer struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	At     int64                `cbor:"2,keyasint"`           // when it was made, Unix milliseconds
	Key    *reuse.Secret        `cbor:"3,keyasint,omitempty"` // of the office's tags
	Act    *Act                 `cbor:"4,keyasint,omitempty"`
	Tags   []directory.Tag      `cbor:"5,keyasint,omitempty"` // of the Act's plots
	End    *end                 `cbor:"6,keyasint,omitempty"`
	Nonce  string               `cbor:"7,keyasint,omitempty"` // tells equal acts apart
}

// Act is all that other offices learn of a transaction or a stop notice.
type Act struct {
	Number string         `cbor:"1,keyasint"`
	Day    directory.Date `cbor:"2,keyasint"`
	Kind   directory.Text `cbor:"3,keyasint,omitzero"`  // of a transaction
	Issuer string         `cbor:"4,keyasint,omitempty"` // of a stop notice
	Until  directory.Date `cbor:"5,keyasint,omitempty"` // the last day of a stop notice, if it names one
}

// IsStop tells a stop notice from a transaction.
func (a Act) IsStop() bool { return a.Issuer != "" }

// end withdraws a transaction, or lifts a stop notice. It silences a warning, so it is signed.
type end struct {
	Of    string        `cbor:"1,keyasint"` // the name of a pointer
	Proof signed.Record `cbor:"2,keyasint"`
}

const endLabel = "motcua plot end v1"

// The bounds of a pointer.
const (
	maxTags = 700 // so that it fits into a question
	maxText = 200 // characters of a number, a kind or an issuer
)

// name is the office, a slash, the day as yyyymmdd and a digest of the pointer.
func (p pointer) name() string {
	raw, _ := cbor.Marshal(p) // its types all encode
	day := strings.ReplaceAll(string(directory.DateOf(time.UnixMilli(p.At))), "-", "")
	sum := digest.Of(raw)
	return fmt.Sprintf("%s/%s%x", p.Office, day, sum[:12])
}

func officeOf(name string) directory.OfficeCode {
	office, _, _ := strings.Cut(name, "/")
	return directory.OfficeCode(office)
}

// statement is what the proof of an end signs.
func (p pointer) statement() []byte { return fmt.Appendf(nil, "%s\n%d\n%s", p.Office, p.At, p.End.Of) }

var errMalformed = errors.New("a pointer is malformed")

func (a Act) wellFormed() bool {
	for _, s := range []string{a.Number, a.Kind.VI, a.Kind.EN, a.Issuer} {
		if len([]rune(s)) > maxText {
			return false
		}
	}
	return a.Number != "" && a.Day.Validate() == nil && (a.Until == "" || a.Until.Validate() == nil)
}

// verify checks a pointer before it is kept. Whether a successor's end counts is for [Register.endedAct].
func (p pointer) verify(pr *env.Env) error {
	if _, known := pr.Directory.Office(p.Office); !known || p.At <= 0 || p.At > dossier.MaxAt {
		return errMalformed
	}
	switch {
	case len(p.Nonce) > maxText || len(p.Tags) > maxTags || p.Act == nil && len(p.Tags) > 0:
		return errMalformed
	case p.Key != nil && p.Act == nil && p.End == nil:
		return nil
	case p.Act != nil && p.Key == nil && p.End == nil && p.Act.wellFormed():
		return nil
	case p.End == nil || p.Key != nil || p.Act != nil || len(p.End.Of) > maxText:
		return errMalformed
	case string(p.End.Proof.Body) != string(p.statement()):
		return errMalformed
	case !pr.Routes.SpeaksFor(string(p.Office), string(officeOf(p.End.Of))):
		return fmt.Errorf("office %s ends an act of another office", p.Office)
	}
	key, err := pr.KeyOf(string(p.Office), p.At, p.End.Proof.Signer)
	if err != nil {
		return err
	}
	return p.End.Proof.Verify(key, endLabel)
}
