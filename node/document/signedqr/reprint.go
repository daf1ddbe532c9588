package signedqr

import (
	"fmt"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/document/layout"
)

// A reprint is a PDF that one office makes from another's stamped sheet. In the place of the seal it has two comments:
// the permit of the office that stamped the sheet, and the printer's signature over the file. A program that knows
// neither takes the file for an unsealed one.
const (
	permitComment  = "%motcua-permit " // a short signature, then the printer's code
	reprintComment = "%motcua-reprint "
	permitLabel    = "motcua reprint permit v1"
)

// Permit lets another office [Reprint] one sheet. The key is one of the office that stamped it.
func Permit(key *signed.Key, s layout.Sheet, printer directory.OfficeCode) ([]byte, error) {
	code, err := Parse(s.QR)
	if err != nil {
		return nil, fmt.Errorf("permit a reprint: %w", err)
	}

	sig, err := key.SignShort(permitLabel, permitted(code, printer))
	return append(sig, printer...), err
}

func permitted(s Code, printer directory.OfficeCode) []byte {
	return []byte(base.EncodeToString([]byte(printer)) + "*" + s.signed)
}

// Reprint is [Seal] for the office that a permit names. The key is that office's.
func Reprint(key *signed.Key, s layout.Sheet, p layout.Paper, permit []byte) ([]byte, error) {
	b, err := withFields(s, p)
	if err != nil {
		return nil, err
	}
	return withSeal(withComment(b, permitComment, permit), reprintComment, key)
}

// printerOf returns the office that a permit names, false unless the stamp's office has given it for this stamp.
func (k Keys) printerOf(r Report, s Code, permit []byte) (directory.OfficeCode, bool) {
	if len(permit) <= signed.ShortSize {
		return "", false
	}

	sig, printer := permit[:signed.ShortSize], directory.OfficeCode(permit[signed.ShortSize:])
	return printer, k.hasSigned(r, r.Office, permitLabel, permitted(s, printer), sig)
}
