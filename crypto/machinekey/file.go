package machinekey

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"encoding/pem"
	"errors"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
)

// fileType is the PEM type of an identity file; its number is the version of the format.
const fileType = "MOTCUA IDENTITY V1"

// secret is what the file holds.
type secret struct {
	Sign []byte `cbor:"1,keyasint"` // record seed
	Seal []byte `cbor:"2,keyasint"`
	TLS  []byte `cbor:"3,keyasint"` // P-256 scalar
}

// Marshal returns the identity as PEM. Whoever reads it is the node.
func (p *Private) Marshal() ([]byte, error) {
	sealing, err := p.Seal.Bytes()
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	tls, err := p.TLS.Bytes()
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	b, err := cbor.Marshal(secret{Sign: p.Sign.Seed(), Seal: sealing, TLS: tls})
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: fileType, Bytes: b}), nil
}

// Parse reads what Marshal writes, and nothing beside it.
func Parse(text []byte) (*Private, error) {
	block, rest := pem.Decode(text)
	if block == nil || len(bytes.TrimSpace(rest)) > 0 || len(block.Headers) > 0 {
		return nil, errors.New("identity: want one PEM block of type \"" + fileType + "\" and nothing else")
	}
	if block.Type != fileType {
		return nil, fmt.Errorf(
			"identity: PEM block of type %q, this version reads %q: if its number is higher, upgrade", block.Type, fileType)
	}
	var s secret
	if err := cbor.Unmarshal(block.Bytes, &s); err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	sign, err := signed.NewKey(s.Sign)
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	sealing, err := encrypt.ParsePrivateKey(s.Seal)
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	tls, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), s.TLS)
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	return assemble(sign, sealing, tls)
}
