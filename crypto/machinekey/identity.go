// Package machinekey holds a machine's keys. A node or directory server has three. A hybrid key signs records. An
// X-Wing key opens what is sealed to the machine. An ECDSA P-256 key serves TLS.
//
// The keys are separate because records must verify and open for decades, while the TLS key is used every second. The
// TLS key also signs session tokens, under a prefix that no handshake has.
//
// The private keys are in one file that only its owner may read. The directory binds the public keys to a name; this
// package does not.
package machinekey

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"fmt"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
)

// Public is the public half, as bytes. Parse it once with [Public.Keys].
type Public struct {
	Sign []byte `cbor:"1,keyasint"` // signed.PublicKey
	Seal []byte `cbor:"2,keyasint"` // encrypt.PublicKey
	TLS  []byte `cbor:"3,keyasint"` // uncompressed P-256 point
}

// ID names the identity: the digest of its three keys.
func (p Public) ID() digest.Digest {
	return digest.Of(append(append(append([]byte("motcua identity v1\n"), p.Sign...), p.Seal...), p.TLS...))
}

// Keys are the parsed keys of a Public.
type Keys struct {
	ID   digest.Digest
	Sign *signed.PublicKey
	Seal *encrypt.PublicKey
	TLS  *ecdsa.PublicKey
}

// Keys parses the three keys and fails if any is malformed.
func (p Public) Keys() (*Keys, error) {
	sign, err := signed.ParsePublicKey(p.Sign)
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	sealed, err := encrypt.ParsePublicKey(p.Seal)
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	tls, err := ecdsa.ParseUncompressedPublicKey(elliptic.P256(), p.TLS)
	if err != nil {
		return nil, fmt.Errorf("identity: TLS key: %w", err)
	}
	return &Keys{ID: p.ID(), Sign: sign, Seal: sealed, TLS: tls}, nil
}

// TLSID names a TLS public key, as peers are looked up by it during a handshake.
func TLSID(point []byte) digest.Digest {
	return digest.Of(append([]byte("motcua tls key v1\n"), point...))
}

// Private is the whole identity. Keep it in one process.
type Private struct {
	Sign *signed.Key
	Seal *encrypt.PrivateKey
	TLS  *ecdsa.PrivateKey

	public Public
}

// Generate makes a random identity.
func Generate() (*Private, error) {
	seed := make([]byte, signed.SeedSize)
	rand.Read(seed)
	sign, err := signed.NewKey(seed)
	if err != nil {
		return nil, fmt.Errorf("make identity: %w", err)
	}
	sealing, err := encrypt.GeneratePrivateKey()
	if err != nil {
		return nil, fmt.Errorf("make identity: %w", err)
	}
	tls, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("make identity: %w", err)
	}
	return assemble(sign, sealing, tls)
}

func assemble(sign *signed.Key, sealing *encrypt.PrivateKey, tls *ecdsa.PrivateKey) (*Private, error) {
	point, err := tls.PublicKey.Bytes()
	if err != nil {
		return nil, fmt.Errorf("identity: TLS key: %w", err)
	}
	p := &Private{Sign: sign, Seal: sealing, TLS: tls}
	p.public = Public{Sign: sign.Public().Bytes(), Seal: sealing.Public().Bytes(), TLS: point}
	return p, nil
}

// Public returns the public half.
func (p *Private) Public() Public { return p.public }
