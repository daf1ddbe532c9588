package ca

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	rootYears = 20
	// Life is how long an office's certificate holds.
	Life = 365 * 24 * time.Hour
	// early allows for PCs whose clocks are behind.
	early = 24 * time.Hour
)

// NewKey makes a key that all browsers accept.
func NewKey() (*ecdsa.PrivateKey, error) { return ecdsa.GenerateKey(elliptic.P256(), rand.Reader) }

// NewRoot makes an authority for a domain and all names below it: its certificate as PEM, and its key as PKCS #8.
func NewRoot(domain string, now time.Time) (certificate string, key []byte, err error) {
	if ok, _ := regexp.MatchString(`^([a-z0-9][a-z0-9-]{0,62}\.){1,6}[a-z][a-z0-9-]{1,62}$`, domain); !ok {
		return "", nil, fmt.Errorf("domain %.100q: want one for the offices alone, as in motcua.example.vn", domain)
	}
	k, err := NewKey()
	if err != nil {
		return "", nil, err
	}
	root := &x509.Certificate{
		Subject:   pkix.Name{Organization: []string{"motcua"}, CommonName: domain + " " + now.Format(time.DateOnly)},
		NotBefore: now.Add(-early), NotAfter: now.AddDate(rootYears, 0, 0),
		IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true,
		KeyUsage: x509.KeyUsageCertSign, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		PermittedDNSDomainsCritical: true, PermittedDNSDomains: []string{domain},
	}
	for _, private := range []string{"10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "127.0.0.0/8", "fc00::/7"} {
		_, network, _ := net.ParseCIDR(private)
		root.PermittedIPRanges = append(root.PermittedIPRanges, network)
	}
	der, err := x509.CreateCertificate(rand.Reader, root, root, k.Public(), k)
	if err == nil {
		key, err = x509.MarshalPKCS8PrivateKey(k)
	}
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})), key, err
}

// Root is the certificate of an authority.
type Root struct{ *x509.Certificate }

// ParseRoot reads what NewRoot has made. It refuses an authority without limits.
func ParseRoot(text string) (Root, error) {
	block, rest := pem.Decode([]byte(text))
	if block != nil && len(rest) == 0 {
		c, err := x509.ParseCertificate(block.Bytes)
		if err == nil && c.IsCA && len(c.PermittedDNSDomains) == 1 && len(c.PermittedIPRanges) > 0 {
			return Root{c}, nil
		}
	}
	return Root{}, errors.New("no authority of a province: make one with motcua settings set --authority DOMAIN")
}

// Domain is the one that it is limited to.
func (r Root) Domain() string { return r.PermittedDNSDomains[0] }

// Covers tells whether it can vouch for a name or an IP address. It vouches for no wildcard.
func (r Root) Covers(host string) bool {
	if ip := net.ParseIP(host); ip != nil {
		return slices.ContainsFunc(r.PermittedIPRanges, func(n *net.IPNet) bool { return n.Contains(ip) })
	}
	plain := strings.Trim(host, "abcdefghijklmnopqrstuvwxyz0123456789.-") == ""
	return plain && strings.HasSuffix("."+host, "."+r.Domain())
}

// Issue certifies the key of a request (PKCS #10) for hosts, and returns DER. It ignores the names in the request.
func (r Root) Issue(key, request []byte, holder string, hosts []string, now time.Time) ([]byte, error) {
	for _, host := range hosts {
		if !r.Covers(host) {
			return nil, fmt.Errorf("%.100q is neither below %s nor a private address", host, r.Domain())
		}
	}
	q, err := x509.ParseCertificateRequest(request)
	if err == nil {
		err = q.CheckSignature()
	}
	if err != nil {
		return nil, fmt.Errorf("read request for a certificate: %w", err)
	}
	signer, err := x509.ParsePKCS8PrivateKey(key)
	if err != nil {
		return nil, errors.New("the directory lacks the authority's key: motcua settings set --authority none, " +
			"then make another")
	}
	leaf := template(holder, hosts, now)
	if leaf.NotAfter.After(r.NotAfter) {
		leaf.NotAfter = r.NotAfter
	}
	return x509.CreateCertificate(rand.Reader, leaf, r.Certificate, q.PublicKey, signer)
}

// SelfSigned returns a certificate for which nobody vouches, as DER.
func SelfSigned(key *ecdsa.PrivateKey, host string, now time.Time) ([]byte, error) {
	leaf := template("motcua", []string{host}, now)
	return x509.CreateCertificate(rand.Reader, leaf, leaf, key.Public(), key)
}

func template(holder string, hosts []string, now time.Time) *x509.Certificate {
	c := &x509.Certificate{
		Subject: pkix.Name{Organization: []string{holder}}, NotBefore: now.Add(-early), NotAfter: now.Add(Life),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		BasicConstraintsValid: true,
	}
	for _, host := range hosts {
		if ip := net.ParseIP(host); ip != nil {
			c.IPAddresses = append(c.IPAddresses, ip)
		} else {
			c.DNSNames = append(c.DNSNames, host)
		}
	}
	return c
}
