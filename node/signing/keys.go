package signing

import (
	"cmp"
	"context"
	"crypto"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/document/pades"
	"motcua/node/signing/signer"
	"motcua/node/store/env"
)

// Program is the signing program: a [signer.Client], or the [signer.Program] itself.
type Program interface {
	Keys(context.Context) ([]signer.Key, error)
	Ready(ctx context.Context, holder string) error
	Sign(context.Context, signer.Request) ([]byte, error)
	Stamp(ctx context.Context, request []byte) ([]byte, error)
}

// Keys gives access to the office's keys. It is safe for concurrent use.
type Keys struct {
	*env.Env
	Rights *account.Rights
	// OtherTitle finds a title that another service has stored: see [Keys.TitleOf]. It may be nil.
	OtherTitle func(directory.AccountID) string

	mu      sync.Mutex
	program Program
	folder  string
	roots   Roots
	outside Outside
	rounds  map[directory.AccountID]*round

	titles   map[string]string // of the program's keys, by holder
	titlesAt time.Time

	revocations revocations
}

// Connect names the signing program, nil for none.
func (ks *Keys) Connect(p Program) {
	ks.mu.Lock()
	defer ks.mu.Unlock()
	ks.program = p
	ks.titles, ks.titlesAt = map[string]string{}, time.Time{}
}

func (ks *Keys) connected() Program {
	ks.mu.Lock()
	defer ks.mu.Unlock()
	return ks.program
}

// SetUp tells whether the office has a signing program. It may be down all the same.
func (ks *Keys) SetUp() bool { return ks.connected() != nil }

// Purpose says what a key is used for.
type Purpose struct {
	Actor   directory.Account // zero for the node itself
	What    string            // "result", "receipt"
	Subject string            // a dossier's code or a receipt's number; never a person's name
}

// Key is a [crypto.Signer] for one purpose, for SHA-256 digests. It lives as long as the context it was made with.
// Sign writes to the store: never call it inside a transaction.
type Key struct {
	Chain   []*x509.Certificate // the key's own certificate first
	Title   string              // see [signer.Key]
	Picture []byte
	List    []byte // the revocation list by which the certificate was checked, nil for none
	Place   Place  // anywhere but AtNode, the key signs by [Key.SignPaper] alone

	sign      func(digest []byte) ([]byte, error)
	signPaper func(Paper) ([]byte, error)
}

// Public is an *rsa.PublicKey or an *ecdsa.PublicKey.
func (k Key) Public() crypto.PublicKey { return k.Chain[0].PublicKey }

// Sign records the use and signs: RSA with PKCS #1 v1.5, ECDSA in ASN.1.
func (k Key) Sign(_ io.Reader, digest []byte, opts crypto.SignerOpts) ([]byte, error) {
	if opts != crypto.SHA256 {
		return nil, errors.New("sign: only SHA-256 digests are signed")
	}
	return k.sign(digest)
}

// OfficeKey returns the office's key. Its errors wrap a [signer.Refusal].
func (ks *Keys) OfficeKey(ctx context.Context, p Purpose) (Key, error) {
	return ks.key(ctx, new(Listing), signer.Office, "", p)
}

// OwnKey returns the key of the purpose's actor. The PIN is checked when the key signs. A certificate that is
// bound to the account comes before a key of the signing program; for its PIN, see [Awaited].
func (ks *Keys) OwnKey(ctx context.Context, p Purpose, pin string) (Key, error) {
	return ks.ownKey(ctx, new(Listing), p, pin)
}

// BothKeys returns [Keys.OwnKey] and [Keys.OfficeKey] from one listing, which is nil outside a batch. If only the
// office's key fails, the actor's comes with the error.
func (ks *Keys) BothKeys(ctx context.Context, l *Listing, p Purpose, pin string) (keys [2]Key, err error) {
	l = cmp.Or(l, new(Listing))
	if keys[0], err = ks.ownKey(ctx, l, p, pin); err == nil {
		keys[1], err = ks.key(ctx, l, signer.Office, "", p)
	}
	return keys, err
}

func (ks *Keys) ownKey(ctx context.Context, l *Listing, p Purpose, pin string) (Key, error) {
	h, err := ks.HolderOf(p.Actor.ID)
	if err != nil {
		return Key{}, err
	}
	if h.Place != AtNode {
		return ks.heldKey(ctx, h, p, pin)
	}
	return ks.key(ctx, l, string(p.Actor.ID), pin, p)
}

func (ks *Keys) key(ctx context.Context, l *Listing, holder, pin string, p Purpose) (Key, error) {
	k, err := l.find(ctx, ks, holder)
	if err != nil {
		return Key{}, err
	}
	program := l.program
	sign := func(digest []byte) ([]byte, error) {
		u := useOf(holder, k.chain[0], p)
		u.Digest = digest
		return ks.sign(ctx, program, pin, u)
	}
	return Key{Chain: k.chain, Title: k.Title, Picture: k.Picture, List: k.List, sign: sign}, nil
}

// judge checks a certificate before it signs. Anybody can make one, so it needs a trusted authority.
func (ks *Keys) judge(k signer.Key) (chain []*x509.Certificate, j pades.Judgement, err error) {
	if chain, err = k.Chain(); err != nil {
		return nil, j, err
	}
	if j = ks.Roots().Judge(chain[0], chain[1:], ks.Now()); j.Standing == pades.Revoked {
		return chain, j, fmt.Errorf("%w: it was revoked on %s", signer.ErrCertificate, j.Revoked.Format(time.DateOnly))
	}
	if err := signer.Usable(chain[0], ks.Now()); err != nil {
		return chain, j, err
	}
	if j.Standing != pades.Trusted {
		return chain, j, ErrUntrusted
	}
	return chain, j, nil
}

// clockIsWrong tells that the signing program, which reads the machine's clock, cannot judge a certificate's dates.
func (ks *Keys) clockIsWrong() bool { return ks.Clock.Status().Cause != "" }

func (ks *Keys) sign(ctx context.Context, program Program, pin string, u Use) ([]byte, error) {
	if err := ks.record(ctx, u); err != nil {
		return nil, err
	}
	// A crash here leaves a recorded use whose signature nobody has.
	request := signer.Request{Holder: u.Holder, Actor: u.Actor, PIN: pin, Digest: u.Digest}
	if ks.clockIsWrong() {
		request.At = ks.Now()
	}
	signature, err := program.Sign(ctx, request)
	if err != nil {
		return nil, errors.Join(err, ks.recordRefusal(ctx, u, err))
	}
	return signature, nil
}

// Stamp asks the time-stamping service (RFC 3161).
func (ks *Keys) Stamp(ctx context.Context, request []byte) ([]byte, error) {
	program := ks.connected()
	if program == nil {
		return nil, signer.ErrNotSetUp
	}
	return program.Stamp(ctx, request)
}
