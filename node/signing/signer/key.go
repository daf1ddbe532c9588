package signer

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/rsa"
	"crypto/x509"
	"errors"
	"fmt"
	"image"
	"image/png"
	"time"
)

// Office is the holder of the office's key. The holder of an official's key is the id of the official's account.
const Office = "office"

// Key is what is public about a key.
type Key struct {
	Holder string `json:"holder"`
	// Certificates are the key's own and then those of its issuers, in DER, one after the other.
	Certificates []byte `json:"certificates"`
	// Title stands above an official's signature, such as "CHỦ TỊCH". It may have several lines.
	Title string `json:"title,omitempty"`
	// Picture is the hand signature or the seal, as PNG. It may be empty.
	Picture []byte `json:"picture,omitempty"`
}

// Chain parses the certificates. There is at least one.
func (k Key) Chain() ([]*x509.Certificate, error) {
	chain, err := x509.ParseCertificates(k.Certificates)
	if err != nil || len(chain) == 0 {
		return nil, errors.Join(fmt.Errorf("%w: none can be read", ErrCertificate), err)
	}
	return chain, nil
}

// Request asks for one signature: RSA with PKCS #1 v1.5, or ECDSA in ASN.1, as [crypto.Signer] makes them.
type Request struct {
	Holder string `json:"holder"`
	Actor  string `json:"actor,omitempty"` // the account that is signed in; "" for the node itself
	PIN    string `json:"pin,omitempty"`   // of an official's key
	Digest []byte `json:"digest"`          // SHA-256
	// At is the office's time while the machine's clock is wrong, else zero. The certificate must be valid then.
	At time.Time `json:"at,omitzero"`
}

// Refusal is why nothing was signed. Its value crosses the socket and names its words in package i18n.
type Refusal string

// The refusals.
const (
	ErrNotSetUp    Refusal = "not_set_up"  // the office has no signing program
	ErrUnavailable Refusal = "unavailable" // program, token or service does not answer
	ErrNoKey       Refusal = "no_key"      // none is configured for the holder
	ErrNotHolder   Refusal = "not_holder"  // the key is another official's
	ErrPIN         Refusal = "wrong_pin"
	ErrOfficePIN   Refusal = "wrong_office_pin" // the one in the program's configuration
	ErrLocked      Refusal = "locked"           // after too many wrong PINs
	ErrCertificate Refusal = "bad_certificate"  // not valid today, revoked, not for signing, or of another key
	ErrNoStamps    Refusal = "no_time_stamps"   // no time-stamping service is configured
)

func (r Refusal) Error() string { return "signer: " + string(r) }

// RefusalOf returns the refusal in an error, and ErrUnavailable for any other failure.
func RefusalOf(err error) Refusal {
	if r, ok := errors.AsType[Refusal](err); ok {
		return r
	}
	return ErrUnavailable
}

// Usable tells why a certificate may not sign at a time, nil if it may.
func Usable(c *x509.Certificate, at time.Time) error {
	if at.Before(c.NotBefore) || at.After(c.NotAfter) {
		return fmt.Errorf("%w: it is valid from %s to %s", ErrCertificate,
			c.NotBefore.Format(time.DateOnly), c.NotAfter.Format(time.DateOnly))
	}
	if c.KeyUsage != 0 && c.KeyUsage&(x509.KeyUsageDigitalSignature|x509.KeyUsageContentCommitment) == 0 {
		return fmt.Errorf("%w: it was not issued for signing", ErrCertificate)
	}
	return nil
}

func verifies(c *x509.Certificate, digest, signature []byte) bool {
	switch key := c.PublicKey.(type) {
	case *rsa.PublicKey:
		return rsa.VerifyPKCS1v15(key, crypto.SHA256, digest, signature) == nil
	case *ecdsa.PublicKey:
		return ecdsa.VerifyASN1(key, digest, signature)
	}
	return false
}

// ReadPicture decodes the picture of a key. It returns nil for none.
func ReadPicture(b []byte) (image.Image, error) {
	if len(b) == 0 {
		return nil, nil
	}
	if c, err := png.DecodeConfig(bytes.NewReader(b)); err != nil || max(c.Width, c.Height) > 1500 || len(b) > 1<<20 {
		return nil, errors.New("the picture must be a PNG of at most 1500 pixels a side and 1 MB")
	}
	m, err := png.Decode(bytes.NewReader(b))
	if o, ok := m.(interface{ Opaque() bool }); ok && o.Opaque() {
		return nil, errors.New("the picture must have a clear background, or it hides the text below it")
	}
	return m, err
}
