package certentry

import (
	"slices"
	"strings"
)

// Remark is a dated note beside an entry, also in a closed year. It changes neither the entry nor the book's counts.
// Keys are append only.
type Remark struct {
	Kind RemarkKind `cbor:"1,keyasint"`
	At   int64      `cbor:"2,keyasint"` // Unix milliseconds
	By   string     `cbor:"3,keyasint"`
	Text string     `cbor:"4,keyasint"`          // the reason, or the number of the amendment, notice or receipts
	Was  Person     `cbor:"5,keyasint,omitzero"` // of a correction
	Now  Person     `cbor:"6,keyasint,omitzero"`

	Fee   uint64 `cbor:"7,keyasint,omitempty"` // đồng, of a repriced entry
	Title string `cbor:"8,keyasint,omitempty"` // of By, who signs a refusal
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
	Repriced   RemarkKind = "repriced"   // its fee or receipt has changed after the closing
	Refused    RemarkKind = "refused"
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

// Holding returns the entries that are neither struck out nor recalled.
func Holding(all []Entry) []Entry {
	return slices.DeleteFunc(slices.Clone(all), func(e Entry) bool { return e.Void() != nil })
}

// LastRemark returns the latest remark of a kind.
func (e Entry) LastRemark(kind RemarkKind) (last Remark, found bool) {
	for _, r := range e.Remarks {
		if r.Kind == kind {
			last = r
		}
	}
	return last, last.Kind == kind
}

// Repriced returns an entry with the fee and receipt that its remarks give it.
func (e Entry) Repriced() Entry {
	if r, found := e.LastRemark(Repriced); found {
		e.Fee = r.Fee
		e.Receipt = r.Text
	}
	return e
}
