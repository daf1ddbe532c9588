package overview

import "motcua/crypto/digest"

// Look is one look at a dossier by a person: its applicant can see the list.
type Look struct {
	Chain   digest.Digest `cbor:"1,keyasint"`
	At      int64         `cbor:"2,keyasint"` // Unix milliseconds
	Account string        `cbor:"3,keyasint"`
	Name    string        `cbor:"4,keyasint,omitempty"`
	Role    string        `cbor:"5,keyasint,omitempty"`
	Office  string        `cbor:"6,keyasint"`
	Purpose string        `cbor:"7,keyasint"`
	// SignedIn is the office whose node signed the session, of an applicant's look; empty where staff looked.
	SignedIn string `cbor:"8,keyasint,omitempty"`
}
