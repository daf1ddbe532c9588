package release

import (
	"encoding/pem"
	"errors"
	"fmt"

	"golang.org/x/mod/semver"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
)

const (
	keyLabel     = "motcua release key v1"
	releaseLabel = "motcua release v1"
	keyType      = "MOTCUA RELEASE KEY V1"
)

// Bounds in bytes.
const (
	MaxSigned  = 32 << 10
	MaxPacked  = 60 << 20
	MaxProgram = 256 << 20
	maxVersion = 60
)

// ErrUnsigned is wrapped by every error about a release that this province has not signed.
var ErrUnsigned = errors.New("the release is not signed with this province's key for releases")

// Release is one version of the program. Every older version must be able to read it: add no key.
type Release struct {
	Version string          `cbor:"1,keyasint"` // a semantic version, as in v1.2.0
	Files   map[string]File `cbor:"2,keyasint"` // by platform, as in linux-amd64
}

// File is a program, packed with gzip.
type File struct {
	Digest digest.Digest `cbor:"1,keyasint"`
	Size   int64         `cbor:"2,keyasint"`
}

// Validate checks the version and the sizes.
func (r Release) Validate() error {
	if !semver.IsValid(r.Version) || len(r.Version) > maxVersion {
		return fmt.Errorf("release: version %.70q: want one like v1.2.0", r.Version)
	}
	if len(r.Files) == 0 {
		return errors.New("release: it has no program")
	}
	for platform, f := range r.Files {
		if f.Size <= 0 || f.Size > MaxPacked {
			return fmt.Errorf("release: the program for %s has %d bytes, want 1 to %d", platform, f.Size, MaxPacked)
		}
	}
	return nil
}

// Later tells whether version a comes after b. A build without a version comes before all others.
func Later(a, b string) bool { return semver.Compare(a, b) > 0 }

// certificate is what the recovery key says of a key for releases.
type certificate struct {
	Number uint32 `cbor:"1,keyasint"`
	Public []byte `cbor:"2,keyasint"`
}

// Key signs releases. It is secret.
type Key struct {
	Seed        []byte        `cbor:"1,keyasint"`
	Certificate signed.Record `cbor:"2,keyasint"`
}

// NewKey returns the text of a key, made from signed.SeedSize random bytes. A node that has seen a release under one
// number refuses those under lower numbers.
func NewKey(recovery *signed.Key, number uint32, seed []byte) ([]byte, error) {
	secret, err := signed.NewKey(seed)
	if err != nil {
		return nil, err
	}
	cert, err := sign(recovery, keyLabel, certificate{number, secret.Public().Bytes()})
	if err != nil {
		return nil, err
	}
	b, err := cbor.Marshal(Key{seed, cert})
	return pem.EncodeToMemory(&pem.Block{Type: keyType, Bytes: b}), err
}

// ReadKey reads what NewKey has returned.
func ReadKey(text []byte) (k Key, err error) {
	if block, _ := pem.Decode(text); block == nil || block.Type != keyType || cbor.Unmarshal(block.Bytes, &k) != nil {
		return k, errors.New("this is no key for releases; take the file that motcua release key wrote")
	}
	return k, nil
}

// Signed is a release with the signatures that lead from the genesis to it.
type Signed []byte

type chain struct {
	Certificate signed.Record `cbor:"1,keyasint"`
	Release     signed.Record `cbor:"2,keyasint"`
}

// Sign signs a release.
func (k Key) Sign(r Release) (Signed, error) {
	secret, err := signed.NewKey(k.Seed)
	if err := errors.Join(err, r.Validate()); err != nil {
		return nil, err
	}
	signed, err := sign(secret, releaseLabel, r)
	if err != nil {
		return nil, err
	}
	return cbor.Marshal(chain{k.Certificate, signed})
}

// Verify returns the release and the number of its key. recovery is the public key in the genesis.
func (s Signed) Verify(recovery []byte) (r Release, key uint32, err error) {
	c, err := s.chain()
	if err != nil {
		return r, 0, err
	}
	var cert certificate
	if err := verify(c.Certificate, recovery, keyLabel, &cert); err != nil {
		return r, 0, fmt.Errorf("%w: its key: %w", ErrUnsigned, err)
	}
	if err := verify(c.Release, cert.Public, releaseLabel, &r); err != nil {
		return r, 0, fmt.Errorf("%w: %w", ErrUnsigned, err)
	}
	return r, cert.Number, r.Validate()
}

// Unverified returns what the release claims to be, for tools that run nothing of it.
func (s Signed) Unverified() (r Release, err error) {
	c, err := s.chain()
	if err != nil {
		return r, err
	}
	if err := cbor.Unmarshal(c.Release.Body, &r); err != nil {
		return r, err
	}
	return r, r.Validate()
}

func (s Signed) chain() (c chain, err error) {
	if len(s) > MaxSigned || cbor.Unmarshal(s, &c) != nil {
		return c, fmt.Errorf("%w: it is not what motcua release sign writes", ErrUnsigned)
	}
	return c, nil
}

func sign(k *signed.Key, label string, v any) (signed.Record, error) {
	b, err := cbor.Marshal(v)
	if err != nil {
		return signed.Record{}, err
	}
	return signed.SignOne(k, label, b)
}

func verify(r signed.Record, public []byte, label string, v any) error {
	key, err := signed.ParsePublicKey(public)
	if err != nil {
		return err
	}
	if err := r.Verify(key, label); err != nil {
		return err
	}
	return cbor.Unmarshal(r.Body, v)
}
