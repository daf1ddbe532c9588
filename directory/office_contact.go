package directory

import (
	"cmp"

	"motcua/directory/lazy"
)

// ActContact sets the telephone number or address of an office. It holds at once and follows no decision, so it is
// not among the office's acts.
const ActContact ActKind = "contact"

// WithoutContact names the offices that are open on a day and lack a telephone number or an address.
func WithoutContact(on Date, offices ...Office) (out []OfficeCode) {
	for _, o := range offices {
		if o.Code != "" && o.Valid.Contains(on) && (o.Phone == "" || o.Address.VI == "") {
			out = append(out, o.Code)
		}
	}
	return out
}

// OfficeContact is an address and a telephone number as an office's admin enters them. Either may be empty.
type OfficeContact struct {
	Address string `cbor:"1,keyasint,omitempty"`
	Phone   string `cbor:"2,keyasint,omitempty"`
}

// MaxOfficeAddress bounds that address, in bytes.
const MaxOfficeAddress = 2000

var printedPhone = lazy.Regexp(`^([+( .)-]*\d){4}.{0,50}$`)

// IsOfficePhone accepts a number as an office writes it: also a short hotline, and with an extension behind it.
func IsOfficePhone(s string) bool { return len(s) <= 100 && printedPhone().MatchString(s) }

// With returns the office with the parts of a contact that are not empty.
func (o Office) With(c OfficeContact) Office {
	o.Phone = cmp.Or(c.Phone, o.Phone)
	if c.Address != "" && c.Address != o.Address.VI {
		o.Address = Text{VI: c.Address}
	}
	return o
}
