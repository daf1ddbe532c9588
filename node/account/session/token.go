package session

import (
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/machinekey"
	"motcua/directory"
)

// Label is what a session is signed under.
const Label = "motcua session v1"

// Lives of a session, from its last use: staff sign in anew each working day. MaxLife counts from the sign-in.
const (
	CitizenLife = 24 * time.Hour
	StaffLife   = 12 * time.Hour
	MaxLife     = 7 * 24 * time.Hour
)

// maxToken bounds the text of a token: a cookie holds 4,096 bytes.
const maxToken = 2048

// Session is a verified sign-in.
type Session struct {
	Version uint8                 `cbor:"1,keyasint"` // 1
	Account directory.AccountID   `cbor:"2,keyasint"`
	Kind    directory.AccountKind `cbor:"3,keyasint"`
	Name    string                `cbor:"4,keyasint"` // to greet by; not proof of anything
	Office  directory.OfficeCode  `cbor:"5,keyasint"` // whose node signed it
	Issued  int64                 `cbor:"6,keyasint"` // Unix seconds
	Expires int64                 `cbor:"7,keyasint"`
	Nonce   [8]byte               `cbor:"8,keyasint"` // two sign-ins are two sessions
	// Factor is when a second factor was last shown in this session, Unix seconds; 0: it was not.
	Factor int64 `cbor:"9,keyasint,omitempty"`
}

// signed is what the text of a token encodes.
type signed struct {
	Body      []byte `cbor:"1,keyasint"`
	Signature []byte `cbor:"2,keyasint"`
}

// ErrInvalid is returned for a token that is malformed, altered, or signed by a key that is not the office's.
var ErrInvalid = errors.New("session is not valid")

// ErrExpired is returned for a session that has ended.
var ErrExpired = errors.New("session has ended")

// Keys finds the keys of the office that signed a session, and whether they are still trusted.
type Keys func(directory.OfficeCode) (*machinekey.Keys, error)

// Issue signs a session of an account at an office and returns its text, for a cookie.
func Issue(id *machinekey.Private, office directory.OfficeCode, a directory.Account, now time.Time) (string, error) {
	s := Session{
		Version: 1, Account: a.ID, Kind: a.Kind, Name: a.Name, Office: office, Issued: now.Unix(),
		Expires: now.Add(lifeOf(a.Kind)).Unix(),
	}
	rand.Read(s.Nonce[:])
	return s.sign(id)
}

// Prove signs a session anew, in which a second factor was shown. It ends when the session would have, and is the same
// one.
func Prove(id *machinekey.Private, s Session, now time.Time) (string, error) {
	s.Factor = now.Unix()
	return s.sign(id)
}

// WithNonce signs a session under the nonce to which a passkey's answer or a token is bound.
func WithNonce(id *machinekey.Private, s Session, nonce [8]byte) (string, error) {
	s.Nonce = nonce
	return s.sign(id)
}

func (s Session) sign(id *machinekey.Private) (string, error) {
	body, err := cbor.Marshal(s)
	if err != nil {
		return "", fmt.Errorf("issue session: %w", err)
	}
	sig, err := id.SignToken(Label, body)
	if err != nil {
		return "", fmt.Errorf("issue session: %w", err)
	}
	token, err := cbor.Marshal(signed{body, sig})
	if err != nil {
		return "", fmt.Errorf("issue session: %w", err)
	}
	return base64.RawURLEncoding.EncodeToString(token), nil
}

// Proven tells whether a second factor was shown in this session within a time.
func (s Session) Proven(within time.Duration, now time.Time) bool {
	return s.Factor > 0 && now.Sub(time.Unix(s.Factor, 0)) < within
}

// VouchedBy tells whether a voucher names this session.
func (s Session) VouchedBy(v directory.Voucher) bool {
	return v.Account == s.Account && v.Office == s.Office && v.Nonce == s.Nonce && v.Issued == s.Issued
}

// UsedAt returns when a session ends that is last used at a time.
func (s Session) UsedAt(now time.Time) time.Time {
	return now.Add(min(lifeOf(s.Kind), time.Unix(s.Issued, 0).Add(MaxLife).Sub(now)))
}

// skew is how far the clocks of two offices may differ.
const skew = 5 * time.Minute

// Verify reads a token. The error is ErrInvalid or ErrExpired. A session whose own time is over is returned with
// ErrExpired: the node where it was used may have prolonged it.
func Verify(token string, keys Keys, now time.Time) (Session, error) {
	return new(Verified).Verify(token, keys, now)
}

// Verify is the function [Verify], but checks a signature only once.
func (v *Verified) Verify(token string, keys Keys, now time.Time) (Session, error) {
	var t signed
	var s Session
	raw, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil || len(token) > maxToken || cbor.Unmarshal(raw, &t) != nil || cbor.Unmarshal(t.Body, &s) != nil ||
		s.Version != 1 {
		return Session{}, ErrInvalid
	}
	k, err := keys(s.Office)
	if err != nil || !v.check(token, t, k) {
		return Session{}, ErrInvalid
	}
	if s.Expires-s.Issued > int64(lifeOf(s.Kind).Seconds()) {
		return Session{}, ErrInvalid // an office gives nobody more than everybody has
	}
	if now.Add(skew).Unix() < s.Issued {
		return Session{}, ErrExpired
	}
	if now.Unix() >= s.Expires {
		return s, ErrExpired
	}
	return s, nil
}

func lifeOf(k directory.AccountKind) time.Duration {
	if k == directory.Staff {
		return StaffLife
	}
	return CitizenLife
}

// OfVoucher returns the session that a voucher stands for.
func OfVoucher(v directory.Voucher) Session {
	return Session{Account: v.Account, Office: v.Office, Nonce: v.Nonce, Issued: v.Issued, Expires: v.Expires}
}
