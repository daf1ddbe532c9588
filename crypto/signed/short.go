package signed

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"fmt"
)

// ShortSize is the size of a short signature in bytes: r ‖ s.
const ShortSize = ecdsaSize

// shortLabel keeps short signatures apart from the P-256 halves of hybrid ones.
const shortLabel = "short "

// SignShort signs with P-256 alone. It is for printed sheets, whose QR code has no room for ML-DSA.
func (k *Key) SignShort(label string, msg []byte) ([]byte, error) {
	der, err := k.classic.Sign(nil, digest32(signedString(shortLabel+label, msg)), crypto.SHA256)
	if err != nil {
		return nil, fmt.Errorf("sign %s: %w", label, err)
	}
	sig := make([]byte, ShortSize)
	return sig, fixedOf(der, sig)
}

// PointOf is the P-256 part of the bytes of a public key.
func PointOf(public []byte) []byte { return public[:min(len(public), pointSize)] }

// VerifyShort tells whether the key with this P-256 point has made a short signature.
func VerifyShort(point []byte, label string, msg, sig []byte) bool {
	key, err := ecdsa.ParseUncompressedPublicKey(elliptic.P256(), point)
	if err != nil || len(sig) != ShortSize {
		return false
	}
	der, err := derOf(sig)
	return err == nil && ecdsa.VerifyASN1(key, digest32(signedString(shortLabel+label, msg)), der)
}
