package vietqr

import "strings"

// This file adds check letters to the reference of a bank transfer.
//
// Dossiers are numbered in order, so a reference with a wrong digit is often another dossier's. A payment code is the
// reference, a Z and two letters. They change with any one wrong character, and any two that have changed places.
//
// They are letters, so that a node which does not know them still finds the reference. No Vietnamese word looks like
// them, and no Vietnamese keyboard turns them into accents.

// The check is Mark and two of Letters. Codes are printed, so these never change.
const (
	CheckMark    = "Z"
	CheckLetters = "BCFGHJKMNQRSTVX"

	modulus     = 223 // a prime that has 10 as a primitive root
	checkLength = len(CheckMark) + 2
)

// PaymentCode returns the payment code of a reference. One that leaves no room in a transfer's text gets no check.
func PaymentCode(reference string) string {
	if reference == "" || len(reference)+checkLength > MaxPurpose {
		return reference
	}
	return reference + CheckLettersOf(reference)
}

// CheckLettersOf returns the check letters of a reference.
func CheckLettersOf(reference string) string {
	n := 0
	for _, c := range []byte(reference) {
		n = (10*n + int(c)) % modulus
	}
	return CheckMark + string([]byte{CheckLetters[n/len(CheckLetters)], CheckLetters[n%len(CheckLetters)]})
}

// ReferenceOf returns the reference of a payment code that was typed correctly, and any other text unchanged.
func ReferenceOf(typed string) string {
	code := strings.ToUpper(strings.Join(strings.Fields(typed), ""))
	if end := len(code) - checkLength; end > 0 && CheckLettersOf(code[:end]) == code[end:] {
		return code[:end]
	}
	return typed
}
