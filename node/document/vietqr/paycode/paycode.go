// Package paycode adds check letters to the reference of a bank transfer. It is pure.
//
// Dossiers are numbered in order, so a reference with a wrong digit is often another dossier's. A payment code is the
// reference, a Z and two letters. They change with any one wrong character, and any two that have changed places.
//
// They are letters, so that a node which does not know them still finds the reference. No Vietnamese word looks like
// them, and no Vietnamese keyboard turns them into accents.
package paycode

import (
	"strings"

	"motcua/node/document/vietqr"
)

// The check is Mark and two of Letters. Codes are printed, so these never change.
const (
	Mark    = "Z"
	Letters = "BCFGHJKMNQRSTVX"

	modulus     = 223 // a prime that has 10 as a primitive root
	checkLength = len(Mark) + 2
)

// Of returns the payment code of a reference. One that leaves no room in a transfer's text gets no check.
func Of(reference string) string {
	if reference == "" || len(reference)+checkLength > vietqr.MaxPurpose {
		return reference
	}
	return reference + Check(reference)
}

// Check returns the check letters of a reference.
func Check(reference string) string {
	n := 0
	for _, c := range []byte(reference) {
		n = (10*n + int(c)) % modulus
	}
	return Mark + string([]byte{Letters[n/len(Letters)], Letters[n%len(Letters)]})
}

// Reference returns the reference of a payment code that was typed correctly, and any other text unchanged.
func Reference(typed string) string {
	code := strings.ToUpper(strings.Join(strings.Fields(typed), ""))
	if end := len(code) - checkLength; end > 0 && Check(code[:end]) == code[end:] {
		return code[:end]
	}
	return typed
}
