package plots

import (
	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/store/peer/pointerset"
)

// pointer is what other offices learn. It has exactly one of Key, Act and End. An End withdraws a transaction, or
// lifts a stop notice.
type pointer struct {
	pointerset.Head
	Key   *reuse.Secret   `cbor:"3,keyasint,omitempty"` // of the office's tags
	Act   *Act            `cbor:"4,keyasint,omitempty"`
	Tags  []directory.Tag `cbor:"5,keyasint,omitempty"` // of the Act's plots
	Nonce string          `cbor:"7,keyasint,omitempty"` // tells equal acts apart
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

// The bounds of a pointer.
const (
	maxTags = 700 // so that it fits into a question
	maxText = 200 // characters of a number, a kind or an issuer
)

func (a Act) wellFormed() bool {
	for _, s := range []string{a.Number, a.Kind.VI, a.Kind.EN, a.Issuer} {
		if len([]rune(s)) > maxText {
			return false
		}
	}
	return a.Number != "" && a.Day.Validate() == nil && (a.Until == "" || a.Until.Validate() == nil)
}

// IsWellFormed implements [pointerset.Pointer].
func (p pointer) IsWellFormed() bool {
	if len(p.Nonce) > maxText || len(p.Tags) > maxTags {
		return false
	}
	if p.Act != nil {
		return p.Key == nil && p.End == nil && p.Act.wellFormed()
	}
	return len(p.Tags) == 0 && (p.Key == nil) != (p.End == nil)
}

// Weight implements [pointerset.Pointer].
func (p pointer) Weight() int { return 10 + len(p.Tags) }
