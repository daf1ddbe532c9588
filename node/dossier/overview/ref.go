package overview

import (
	"motcua/crypto/cbor"
	"motcua/directory"
)

// Ref is an office by code and name, as it was named on the day in question. Only its code is encoded, so that no
// office can tell another what a third is called.
type Ref struct {
	Code directory.OfficeCode
	Name directory.Text
}

// RefTo refers to an office whose name has not been looked up.
func RefTo(code string) Ref { return Ref{Code: directory.OfficeCode(code)} }

// MarshalCBOR writes the code as a text.
func (r Ref) MarshalCBOR() ([]byte, error) { return cbor.Marshal(r.Code) }

// UnmarshalCBOR reads the code and leaves the name empty.
func (r *Ref) UnmarshalCBOR(b []byte) error {
	*r = Ref{}
	return cbor.Unmarshal(b, &r.Code)
}
