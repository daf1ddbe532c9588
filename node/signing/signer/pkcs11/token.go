//go:build cgo

package pkcs11

import (
	"context"
	"crypto/x509"
	"encoding/asn1"
	"errors"
	"fmt"
	"math/big"
	"sync"

	"github.com/miekg/pkcs11"

	"motcua/node/signing/signer"
)

// driver is held while one is loaded: its state, and so a login, belongs to the whole process.
var driver sync.Mutex

type session struct {
	*pkcs11.Ctx
	handle pkcs11.SessionHandle
}

func (k Key) inSession(ctx context.Context, do func(session) error) error {
	driver.Lock()
	defer driver.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	p := pkcs11.New(k.Module)
	if p == nil {
		return fmt.Errorf("cannot load the driver %s: check its path, and that it is for this processor", k.Module)
	}
	defer p.Destroy()
	if err := p.Initialize(); err != nil {
		return fmt.Errorf("start the driver %s: %w", k.Module, err)
	}
	defer p.Finalize()
	slot, err := k.slot(p)
	if err != nil {
		return err
	}
	handle, err := p.OpenSession(slot, pkcs11.CKF_SERIAL_SESSION)
	if err != nil {
		return fmt.Errorf("open token %q: %w", k.Token, err)
	}
	defer p.CloseSession(handle)
	return do(session{p, handle})
}

// slot finds the token. Of two with one label it takes neither: a PIN must not count against another's token.
func (k Key) slot(p *pkcs11.Ctx) (slot uint, err error) {
	slots, err := p.GetSlotList(true)
	if err != nil {
		return 0, fmt.Errorf("list the tokens: %w", err)
	}
	var present []string
	var found []pkcs11.TokenInfo
	for _, s := range slots {
		if info, err := p.GetTokenInfo(s); err == nil && info.Flags&pkcs11.CKF_TOKEN_INITIALIZED != 0 {
			present = append(present, info.Label+", serial "+info.SerialNumber)
			if k.Token == info.Label || k.Token == info.SerialNumber {
				slot, found = s, append(found, info)
			}
		}
	}
	switch {
	case len(found) == 0:
		return 0, fmt.Errorf("token %q is not plugged in; these are: %q", k.Token, present)
	case len(found) > 1:
		return 0, fmt.Errorf("several tokens are named %q; give the serial number instead: %q", k.Token, present)
	case found[0].Flags&pkcs11.CKF_USER_PIN_LOCKED != 0:
		return 0, signer.ErrLocked
	}
	return slot, nil
}

// Present tells whether the token is plugged in and not locked.
func (k Key) Present(ctx context.Context) error {
	return k.inSession(ctx, func(session) error { return nil })
}

// Sign signs a SHA-256 digest on the token.
func (k Key) Sign(ctx context.Context, c *x509.Certificate, pin string, digest []byte) (signature []byte, err error) {
	err = k.inSession(ctx, func(s session) error {
		if err := s.logIn(pin); err != nil {
			return err
		}
		defer s.Logout(s.handle)
		key, err := s.privateKey(k.Label, c)
		if err == nil {
			signature, err = s.sign(key, c.PublicKeyAlgorithm, digest)
		}
		return err
	})
	return signature, err
}

func (s session) logIn(pin string) error {
	err := s.Login(s.handle, pkcs11.CKU_USER, pin)
	switch code, _ := errors.AsType[pkcs11.Error](err); code {
	case pkcs11.CKR_PIN_INCORRECT, pkcs11.CKR_PIN_INVALID, pkcs11.CKR_PIN_LEN_RANGE:
		return signer.ErrPIN
	case pkcs11.CKR_PIN_LOCKED:
		return signer.ErrLocked
	}
	return err
}

// privateKey finds a key by its label, or else by the id that it shares with its certificate.
func (s session) privateKey(label string, c *x509.Certificate) (pkcs11.ObjectHandle, error) {
	var like []*pkcs11.Attribute
	if label != "" {
		like = append(like, pkcs11.NewAttribute(pkcs11.CKA_LABEL, label))
	} else if held, _ := s.find(pkcs11.CKO_CERTIFICATE, pkcs11.NewAttribute(pkcs11.CKA_VALUE, c.Raw)); len(held) > 0 {
		like, _ = s.GetAttributeValue(s.handle, held[0], []*pkcs11.Attribute{{Type: pkcs11.CKA_ID}})
	}
	keys, err := s.find(pkcs11.CKO_PRIVATE_KEY, like...)
	if err != nil || len(keys) != 1 {
		return 0, errors.Join(fmt.Errorf(`%d keys on the token fit: name one by its "label"`, len(keys)), err)
	}
	return keys[0], nil
}

func (s session) find(class uint, like ...*pkcs11.Attribute) ([]pkcs11.ObjectHandle, error) {
	if err := s.FindObjectsInit(s.handle, append(like, pkcs11.NewAttribute(pkcs11.CKA_CLASS, class))); err != nil {
		return nil, err
	}
	defer s.FindObjectsFinal(s.handle)
	found, _, err := s.FindObjects(s.handle, 16)
	return found, err
}

// sha256Info stands before the digest in a signature of RSA (RFC 8017, section 9.2).
const sha256Info = "\x30\x31\x30\x0d\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x01\x05\x00\x04\x20"

func (s session) sign(key pkcs11.ObjectHandle, algorithm x509.PublicKeyAlgorithm, digest []byte) ([]byte, error) {
	mechanism := uint(pkcs11.CKM_ECDSA)
	if algorithm == x509.RSA {
		mechanism, digest = pkcs11.CKM_RSA_PKCS, append([]byte(sha256Info), digest...)
	}
	if err := s.SignInit(s.handle, []*pkcs11.Mechanism{pkcs11.NewMechanism(mechanism, nil)}, key); err != nil {
		return nil, err
	}
	b, err := s.Sign(s.handle, digest)
	if err != nil || algorithm == x509.RSA {
		return b, err
	}
	return asn1.Marshal([]*big.Int{new(big.Int).SetBytes(b[:len(b)/2]), new(big.Int).SetBytes(b[len(b)/2:])})
}
