package vietqr

import "testing"

func TestEveryWrongDigitAndEverySwapIsNoticed(t *testing.T) {
	const reference, code = "HS223272611250001", "HS223272611250001ZCM"
	if got := PaymentCode(reference); got != code {
		t.Fatalf("Of = %s, want %s", got, code)
	}
	check := func(typed []byte) {
		if taken := ReferenceOf(string(typed)) != string(typed); taken != (string(typed) == code) {
			t.Errorf("%s is taken: %v", typed, taken)
		}
	}
	for i := range len(reference) {
		for _, digit := range []byte("0123456789") {
			typed := []byte(code)
			typed[i] = digit
			check(typed)
		}
		for j := range i {
			typed := []byte(code)
			typed[i], typed[j] = typed[j], typed[i]
			check(typed)
		}
	}
}
