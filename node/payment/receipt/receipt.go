package receipt

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"time"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
)

// What the law fixes.
const (
	Form      = "EBL01"    // mẫu số of a receipt whose amount is not printed in advance
	MaxNumber = 99_999_999 // article 23(2)
	// Mandatory is the first day without paper receipts, article 44(2).
	Mandatory directory.Date = "2027-01-01"
)

// MaxText bounds a name or an address, in characters.
const MaxText = 400

// Party is who collects or who pays.
type Party struct {
	Name    string `cbor:"1,keyasint"`
	TaxCode string `cbor:"2,keyasint,omitempty"` // of a person, the identity number
	Address string `cbor:"3,keyasint,omitempty"`
	Phone   string `cbor:"4,keyasint,omitempty"`
	Account string `cbor:"5,keyasint,omitempty"` // at a bank
}

// IsPerson tells whether the tax code is a personal identity number.
func (p Party) IsPerson() bool { return len(p.TaxCode) == 12 }

// Issuer is the collecting body, with the series and the numbers that one node may use in each year.
type Issuer struct {
	Party   Party  `cbor:"1,keyasint"`
	Letters string `cbor:"2,keyasint"` // the last two of the series
	First   uint32 `cbor:"3,keyasint"`
	Last    uint32 `cbor:"4,keyasint"`
}

// IssuerOf proposes an office as the only user of a series. The tax code is left to be filled in.
func IssuerOf(o directory.Office, on directory.Date) Issuer {
	return Issuer{Party{Name: o.NameOn(on).VI, Address: o.Address.VI, Phone: o.Phone}, "AA", 1, MaxNumber}
}

// ErrUsed refuses the number that an [Issuer] is said to have given last.
var ErrUsed = form.Sentinel{Field: "used", Key: "bl.bad_used"}

// problemKeys has the words for each field of an [Issuer] or [Party] that is missing or malformed.
var problemKeys = map[string]string{
	"name": "bl.bad_text", "tax_code": "bl.bad_tax_code", "address": "bl.bad_text", "phone": "bl.bad_phone",
	"letters": "bl.bad_letters", "first": "bl.bad_range", "last": "bl.bad_range",
}

func wrongField(field string) error {
	return fmt.Errorf("electronic receipts: %s: %w", field, form.Wrong(field, problemKeys[field]))
}

var (
	taxCode = regexp.MustCompile(`^(\d{10}(-\d{3})?|\d{12})$`)
	series  = regexp.MustCompile(`^\d\dT[ABCDEGHKLMNPQRSTUVXY]{2}$`)
)

// IsTaxCode tells whether s has the form of a tax code: 10 digits, with a branch or without, or an identity number.
func IsTaxCode(s string) bool { return taxCode.MatchString(s) }

// Validate checks the fields that are given. Its error is [motcua/node/dossier/form.Problems].
func (p Party) Validate() error {
	switch {
	case utf8.RuneCountInString(p.Name) > MaxText:
		return wrongField("name")
	case p.TaxCode != "" && !IsTaxCode(p.TaxCode):
		return wrongField("tax_code")
	case utf8.RuneCountInString(p.Address) > MaxText:
		return wrongField("address")
	case len(p.Phone) > 20:
		return wrongField("phone")
	}
	return nil
}

// Validate returns [motcua/node/dossier/form.Problems] for the first fault.
func (is Issuer) Validate() error {
	switch {
	case is.Party.Name == "":
		return wrongField("name")
	case is.Party.TaxCode == "":
		return wrongField("tax_code")
	case is.Party.Address == "":
		return wrongField("address")
	case !series.MatchString(is.Series(Mandatory)):
		return wrongField("letters")
	case is.First == 0 || is.First > MaxNumber:
		return wrongField("first")
	case is.Last < is.First || is.Last > MaxNumber:
		return wrongField("last")
	}
	return is.Party.Validate()
}

// Series is the ký hiệu of a day's year, such as 27TAA.
func (is Issuer) Series(on directory.Date) string { return on.Time().Format("06") + "T" + is.Letters }

// Ref names a receipt. The zero Ref names none.
type Ref struct {
	Series string `cbor:"1,keyasint"`
	Number uint32 `cbor:"2,keyasint"`
}

// Digits is the number as it is printed.
func (r Ref) Digits() string { return fmt.Sprintf("%08d", r.Number) }

func (r Ref) String() string { return r.Series + " " + r.Digits() }

// RefOf reads the receipt of a payment, false if it has not the form of an electronic one.
func RefOf(p dossier.Paid) (Ref, bool) {
	n, err := strconv.ParseUint(p.Number, 10, 32)
	return Ref{p.Series, uint32(n)}, err == nil && n <= MaxNumber && series.MatchString(p.Series)
}

// Receipt is what was given for one payment. The fields up to Replaces are signed and never change.
type Receipt struct {
	Ref      Ref              `cbor:"1,keyasint"`
	At       int64            `cbor:"2,keyasint"` // Unix milliseconds, like the other times
	Issuer   Party            `cbor:"3,keyasint"`
	Payer    Party            `cbor:"4,keyasint"`
	Items    []dossier.Charge `cbor:"5,keyasint"` // they add up to Amount
	Amount   uint64           `cbor:"6,keyasint"` // đồng
	Means    dossier.Means    `cbor:"7,keyasint"`
	Code     string           `cbor:"8,keyasint"` // of the dossier
	Chain    digest.Digest    `cbor:"9,keyasint"`
	Payment  digest.Digest    `cbor:"10,keyasint"` // ID of the event
	Cashier  string           `cbor:"11,keyasint"`
	Lookup   string           `cbor:"19,keyasint"` // mã tra cứu: a secret that opens it without an account
	Replaces Ref              `cbor:"12,keyasint,omitzero"`

	SignedAt    int64  `cbor:"13,keyasint,omitempty"`
	Signer      string `cbor:"14,keyasint,omitempty"` // the name in the certificate
	CancelledAt int64  `cbor:"15,keyasint,omitempty"`
	Reason      string `cbor:"16,keyasint,omitempty"` // for cancelling
	ReplacedBy  Ref    `cbor:"17,keyasint,omitzero"`
	Recovered   bool   `cbor:"18,keyasint,omitempty"` // made again from the dossier after a loss of data

	Parts []Part `cbor:"20,keyasint,omitempty"` // the receipts of a provider: see [Receipt.AtProvider]
}

// Name is series and number.
func (r Receipt) Name() string { return r.Ref.String() }

// FileName is the name of the receipt's files, without the extension.
func (r Receipt) FileName() string {
	if r.AtProvider() {
		return "phieu-bao-" + r.Ref.Digits()
	}
	return "bien-lai-" + r.Ref.Series + "-" + r.Ref.Digits()
}

// Day is the date on which the receipt was made.
func (r Receipt) Day() directory.Date { return directory.DateOf(time.UnixMilli(r.At)) }

// LookupLength is that of a lookup code, in letters of base 32: 80 bits.
const LookupLength = 16

// ItemsOf splits a payment over the fees of a bill, in their order. Before is what had been paid already.
func ItemsOf(fees []dossier.Charge, before, amount uint64) (out []dossier.Charge) {
	for _, f := range fees {
		settled := min(f.Amount, before)
		before -= settled
		if f.Amount = min(f.Amount-settled, amount); f.Amount > 0 {
			out, amount = append(out, f), amount-f.Amount
		}
	}
	return out
}

// PayerOf is the person concerned by a dossier, but for the fields that an officer has given. Another name is another
// person, who takes nothing from the dossier.
func PayerOf(a dossier.Applicant, given Party) Party {
	if given.Name != "" && given.Name != a.Name {
		return given
	}
	if given.TaxCode == "" && IsTaxCode(a.Identity) {
		given.TaxCode = a.Identity
	}
	given.Name, given.Address = a.Name, cmp.Or(given.Address, a.Address)
	return given
}
