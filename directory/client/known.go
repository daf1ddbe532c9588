package client

import "context"

// Known is what an office already knows of the person about whom it asks. The directory names only such a person to
// an office that shows no voucher.
type Known struct {
	// Name goes with a search, and with the id of an account that has no identity number.
	Name string `cbor:"1,keyasint,omitempty"`
	// Identity goes with an account's id. For mandates it is the number of the other party.
	Identity string `cbor:"2,keyasint,omitempty"`
	// Verifier is that of the office's copy, which so follows a corrected number.
	Verifier string   `cbor:"3,keyasint,omitempty"`
	Mandates []string `cbor:"4,keyasint,omitempty"` // their codes
	// Proof is what another office has shown of the person's voucher, for Audience.
	Proof    string `cbor:"5,keyasint,omitempty"`
	Audience string `cbor:"6,keyasint,omitempty"`
}

type knownKey struct{}

// WithKnown returns a context whose requests show what the office knows.
func WithKnown(ctx context.Context, k Known) context.Context {
	return context.WithValue(ctx, knownKey{}, &k)
}

// KnownIn returns what WithKnown has put into a context, nil for nothing. Do not change it.
func KnownIn(ctx context.Context) *Known {
	k, _ := ctx.Value(knownKey{}).(*Known)
	return k
}
