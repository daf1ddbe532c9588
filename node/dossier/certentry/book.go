// Package certentry defines the books of certification (sổ chứng thực) and their entries, as Decree 23/2015, art. 13,
// and Circular 01/2020/TT-BTP, art. 4, ask for them. It is pure.
//
// An office has four books. Each paper gets one number in one of them, and the numbers begin at 01 in each year.
// Copies of one original that are made at one time share a number.
package certentry

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Book is one of the four books. It is stored.
type Book string

// The books.
const (
	Copies       Book = "copies"
	Signatures   Book = "signatures" // and fingerprints
	Translations Book = "translations"
	Transactions Book = "transactions" // and wills and estates
)

// Books lists the books in the order of the law.
func Books() []Book { return []Book{Copies, Signatures, Translations, Transactions} }

// Kind is what is certified. Each kind has its own formula. It is stored.
type Kind string

// The kinds.
const (
	Copy           Kind = "copy"
	Signature      Kind = "signature"
	Translation    Kind = "translation"     // by a translator of the office's list
	OwnTranslation Kind = "own_translation" // by the person who needs it
	Transaction    Kind = "transaction"
	Will           Kind = "will"
	Division       Kind = "division"   // of an estate among heirs
	Claim          Kind = "claim"      // to an estate
	Disclaimer     Kind = "disclaimer" // of an estate
	Amendment      Kind = "amendment"  // changes or cancels a certified transaction
)

// Kinds lists all kinds, book by book.
func Kinds() []Kind {
	return []Kind{
		Copy, Signature, Translation, OwnTranslation, Transaction, Will, Division, Claim, Disclaimer, Amendment,
	}
}

// Book is the book in which a kind is entered.
func (k Kind) Book() Book {
	switch k {
	case Copy:
		return Copies
	case Signature:
		return Signatures
	case Translation, OwnTranslation:
		return Translations
	}
	return Transactions
}

// OfEstate tells whether a kind is about what somebody has left behind.
func (k Kind) OfEstate() bool { return k == Division || k == Claim || k == Disclaimer }

// Series is one book in one year.
type Series struct {
	Year int  `cbor:"1,keyasint" json:"year"`
	Book Book `cbor:"2,keyasint" json:"book"`
}

// Valid tells whether there can be such a series.
func (s Series) Valid() bool {
	return s.Year >= 2000 && s.Year <= 9999 && slices.Contains(Books(), s.Book)
}

// String is "2026-copies".
func (s Series) String() string { return fmt.Sprintf("%d-%s", s.Year, s.Book) }

// ParseSeries reads what [Series.String] writes.
func ParseSeries(text string) (Series, bool) {
	year, book, _ := strings.Cut(text, "-")
	s := Series{Book: Book(book)}
	s.Year, _ = strconv.Atoi(year)
	return s, s.Valid() && s.String() == text
}

// Ref names an entry within its office.
type Ref struct {
	Series `cbor:"1,keyasint"`
	Number uint32 `cbor:"2,keyasint" json:"number"`
}

// String is "2026-copies-125". It is safe in a path.
func (r Ref) String() string { return fmt.Sprintf("%s-%d", r.Series, r.Number) }

// ParseRef reads what [Ref.String] writes.
func ParseRef(text string) (Ref, bool) {
	cut := max(strings.LastIndexByte(text, '-'), 0)
	s, ok := ParseSeries(text[:cut])
	n, _ := strconv.ParseUint(strings.TrimPrefix(text[cut:], "-"), 10, 32)
	r := Ref{s, uint32(n)}
	return r, ok && n > 0 && r.String() == text
}

// Digits is a number as books and formulas write it: 01, 02, … 125.
func Digits(n uint32) string { return fmt.Sprintf("%02d", n) }
