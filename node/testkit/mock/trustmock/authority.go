// Package trustmock mocks the trust services that a province buys: a certificate authority, a signing service and a
// time-stamping service. The demo and the tests use it. Its signatures have no legal force, and its root says so in
// its name.
package trustmock

import (
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"errors"
	"log/slog"
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/digitorus/timestamp"

	"motcua/node/signing/signer"
)

// PIN opens every key.
const PIN = "123456"

// Authority issues certificates and time stamps.
type Authority struct {
	Root *x509.Certificate
	Now  func() time.Time

	key    *ecdsa.PrivateKey
	stamps *Key
}

// must is for calls that fail only on arguments that this package never gives.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// ECDSA makes a P-256 key.
func ECDSA() *ecdsa.PrivateKey { return must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)) }

// RSA makes a key of 2048 bits, as the State's authority certifies them.
func RSA() *rsa.PrivateKey { return must(rsa.GenerateKey(rand.Reader, 2048)) }

// NewAuthority makes the authority of a key. One of the same key accepts what an earlier one has issued.
func NewAuthority(key *ecdsa.PrivateKey, now func() time.Time) *Authority {
	root := &x509.Certificate{
		Subject:   pkix.Name{CommonName: "CA thử nghiệm (không có giá trị pháp lý)", Country: []string{"VN"}},
		NotBefore: time.Unix(0, 0), NotAfter: now().AddDate(40, 0, 0),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
	}
	a := &Authority{Root: root, Now: now, key: key}
	a.Root = a.create(root, key.Public())
	a.stamps = a.Issue("Dấu thời gian thử nghiệm", ECDSA(), func(c *x509.Certificate) {
		// RFC 3161 wants this extension critical.
		usage := must(asn1.Marshal([]asn1.ObjectIdentifier{{1, 3, 6, 1, 5, 5, 7, 3, 8}}))
		c.ExtraExtensions = []pkix.Extension{{Id: asn1.ObjectIdentifier{2, 5, 29, 37}, Critical: true, Value: usage}}
		c.NotAfter, c.KeyUsage = root.NotAfter, x509.KeyUsageDigitalSignature
	})
	return a
}

func (a *Authority) create(c *x509.Certificate, key crypto.PublicKey) *x509.Certificate {
	return must(x509.ParseCertificate(must(x509.CreateCertificate(rand.Reader, c, a.Root, key, a.key))))
}

// Issue certifies a key for signing, from a year ago and for five years to come, unless an edit says otherwise.
func (a *Authority) Issue(name string, key crypto.Signer, edits ...func(*x509.Certificate)) *Key {
	c := &x509.Certificate{
		Subject:   pkix.Name{CommonName: name, Country: []string{"VN"}},
		NotBefore: a.Now().AddDate(-1, 0, 0), NotAfter: a.Now().AddDate(5, 0, 0),
		KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageContentCommitment,
	}
	for _, edit := range edits {
		edit(c)
	}
	return &Key{Private: key, Chain: []*x509.Certificate{a.create(c, key.Public()), a.Root}}
}

// Revoke makes a revocation list, in DER, by which the keys are revoked since a time.
func (a *Authority) Revoke(since time.Time, keys ...*Key) []byte {
	list := &x509.RevocationList{Number: big.NewInt(1), ThisUpdate: a.Now(), NextUpdate: a.Now().AddDate(1, 0, 0)}
	for _, k := range keys {
		entry := x509.RevocationListEntry{SerialNumber: k.Chain[0].SerialNumber, RevocationTime: since}
		list.RevokedCertificateEntries = append(list.RevokedCertificateEntries, entry)
	}
	return must(x509.CreateRevocationList(rand.Reader, list, a.Root, a.key))
}

// Stamp answers a request of RFC 3161.
func (a *Authority) Stamp(_ context.Context, request []byte) ([]byte, error) {
	r, err := timestamp.ParseRequest(request)
	if err != nil {
		return nil, err
	}
	t := timestamp.Timestamp{
		HashAlgorithm: r.HashAlgorithm, HashedMessage: r.HashedMessage, Nonce: r.Nonce, Time: a.Now().UTC(),
		Policy: asn1.ObjectIdentifier{2, 999, 1}, AddTSACertificate: r.Certificates,
	}
	return t.CreateResponseWithOpts(a.stamps.Chain[0], a.stamps.Private, crypto.SHA256)
}

// Program is a signing program with these slots, and with this authority's clock and time stamps.
func (a *Authority) Program(slots ...*signer.Slot) *signer.Program {
	return &signer.Program{Slots: slots, Stamps: a.Stamp, Now: a.Now, Log: slog.New(slog.DiscardHandler)}
}

// maxWrong is how many wrong PINs in a row lock a key.
const maxWrong = 5

// Key is a certified key in memory. It is a [signer.Device].
type Key struct {
	Private crypto.Signer
	Chain   []*x509.Certificate

	mu    sync.Mutex
	wrong int
}

// Slot gives the key to a holder.
func (k *Key) Slot(holder string) *signer.Slot {
	s := &signer.Slot{Device: k}
	s.Holder, s.Certificates = holder, slices.Concat(k.Chain[0].Raw, k.Chain[1].Raw)
	if holder == signer.Office {
		s.PIN = PIN
	}
	return s
}

// Present fails once the key is locked.
func (k *Key) Present(context.Context) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.wrong >= maxWrong {
		return signer.ErrLocked
	}
	return nil
}

// Sign signs for who knows the PIN.
func (k *Key) Sign(_ context.Context, _ *x509.Certificate, pin string, digest []byte) ([]byte, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.wrong >= maxWrong {
		return nil, signer.ErrLocked
	}
	if pin != PIN {
		k.wrong++
		return nil, signer.ErrPIN
	}
	k.wrong = 0
	return k.Private.Sign(rand.Reader, digest, crypto.SHA256)
}

// WriteRoots makes a folder with the root, and with a list by which the keys were revoked an hour ago.
func (a *Authority) WriteRoots(folder string, revoked ...*Key) error {
	root := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: a.Root.Raw})
	return errors.Join(
		os.MkdirAll(folder, 0o700),
		os.WriteFile(filepath.Join(folder, "trial.pem"), root, 0o600),
		os.WriteFile(filepath.Join(folder, "trial.crl"), a.Revoke(a.Now().Add(-time.Hour), revoked...), 0o600),
	)
}
