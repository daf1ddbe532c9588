package directory

import (
	"fmt"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
)

// Charter is what everybody may know of a genesis: with whom trust in a province's editions begins. Its fingerprint is
// what the province publishes, so that strangers can tell its editions from forged ones.
type Charter struct {
	Version  uint8         `cbor:"1,keyasint"` // 1
	Genesis  digest.Digest `cbor:"2,keyasint"` // names the genesis, as editions do
	Province Text          `cbor:"3,keyasint"`
	Prefix   OfficeCode    `cbor:"4,keyasint"`
	Members  []Member      `cbor:"5,keyasint"`
	Recovery []byte        `cbor:"6,keyasint,omitempty"` // signed.PublicKey, as in the genesis
	Created  int64         `cbor:"7,keyasint"`           // Unix seconds
}

// Charter returns the public part of the genesis.
func (g Genesis) Charter() Charter {
	return Charter{
		Version: 1, Genesis: g.Digest(), Province: g.Province, Prefix: g.Prefix, Members: g.Members,
		Recovery: g.Recovery, Created: g.Created,
	}
}

// Validate checks names and keys.
func (c Charter) Validate() error {
	if c.Version != 1 {
		return Errorf("read charter", Newer, "it is of format %d, this version reads format 1; upgrade", c.Version)
	}
	if c.Province.VI == "" || len(c.Province.VI) > 200 || len(c.Province.EN) > 200 {
		return fmt.Errorf("charter: province name missing or over 200 bytes")
	}
	return validFounding("charter", c.Prefix, c.Recovery, c.Members)
}

// Fingerprint names the charter, and with it the province; the zero Fingerprint if it has no encoding.
func (c Charter) Fingerprint() Fingerprint {
	b, err := cbor.Marshal(c)
	if err != nil {
		return Fingerprint{}
	}
	return Fingerprint(digest.Of(append([]byte("motcua charter v1\n"), b...)))
}

// Fingerprint names a province towards strangers. It is written on paper and read aloud.
type Fingerprint digest.Digest

// fingerprintGroup is how many digits stand together.
const fingerprintGroup = 8

// String returns 64 hexadecimal digits in groups of eight, with hyphens: one word on a command line.
func (f Fingerprint) String() string {
	digits := digest.Digest(f).String()
	groups := make([]string, 0, len(digits)/fingerprintGroup)
	for ; digits != ""; digits = digits[fingerprintGroup:] {
		groups = append(groups, digits[:fingerprintGroup])
	}
	return strings.Join(groups, "-")
}

// MarshalText writes f as String does.
func (f Fingerprint) MarshalText() ([]byte, error) { return []byte(f.String()), nil }

// UnmarshalText reads what MarshalText writes.
func (f *Fingerprint) UnmarshalText(b []byte) error {
	v, err := ParseFingerprint(string(b))
	*f = v
	return err
}

// ParseFingerprint reads what String returns, however it is spaced, in capitals or not.
func ParseFingerprint(s string) (Fingerprint, error) {
	d, err := digest.Parse(strings.ToLower(strings.NewReplacer("-", "", ":",
		"").Replace(strings.Join(strings.Fields(s), ""))))
	if err != nil {
		return Fingerprint{}, Errorf("read fingerprint", Invalid,
			"it has 64 digits from 0 to 9 and a to f; copy it whole from where the province publishes it")
	}
	return Fingerprint(d), nil
}
