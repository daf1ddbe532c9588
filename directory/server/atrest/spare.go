package atrest

import (
	"bytes"
	"crypto/hpke"
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
)

// ErrOtherProvince is returned for a recovery key that is not the one that something was sealed to.
var ErrOtherProvince = errors.New(
	"this is the recovery key of another province: take the one that was made with this one's genesis")

// Spare is a copy of a key that only the recovery key opens. It also tells the right key from a wrong one.
type Spare struct {
	Version  uint8         `cbor:"1,keyasint"` // 1
	Check    []byte        `cbor:"2,keyasint"` // derived from the key
	Recovery digest.Digest `cbor:"3,keyasint"` // ID of the recovery key
	Sealed   []byte        `cbor:"4,keyasint,omitempty"`
}

const (
	spareMagic = "motcua directory spare key 1\n"
	spareInfo  = "motcua directory spare key v1"
)

// Spare seals the key to a recovery key, as a genesis has it. With none the spare only recognises the key.
func (k Key) Spare(recovery []byte) (Spare, error) {
	s := Spare{Version: 1, Check: k.derive("check", nil), Recovery: digest.Of(recovery)}
	if len(recovery) == 0 {
		return s, nil
	}
	public, err := signed.ParsePublicKey(recovery)
	if err != nil {
		return s, err
	}
	point, err := public.ECDH()
	if err != nil {
		return s, err
	}
	to, err := hpke.NewDHKEMPublicKey(point)
	if err != nil {
		return s, err
	}
	s.Sealed, err = hpke.Seal(to, hpke.HKDFSHA256(), hpke.AES256GCM(), []byte(spareInfo), k[:])
	return s, err
}

// IsOf tells whether this is a spare of k.
func (s Spare) IsOf(k Key) bool { return bytes.Equal(s.Check, k.derive("check", nil)) }

// Open returns the key.
func (s Spare) Open(recovery *signed.Key) (Key, error) {
	if recovery.Public().ID() != s.Recovery {
		return Key{}, ErrOtherProvince
	}
	scalar, err := recovery.ECDH()
	if err != nil {
		return Key{}, err
	}
	private, err := hpke.NewDHKEMPrivateKey(scalar)
	if err != nil {
		return Key{}, err
	}
	b, err := hpke.Open(private, hpke.HKDFSHA256(), hpke.AES256GCM(), []byte(spareInfo), s.Sealed)
	if err != nil || len(b) != encrypt.KeySize {
		return Key{}, fmt.Errorf("its key is damaged: %w", encrypt.ErrOpen)
	}
	return Key(b), nil
}

// Bytes returns the spare as it stands in a file.
func (s Spare) Bytes() ([]byte, error) { return EncodeHead(spareMagic, s) }

// ReadSpare reads what Bytes returns.
func ReadSpare(b []byte) (s Spare, err error) {
	err = ReadHead(bytes.NewReader(b), spareMagic, &s)
	return s, err
}
