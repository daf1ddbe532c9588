package signedqr

import (
	"bytes"
	"errors"
	"fmt"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/replication"
)

// Keys are all that a check needs. The page that a phone keeps has them as JSON. Times are Unix seconds.
type Keys struct {
	Province directory.Text `json:"-"`
	// Fingerprint is nil for a bare edition, which has no charter.
	Fingerprint *directory.Fingerprint `json:"-"`
	Edition     uint64                 `json:"-"`
	Cut         int64                  `json:"-"`
	All         []Key                  `json:"keys"`
	Recalls     []Recall               `json:"recalls,omitempty"`
}

// Key is a signing key that an office has or had.
type Key struct {
	Name    string               `json:"name"`
	Point   []byte               `json:"point"`
	Office  directory.OfficeCode `json:"office"`
	Names   []Named              `json:"names,omitempty"` // of the office, oldest first
	Revoked int64                `json:"revoked,omitempty"`
	Expired int64                `json:"expired,omitempty"` // from when it signs nothing, having been replaced
}

// Named is the name of an office from a day on.
type Named struct {
	From directory.Date `json:"from"`
	Name string         `json:"name"`
}

// Recall says that an office has taken back, or corrected, what a claim's Ref names.
type Recall struct {
	Office    directory.OfficeCode `cbor:"1,keyasint" json:"office"`
	Ref       string               `cbor:"2,keyasint" json:"ref"`
	At        int64                `cbor:"3,keyasint" json:"at"` // Unix seconds
	Corrected bool                 `cbor:"4,keyasint,omitempty" json:"corrected,omitempty"`
}

// KeyFile is what a portal hands out for checks without a network. The directory's signatures cover the edition. The
// recalls are that portal's word.
type KeyFile struct {
	Charter directory.Charter `cbor:"1,keyasint"`
	Edition []byte            `cbor:"2,keyasint"` // as edition.Receive reads it
	Recalls []Recall          `cbor:"3,keyasint,omitempty"`
}

const keyFileMagic = "motcua keys 1\n"

// ErrKeys is wrapped by the errors for bytes that give no keys.
var ErrKeys = errors.New("no whole, signed edition of a province")

// Encode returns the bytes of the file.
func (f KeyFile) Encode() ([]byte, error) { return cbor.Append([]byte(keyFileMagic), f) }

// Open verifies the edition from the charter on.
func (f KeyFile) Open() (Keys, error) {
	k, err := open(f.Edition, func(edition.Signed) (edition.Trust, error) { return edition.TrustIn(f.Charter), nil })
	k.Fingerprint, k.Recalls = new(f.Charter.Fingerprint()), f.Recalls
	return k, err
}

// ReadKeyFile reads what Encode returns, and verifies nothing. It is false for other bytes.
func ReadKeyFile(b []byte) (f KeyFile, ok bool) {
	body, ok := bytes.CutPrefix(b, []byte(keyFileMagic))
	ok = ok && cbor.Unmarshal(body, &f) == nil
	return f, ok
}

// ReadKeys opens a key file, or a bare edition. That is verified by the servers which it names itself.
func ReadKeys(b []byte) (Keys, error) {
	if body, ok := bytes.CutPrefix(b, []byte(keyFileMagic)); ok {
		var f KeyFile
		if err := cbor.Unmarshal(body, &f); err != nil {
			return Keys{}, fmt.Errorf("%w: %w", ErrKeys, err)
		}
		return f.Open()
	}
	return open(b, func(s edition.Signed) (edition.Trust, error) {
		var e edition.Edition
		err := cbor.Unmarshal(s.Body, &e)
		return edition.Trust{Genesis: e.Genesis, Members: e.Members, Epoch: e.Epoch}, err
	})
}

func open(b []byte, trustFor func(edition.Signed) (edition.Trust, error)) (Keys, error) {
	var trust edition.Trust
	var e *edition.Edition
	s, err := edition.Receive(b, edition.Held{}, func() ([]byte, error) { return nil, edition.ErrBase })
	if err == nil {
		trust, err = trustFor(s)
	}
	if trust.Epoch > 0 {
		s.Chain = nil // the successions lead to these members
	}
	if err == nil {
		e, err = s.Verify(trust)
	}
	if err != nil {
		return Keys{}, fmt.Errorf("%w: %w", ErrKeys, err)
	}
	return KeysOf(e), nil
}

// KeysOf takes the keys out of a verified edition.
func KeysOf(e *edition.Edition) Keys {
	k := Keys{Province: e.Province, Edition: e.Number, Cut: e.Cut / 1000}
	names := map[directory.OfficeCode][]Named{}
	for _, o := range e.Offices {
		for _, n := range o.Names {
			names[o.Code] = append(names[o.Code], Named{n.Valid.From, n.Text.VI})
		}
	}
	for _, n := range e.Nodes {
		key := Key{
			Name: keyName(digest.Of(n.Identity.Sign)), Point: bytes.Clone(signed.PointOf(n.Identity.Sign)),
			Office: n.Office, Names: names[n.Office], Revoked: n.Revoked,
		}
		if n.Retired != 0 {
			key.Expired = time.Unix(n.Retired, 0).Add(replication.RetiredGrace).Unix()
		}
		k.All = append(k.All, key)
	}
	return k
}
