package certbook

import "strings"

// Remark is a dated note beside an entry, also in a closed year. It changes neither the entry nor the book's counts.
// Keys are append only.
type Remark struct {
	Kind RemarkKind `cbor:"1,keyasint"`
	At   int64      `cbor:"2,keyasint"` // Unix milliseconds
	By   string     `cbor:"3,keyasint"`
	Text string     `cbor:"4,keyasint"`          // the reason, or the number of the amendment
	Was  Person     `cbor:"5,keyasint,omitzero"` // of a correction
	Now  Person     `cbor:"6,keyasint,omitzero"`
}

// RemarkKind is stored. Its sentence has the key "certify.remark." and its value.
type RemarkKind string

// The kinds of remarks.
const (
	Corrected  RemarkKind = "corrected"
	Recalled   RemarkKind = "recalled"
	Amended    RemarkKind = "amended"
	Cancelled  RemarkKind = "cancelled"
	Reinstated RemarkKind = "reinstated" // its amendment was struck out
)

// Label is a person's name and number.
func (p Person) Label() string { return strings.TrimSuffix(p.Name+", "+p.Identity, ", ") }

// Correcting returns an entry in which a person has another name or number.
func (e Entry) Correcting(was, now Person) Entry {
	return e.withPersons(func(p *Person) {
		if p.Identity != was.Identity || p.Identity == "" && p.Name != was.Name {
			return
		}
		if p.Identity != now.Identity {
			p.Honorific = ""
		}
		p.Name = now.Name
		p.Identity = now.Identity
	})
}

// Corrected returns an entry as its remarks correct it.
func (e Entry) Corrected() Entry {
	for _, r := range e.Remarks {
		if r.Kind == Corrected {
			e = e.Correcting(r.Was, r.Now)
		}
	}
	return e
}

// Void says why an entry was struck out or recalled, nil for neither.
func (e Entry) Void() *Strike {
	for _, r := range e.Remarks {
		if r.Kind == Recalled {
			return &Strike{Why: r.Text, By: r.By, At: r.At}
		}
	}
	return e.Struck
}
