package encrypt

import (
	"crypto/rand"
	"errors"
	"fmt"
	"slices"

	"github.com/cloudflare/circl/hpke"
	"github.com/cloudflare/circl/kem"

	"motcua/crypto/digest"
)

// KeySize is the size of a data key in bytes (AES-256).
const KeySize = 32

// Key is a data key. Destroying every copy of it destroys the data.
type Key [KeySize]byte

// NewKey makes a random data key.
func NewKey() Key {
	var k Key
	rand.Read(k[:])
	return k
}

// ErrKey is returned for bytes that are no sealing key.
var ErrKey = errors.New("malformed sealing key")

// ErrOpen is returned when sealed bytes do not open: another key, another purpose, or altered.
var ErrOpen = errors.New("sealed bytes do not open")

// What seals is circl's: it takes half the time of the standard library's, which reads and writes the same bytes.
var (
	xwing = hpke.KEM_XWING.Scheme()
	cross = hpke.NewSuite(hpke.KEM_XWING, hpke.KDF_HKDF_SHA256, hpke.AEAD_AES256GCM)
)

// PublicKey seals data keys to the holder of the private key (X-Wing: X25519 with ML-KEM-768).
type PublicKey struct {
	id       digest.Digest
	bytes    []byte
	exchange exchange
}

// ParsePublicKey reads the bytes that Bytes returns.
func ParsePublicKey(b []byte) (*PublicKey, error) {
	if len(b) != xwing.PublicKeySize() {
		return nil, fmt.Errorf("%w: want %d bytes, have %d", ErrKey, xwing.PublicKeySize(), len(b))
	}
	if !reduced(b) {
		return nil, fmt.Errorf("%w: a coefficient is out of range", ErrKey)
	}
	return &PublicKey{id: digest.Of(b), bytes: slices.Clone(b)}, nil
}

// reduced is the modulus check of FIPS 203, section 7.2. circl makes it only while it expands the key to 8 KB.
// A node reads the keys of all offices at its start, and seals to few of them.
func reduced(key []byte) bool {
	const coefficients, modulus = 768, 3329 // of 12 bits each, at the start of the key
	for b := range slices.Chunk(key[:coefficients*3/2], 3) {
		if pair := int(b[0]) | int(b[1])<<8 | int(b[2])<<16; pair&0xfff >= modulus || pair>>12 >= modulus {
			return false
		}
	}
	return true
}

// Bytes returns the encoding of the key.
func (p *PublicKey) Bytes() []byte { return slices.Clone(p.bytes) }

// ID names the key.
func (p *PublicKey) ID() digest.Digest { return p.id }

// PrivateKey opens what was sealed to its public key.
type PrivateKey struct {
	k     kem.PrivateKey
	pub   *PublicKey
	known known
}

// GeneratePrivateKey makes a random key.
func GeneratePrivateKey() (*PrivateKey, error) {
	_, k, err := xwing.GenerateKeyPair()
	if err != nil {
		return nil, fmt.Errorf("make sealing key: %w", err)
	}
	return wrap(k)
}

// ParsePrivateKey reads the bytes that Bytes returns.
func ParsePrivateKey(b []byte) (*PrivateKey, error) {
	k, err := xwing.UnmarshalBinaryPrivateKey(b)
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrKey, err)
	}
	return wrap(k)
}

func wrap(k kem.PrivateKey) (*PrivateKey, error) {
	b, err := k.Public().MarshalBinary()
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrKey, err)
	}
	pub, err := ParsePublicKey(b)
	if err != nil {
		return nil, err
	}
	return &PrivateKey{k: k, pub: pub}, nil
}

// Public returns the key that seals.
func (p *PrivateKey) Public() *PublicKey { return p.pub }

// Bytes returns the secret encoding of the key.
func (p *PrivateKey) Bytes() ([]byte, error) { return p.k.MarshalBinary() }

// suite is the first byte of a sealed key and names what it was sealed with: X-Wing, HKDF-SHA256 and AES-256-GCM, once
// for each key. Append only: see shared.
const suite = 1

// SealKey seals a data key to a recipient for one purpose. The bytes open only with the same purpose.
func SealKey(to *PublicKey, purpose string, k Key) ([]byte, error) {
	c, sent, err := to.share()
	if err != nil {
		return nil, fmt.Errorf("seal key: %w", err)
	}
	if c != nil {
		return sealShared(c, sent, purpose, k), nil
	}
	sent, s, err := begin(to, info(purpose))
	if err != nil {
		return nil, fmt.Errorf("seal key: %w", err)
	}
	sealed, err := s.Seal(k[:], nil)
	if err != nil {
		return nil, fmt.Errorf("seal key: %w", err)
	}
	return slices.Concat([]byte{suite}, sent, sealed), nil
}

// begin begins an exchange; sent is what its recipient needs of it.
func begin(to *PublicKey, info []byte) (sent []byte, s hpke.Sealer, err error) {
	k, err := xwing.UnmarshalBinaryPublicKey(to.bytes)
	if err != nil {
		return nil, nil, err
	}
	sender, err := cross.NewSender(k, info)
	if err != nil {
		return nil, nil, err
	}
	return sender.Setup(rand.Reader)
}

// OpenKey opens what SealKey sealed. The error wraps ErrOpen, whatever the reason.
func (p *PrivateKey) OpenKey(purpose string, sealed []byte) (Key, error) {
	if len(sealed) == 0 {
		return Key{}, ErrOpen
	}
	switch sealed[0] {
	case suite:
		return p.openAlone(purpose, sealed[1:])
	case shared:
		return p.openShared(purpose, sealed[1:])
	}
	return Key{}, fmt.Errorf("sealed with suite %d, this version knows suites %d and %d; upgrade: %w", sealed[0],
		suite, shared, ErrOpen)
}

// openAlone opens what was sealed with an exchange of its own.
func (p *PrivateKey) openAlone(purpose string, sealed []byte) (Key, error) {
	at := xwing.CiphertextSize()
	if len(sealed) < at {
		return Key{}, ErrOpen
	}
	o, err := p.begun(info(purpose), sealed[:at])
	if err != nil {
		return Key{}, ErrOpen
	}
	b, err := o.Open(sealed[at:], nil)
	if err != nil || len(b) != KeySize {
		return Key{}, ErrOpen
	}
	return Key(b), nil
}

// begun is the recipient's side of begin.
func (p *PrivateKey) begun(info, sent []byte) (hpke.Opener, error) {
	receiver, err := cross.NewReceiver(p.k, info)
	if err != nil {
		return nil, err
	}
	return receiver.Setup(sent)
}

func info(purpose string) []byte { return []byte("motcua seal v1\n" + purpose) }
