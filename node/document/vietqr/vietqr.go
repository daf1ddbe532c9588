// Package vietqr writes payment QR codes (VietQR): each is an order to transfer money to an account in Vietnam.
// Banking apps read it with the camera. The format is that of EMVCo's merchant-presented codes, with the fields of
// NAPAS. The package is pure and calls nobody: payers use their own banks.
package vietqr

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"motcua/directory/lazy"
)

// Account is where money goes.
type Account struct {
	Bank   string `cbor:"1,keyasint"` // its number at NAPAS (BIN), six digits
	Number string `cbor:"2,keyasint"`
	Holder string `cbor:"3,keyasint"` // as the bank has it, for people to compare
}

// MaxPurpose bounds the purpose of a transfer, in characters. Banks cut what is longer.
const MaxPurpose = 25

// MaxHolder bounds the name of an account's holder, in bytes.
const MaxHolder = 200

var (
	number  = lazy.Regexp(`^[0-9A-Z]{4,19}$`)
	purpose = lazy.Regexp(`^[0-9A-Z ]{0,25}$`)
)

// The parts of an account that can be wrong.
var (
	ErrBank   = errors.New("no bank that takes part in VietQR has this number")
	ErrNumber = errors.New("an account number has 4 to 19 digits or capital letters")
	ErrHolder = errors.New("the holder of the account is missing, or too long")
)

// Validate checks that the bank is known and the forms of the rest. Whether there is such an account only the bank can
// tell.
func (a Account) Validate() error {
	switch {
	case BankName(a.Bank) == "":
		return ErrBank
	case !number().MatchString(a.Number):
		return ErrNumber
	case a.Holder == "" || len(a.Holder) > MaxHolder:
		return ErrHolder
	}
	return nil
}

// Text is what the code of a transfer holds. Amount is in đồng. The purpose may have capital letters without accents,
// digits and spaces only: banks drop or change everything else.
func Text(to Account, amount uint64, what string) (string, error) {
	if err := to.Validate(); err != nil {
		return "", fmt.Errorf("write VietQR: %w", err)
	}
	if amount == 0 || !purpose().MatchString(what) {
		return "", fmt.Errorf("write VietQR: no amount, or a purpose that is not of up to %d of A-Z, 0-9 and spaces",
			MaxPurpose)
	}
	s := field("00", "01") + // version of the format
		field("01", "12") + // for one payment
		// to an account
		field("38", field("00", "A000000727")+field("01", field("00", to.Bank)+field("01", to.Number))+field("02",
			"QRIBFTTA")) +
		field("53", "704") + // đồng (ISO 4217)
		field("54", strconv.FormatUint(amount, 10)) +
		field("58", "VN") +
		field("62", field("08", what)) +
		"6304"
	return s + fmt.Sprintf("%04X", crc(s)), nil
}

// field is a tag, the length of its value in bytes, and the value. A field without a value is left out.
func field(tag, value string) string {
	if value == "" {
		return ""
	}
	return fmt.Sprintf("%s%02d%s", tag, len(value), value)
}

// crc is CRC-16 with the polynomial 0x1021 and the start 0xFFFF (ISO/IEC 13239).
func crc(s string) uint16 {
	sum := uint16(0xFFFF)
	for _, b := range []byte(s) {
		sum ^= uint16(b) << 8
		for range 8 {
			if sum&0x8000 != 0 {
				sum = sum<<1 ^ 0x1021
			} else {
				sum <<= 1
			}
		}
	}
	return sum
}

// Number is an account number as it was typed, without the spaces, dots and hyphens that people put in for reading.
func Number(typed string) string {
	return strings.ToUpper(strings.NewReplacer(" ", "", ".", "", "-", "", "\u00a0", "").Replace(typed))
}
