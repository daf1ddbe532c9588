package peer

import "motcua/crypto/digest"

// Holding is a page of what is kept of the office that asks, last changed first. An office asks for it after a start,
// to learn whether it has lost anything. It tells of that office's own acts and of what was sent to it, and nothing of
// others.
type Holding struct {
	Chains  []Kept          `cbor:"1,keyasint,omitempty"`
	Parcels []digest.Digest `cbor:"2,keyasint,omitempty"` // that it has taken, as its receipts say
	Next    string          `cbor:"3,keyasint,omitempty"` // where the list goes on; "" at its end
}

// Kept is a chain of the office that asks, as far as it is kept here. Length 0 is a submission handed in at its
// portal.
type Kept struct {
	Chain  digest.Digest `cbor:"1,keyasint"`
	Length uint64        `cbor:"2,keyasint,omitempty"` // number of events
	Head   digest.Digest `cbor:"3,keyasint,omitzero"`  // of the last event
}
