package https

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"motcua/crypto/ca"
	"motcua/replication/storage/disk"
)

// The shares of its life after which a certificate is renewed, and is late. The province's is renewed early, so that
// it outlasts nine months without a line.
const (
	renewProvinceAt = 0.25
	renewACMEAt     = 2.0 / 3
	lateAt          = 0.8
)

type certificate struct {
	tls.Certificate
	order string // the first line of its file: who was asked for what
}

// spent is the share of its life that has passed.
func (c *certificate) spent(now time.Time) float64 {
	return float64(now.Sub(c.Leaf.NotBefore)) / float64(c.Leaf.NotAfter.Sub(c.Leaf.NotBefore))
}

func readCertificate(path string) (*certificate, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return parseCertificate(b)
}

func parseCertificate(b []byte) (*certificate, error) {
	pair, err := tls.X509KeyPair(b, b)
	if err != nil {
		return nil, fmt.Errorf("%w; want the chain and its key in one PEM file", err)
	}
	order, _, _ := strings.Cut(string(b), "\n")
	return &certificate{pair, order}, nil
}

func (k *Keeper) path(source string) string { return filepath.Join(k.cfg.Dir, source+".pem") }

func (k *Keeper) get(source string) *certificate {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.held[source]
}

func (k *Keeper) set(source string, c *certificate) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.held[source] = c
}

// fresh tells whether a source has filled this very order, and the certificate is not due yet.
func (k *Keeper) fresh(source, order string, renewAt float64) bool {
	c := k.get(source)
	return c != nil && c.order == order && c.spent(k.cfg.Now()) < renewAt
}

// keep takes a certificate into use, also where the disk is full. Key and chain are one file: no crash parts them.
func (k *Keeper) keep(source, order string, key *ecdsa.PrivateKey, chain ...[]byte) error {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return err
	}
	b := append([]byte(order+"\n"), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})...)
	for _, der := range chain {
		b = append(b, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})...)
	}
	c, err := parseCertificate(b)
	if err != nil {
		return err
	}
	k.set(source, c)
	k.cfg.Log.Info("certificate taken into use", "source", source, "until", c.Leaf.NotAfter)
	if err := k.write(k.path(source), b); err != nil {
		k.cfg.Log.Error("certificate not kept for the next start", "err", err)
	}
	return nil
}

func (k *Keeper) write(path string, b []byte) error {
	return cmp.Or(os.MkdirAll(k.cfg.Dir, 0o700), disk.WriteFile(path, b))
}

func (k *Keeper) readFile() error {
	if k.cfg.File == "" {
		return nil
	}
	c, err := readCertificate(k.cfg.File)
	if err == nil {
		err = c.Leaf.VerifyHostname(k.cfg.Host)
	}
	if err == nil {
		k.set(FromFile, c)
	}
	return err
}

func (k *Keeper) signSelf() error {
	if k.fresh(fromSelf, k.cfg.Host, 1) {
		return nil
	}
	key, err := ca.NewKey()
	if err != nil {
		return err
	}
	der, err := ca.SelfSigned(key, k.cfg.Host, k.cfg.Now())
	if err != nil {
		return fmt.Errorf("no certificate can name %q; write --portal without accents: %w", k.cfg.Host, err)
	}
	return k.keep(fromSelf, k.cfg.Host, key, der)
}

// best chooses the certificate for a host. One that has ended comes before the self-signed: this clock may be wrong.
func (k *Keeper) best(host string) (source string, _ *certificate) {
	for _, ended := range []bool{false, true} {
		for _, source := range []string{FromFile, FromACME, FromProvince} {
			c := k.get(source)
			if c != nil && c.Leaf.VerifyHostname(host) == nil && (ended || k.cfg.Now().Before(c.Leaf.NotAfter)) {
				return source, c
			}
		}
	}
	return fromSelf, k.get(fromSelf)
}
