package signedqr

import (
	"encoding/base32"
	"errors"
	"strconv"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/document/layout"
)

// Claim is what a stamp says. Beside Ref, it must hold nothing that the sheet does not show.
type Claim struct {
	Kind      string    `json:"kind"` // a word in small letters, for programs
	Title     string    `json:"title"`
	Number    string    `json:"number,omitempty"`
	Code      string    `json:"code,omitempty"` // of the dossier
	Procedure string    `json:"procedure,omitempty"`
	Identity  string    `json:"identity,omitempty"`
	Name      string    `json:"name,omitempty"`
	At        time.Time `json:"at"`               // when it was given, to the minute
	Due       time.Time `json:"due,omitzero"`     // the date that it promises or sets; of a result, its last day
	Amount    uint64    `json:"amount,omitempty"` // đồng
	Ref       string    `json:"ref,omitempty"`    // capitals and digits; see receiptKind
	Digest    string    `json:"digest"`           // see DigestOf
}

// receiptKind is that of a dossier's receipt. Its Ref is the dossier's key in the published figures (package
// published). The Ref of any other sheet names what may be recalled or corrected.
const receiptKind = "receipt"

// Code is a claim with its signature, which nobody has verified yet.
type Code struct {
	Claim
	key, signed string
	signature   []byte
}

// MaxText bounds what is read as a stamp, in bytes.
const MaxText = 2000

const (
	system      = "MOTCUA"
	prefix      = system + "1"
	signedLabel = "motcua stamp v1"
	minute      = "200601021504"
	partCount   = 15
	maxPart     = 64
)

// The reasons for which a text is no stamp.
var (
	ErrNone    = errors.New("no code of a motcua sheet")
	ErrDamaged = errors.New("the code is incomplete or was changed")
	ErrNewer   = errors.New("the code is of a newer format: upgrade to read it")
)

var base = base32.StdEncoding.WithPadding(base32.NoPadding)

// DigestOf is the digest of what is printed, as a claim holds it.
func DigestOf(printed []byte) string {
	d := digest.Of(printed)
	return base.EncodeToString(d[:20])
}

// Mark is the beginning of the digest. It is printed below the code, and shown by every check.
func (c Claim) Mark() string {
	if len(c.Digest) < 8 {
		return c.Digest
	}
	return c.Digest[:4] + "-" + c.Digest[4:8]
}

func keyName(id digest.Digest) string { return base.EncodeToString(id[:5]) }

// Put gives a finished sheet its QR code. It takes the claim's title and digest from the sheet.
func Put(key *signed.Key, s layout.Sheet, c Claim) (_ layout.Sheet, err error) {
	c.Title, c.Digest = s.Title, DigestOf([]byte(s.Text()))
	s.At, s.Caption = c.At.Unix(), c.Mark()
	s.QR, err = Sign(key, c)
	return s, err
}

// Sign returns the text of a QR code. The same key and claim give the same text.
func Sign(key *signed.Key, c Claim) (string, error) {
	amount := ""
	if c.Amount > 0 {
		amount = strconv.FormatUint(c.Amount, 10)
	}
	parts := []string{
		prefix, c.Kind, c.Title, c.Number, c.Code, c.Procedure, c.Identity, c.Name, timeText(c.At), timeText(c.Due),
		amount, c.Ref, c.Digest, keyName(key.Public().ID()),
	}
	for i, p := range parts {
		parts[i] = plain(p)
	}
	signed := strings.Join(parts, "*")
	sig, err := key.SignShort(signedLabel, []byte(signed))
	return signed + "*" + base.EncodeToString(sig), err
}

// plain is a text in the characters of a stamp. One that is too long ends with dots.
func plain(s string) string {
	s = strings.Map(func(r rune) rune {
		switch r = unicode.ToUpper(r); {
		case r == 'Đ' || r == 'Ð':
			return 'D'
		case r == 'Ƀ':
			return 'B'
		case 'A' <= r && r <= 'Z' || '0' <= r && r <= '9' || strings.ContainsRune("+-./:", r):
			return r
		case unicode.In(r, unicode.Mn, unicode.Cf):
			return -1
		case unicode.IsLetter(r):
			return '.'
		}
		return ' '
	}, norm.NFD.String(s))
	if s = strings.Join(strings.Fields(s), " "); len(s) > maxPart {
		return s[:maxPart-3] + "..."
	}
	return s
}

func timeText(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(directory.Zone).Format(minute)
}

// Parse reads a stamp as scanners give it: in either case, with spaces around it or a scanner's prefix before it.
func Parse(text string) (Code, error) {
	if len(text) > MaxText {
		return Code{}, ErrNone
	}
	_, rest, _ := strings.Cut(strings.ToUpper(strings.Join(strings.Fields(text), " ")), system)
	p := strings.Split(system+rest, "*")
	format, err := strconv.Atoi(strings.TrimPrefix(p[0], system))
	switch {
	case err != nil || len(p) == 1:
		return Code{}, ErrNone
	case format > 1:
		return Code{}, ErrNewer
	case len(p) != partCount || p[0] != prefix:
		return Code{}, ErrDamaged
	}
	return fromParts(p)
}

func fromParts(p []string) (Code, error) {
	s := Code{key: p[13], signed: strings.Join(p[:14], "*"),
		Kind: strings.ToLower(p[1]), Title: p[2], Number: p[3], Code: p[4], Procedure: p[5], Identity: p[6],
		Name: p[7], Ref: p[11], Digest: p[12]}
	var errs [4]error
	s.At, errs[0] = time.ParseInLocation(minute, p[8], directory.Zone)
	if p[9] != "" {
		s.Due, errs[1] = time.ParseInLocation(minute, p[9], directory.Zone)
	}
	if p[10] != "" {
		s.Amount, errs[2] = strconv.ParseUint(p[10], 10, 64)
	}
	s.signature, errs[3] = base.DecodeString(p[14])
	whole := len(s.signature) == signed.ShortSize && base.EncodeToString(s.signature) == p[14]
	foreign := strings.ContainsFunc(s.signed, func(r rune) bool { return r < ' ' || r > 'Z' })
	if errors.Join(errs[:]...) != nil || !whole || foreign {
		return Code{}, ErrDamaged
	}
	return s, nil
}

// CodeIn is the dossier code in what a scanner typed from a sheet. Any other text is returned as it is.
func CodeIn(typed string) string {
	if s, err := Parse(typed); err == nil && s.Code != "" {
		return s.Code
	}
	return typed
}
