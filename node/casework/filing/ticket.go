package filing

import (
	"bytes"
	"compress/zlib"
	"errors"
	"io"
	"math/big"
	"strings"

	"motcua/crypto/cbor"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/store/ledger"
)

// Ticket is a draft as its applicant carries it.
type Ticket struct {
	Office string       `cbor:"1,keyasint"` // that holds the draft
	Draft  ledger.Draft `cbor:"2,keyasint"` // with its Person, and without keys
}

// ErrUnreadable is returned for a file or code that is no draft, or not all of one.
var ErrUnreadable = errors.New("this is no draft, or a part of it is missing")

// The text of a ticket is digits alone. A scanner types it, and Vietnamese keyboards turn pairs of letters into
// others.
const (
	ticketPrefix = "00180" // no identity number or tax code is as long as a ticket
	minDigits    = 40
	maxDigits    = 1400 // a code of 93 modules, which a scanner reads off a small phone
	maxTicket    = 256 << 10
)

// IsTicket tells whether typed text is meant as a ticket.
func IsTicket(s string) bool {
	s = input.Code(s)
	return len(s) >= minDigits && strings.HasPrefix(s, ticketPrefix) && strings.Trim(s, "0123456789") == ""
}

// Text is what the QR code says. It has no papers, and no answers where those are too long: then whole is false.
func (t Ticket) Text() (text string, whole bool, err error) {
	t.Draft.Papers = nil
	if w := t.Draft.For; w != nil { // a desk needs no more
		t.Draft.For = &ledger.Whom{Subject: w.Subject, Filer: dossier.Filer{Authority: w.Filer.Authority}}
	}
	if text, err = t.digits(); len(text) <= maxDigits {
		return text, true, err
	}
	t.Draft.Answers = nil
	text, err = t.digits()
	return text, false, err
}

func (t Ticket) digits() (string, error) {
	plain, err := cbor.Marshal(t)
	var b bytes.Buffer
	w := zlib.NewWriter(&b)
	w.Write(plain) // a buffer takes everything
	w.Close()
	return ticketPrefix + new(big.Int).SetBytes(b.Bytes()).String(), err
}

// ReadTicket reads the text of a QR code. Its checksum finds digits that a scanner has dropped.
func ReadTicket(s string) (Ticket, error) {
	if len(s) > 4*maxDigits || !IsTicket(s) {
		return Ticket{}, ErrUnreadable
	}
	n, _ := new(big.Int).SetString(input.Code(s)[len(ticketPrefix):], 10)
	r, err := zlib.NewReader(bytes.NewReader(n.Bytes()))
	if err != nil {
		return Ticket{}, ErrUnreadable
	}
	return decodeTicket(r)
}

func decodeTicket(r io.Reader) (t Ticket, _ error) {
	b, err := io.ReadAll(io.LimitReader(r, maxTicket))
	if err != nil || cbor.UnmarshalKept(b, &t) != nil || t.Draft.Version != 1 || t.Draft.Person == nil ||
		len(t.Draft.Papers) > ledger.MaxPapers || len(t.Draft.Answers) > dossier.MaxAnswers {
		return Ticket{}, ErrUnreadable
	}
	return t, nil
}
