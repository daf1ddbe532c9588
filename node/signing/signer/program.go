package signer

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"
)

// Device holds one private key: a token, or a signing service.
type Device interface {
	// Sign signs a SHA-256 digest with the key of a certificate. It checks the PIN at every call, and fails with
	// ErrPIN or ErrLocked.
	Sign(ctx context.Context, c *x509.Certificate, pin string, digest []byte) ([]byte, error)
	// Present tells whether the device is in reach. It needs no PIN.
	Present(ctx context.Context) error
}

// Slot is a key with its device.
type Slot struct {
	Key
	Device Device
	PIN    string // of the office's key alone

	mu       sync.Mutex
	wrongPIN bool // the configured PIN is tried no second time: that would lock the token
}

// Program is the signing program. It is safe for concurrent use.
type Program struct {
	Slots []*Slot
	// Stamps answers a request for a time stamp; nil: there is no such service.
	Stamps func(ctx context.Context, request []byte) ([]byte, error)
	Now    func() time.Time
	Log    *slog.Logger
}

// Keys lists the keys.
func (p *Program) Keys(context.Context) (keys []Key, err error) {
	for _, s := range p.Slots {
		keys = append(keys, s.Key)
	}
	return keys, nil
}

func (p *Program) slot(holder string) (*Slot, error) {
	for _, s := range p.Slots {
		if s.Holder == holder {
			return s, nil
		}
	}
	return nil, ErrNoKey
}

// Ready tells why a holder's key cannot sign at the moment, as far as that is known without signing.
func (p *Program) Ready(ctx context.Context, holder string) error {
	s, err := p.slot(holder)
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, err := s.certificate(p.Now()); err != nil {
		return err
	}
	return s.Device.Present(ctx)
}

// Sign makes one signature and logs the use.
func (p *Program) Sign(ctx context.Context, r Request) (signature []byte, err error) {
	defer func() {
		p.Log.Info("use of a key", "holder", r.Holder, "actor", r.Actor, "digest", fmt.Sprintf("%x", r.Digest),
			"err", err)
	}()
	s, err := p.slot(r.Holder)
	switch {
	case err != nil:
		return nil, err
	case len(r.Digest) != sha256.Size:
		return nil, fmt.Errorf("sign: the digest has %d bytes, want the 32 of SHA-256", len(r.Digest))
	case r.Holder == Office:
		r.PIN = s.PIN
	case r.Actor != r.Holder:
		return nil, ErrNotHolder
	case r.PIN == "":
		return nil, ErrPIN
	}
	return s.sign(ctx, r, cmp.Or(r.At, p.Now()))
}

// certificate returns the key's certificate if the key may be used.
func (s *Slot) certificate(now time.Time) (*x509.Certificate, error) {
	if s.wrongPIN {
		return nil, ErrOfficePIN
	}
	chain, err := s.Chain()
	if err != nil {
		return nil, err
	}
	return chain[0], Usable(chain[0], now)
}

func (s *Slot) sign(ctx context.Context, r Request, now time.Time) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.certificate(now)
	if err != nil {
		return nil, err
	}
	signature, err := s.Device.Sign(ctx, c, r.PIN, r.Digest)
	switch {
	case errors.Is(err, ErrPIN) && s.Holder == Office:
		s.wrongPIN = true
		return nil, ErrOfficePIN
	case err != nil:
		return nil, err
	case !verifies(c, r.Digest, signature):
		return nil, fmt.Errorf("%w: it belongs to another key than the one that signed", ErrCertificate)
	}
	return signature, nil
}

// Stamp answers a request of RFC 3161.
func (p *Program) Stamp(ctx context.Context, request []byte) ([]byte, error) {
	if p.Stamps == nil {
		return nil, ErrNoStamps
	}
	return p.Stamps(ctx, request)
}
