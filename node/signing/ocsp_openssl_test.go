//go:build e2e

package signing

import (
	"crypto"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/node/testkit/mock/signmock"
	"motcua/node/testkit/mock/trustmock"
)

// revokedAt is when OpenSSL's index says that a certificate was revoked.
var revokedAt = time.Date(2026, 3, 2, 8, 30, 0, 0, time.UTC)

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// opensslResponder answers each request with "openssl ocsp", which signs as told by a key, a certificate and flags.
// OpenSSL's own server is not used, because it listens on every address of the machine.
func opensslResponder(
	t *testing.T, index string, issuer *x509.Certificate, by *trustmock.Key, flags []string,
) http.Handler {
	t.Helper()
	openssl, dir := testenv.Program(t, "openssl"), t.TempDir()
	key, err := x509.MarshalPKCS8PrivateKey(by.Private)
	noError(t, err)
	for name, content := range map[string][]byte{
		"index":      []byte(index),
		"issuer.pem": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: issuer.Raw}),
		"signer.pem": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: by.Chain[0].Raw}),
		"key.pem":    pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
	} {
		noError(t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}

	args := append([]string{
		"ocsp", "-index", "index", "-CA", "issuer.pem", "-rsigner", "signer.pem", "-rkey", "key.pem",
		"-reqin", "-", "-respout", "-",
	}, flags...)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		cmd := exec.Command(openssl, args...)
		cmd.Dir, cmd.Stdin, cmd.Stdout, cmd.Stderr = dir, r.Body, w, t.Output()
		if err := cmd.Run(); err != nil {
			t.Errorf("openssl ocsp: %v", err)
		}
	})
}

// indexOf is the database of "openssl ca" with a valid and a revoked certificate.
func indexOf(good, revoked *x509.Certificate) string {
	const layout = "060102150405Z"
	line := func(state, revocation string, c *x509.Certificate) string {
		return fmt.Sprintf("%s\t%s\t%s\t%X\tunknown\t/CN=%s\n",
			state, c.NotAfter.UTC().Format(layout), revocation, c.SerialNumber.Bytes(), state)
	}
	return line("V", "", good) + line("R", revokedAt.Format(layout)+",keyCompromise", revoked)
}

func TestOpenSSLAsTheResponder(t *testing.T) {
	rootKey := trustmock.ECDSA()
	ca := trustmock.NewAuthority(rootKey, time.Now)
	subscriber := func() *x509.Certificate {
		named := func(c *x509.Certificate) { c.OCSPServer = []string{"http://127.0.0.1/ocsp"} }
		return ca.Issue("Người ký", trustmock.ECDSA(), named).Chain[0]
	}
	delegate := func(key crypto.Signer) *trustmock.Key {
		return ca.Issue("OCSP", key, func(c *x509.Certificate) {
			c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageOCSPSigning}
		})
	}
	good, revoked, unknown := subscriber(), subscriber(), subscriber()
	issuer, withRSA := &trustmock.Key{Private: rootKey, Chain: []*x509.Certificate{ca.Root}}, delegate(trustmock.RSA())

	for name, c := range map[string]struct {
		by    *trustmock.Key
		flags []string
		want  error
	}{
		"the issuer":                {by: issuer},
		"the issuer, named by key":  {by: issuer, flags: []string{"-resp_key_id", "-resp_no_certs"}},
		"a responder with ECDSA":    {by: delegate(trustmock.ECDSA()), flags: []string{"-ndays", "1"}},
		"a responder with RSA":      {by: withRSA},
		"a responder with RSA-PSS":  {by: withRSA, flags: []string{"-rsigopt", "rsa_padding_mode:pss"}},
		"a subscriber as responder": {by: ca.Issue("Công ty", trustmock.ECDSA()), want: ErrOCSPAnswer},
		"a damaged signature":       {by: withRSA, flags: []string{"-badsig"}, want: ErrOCSPAnswer},
	} {
		t.Run(name, func(t *testing.T) {
			transport := signmock.Transport{Handler: opensslResponder(t, indexOf(good, revoked), ca.Root, c.by, c.flags)}
			wantAnswer := func(what string, about *x509.Certificate, since time.Time, want error) {
				t.Helper()
				answer, err := AskOCSP(t.Context(), transport, about, ca.Root, time.Now())
				if !errors.Is(err, want) {
					t.Errorf("%s: error = %v, want %v", what, err, want)
				}
				if err == nil && !answer.Revoked.Equal(since) {
					t.Errorf("%s: revoked at %v, want %v", what, answer.Revoked, since)
				}
			}

			wantAnswer("good", good, time.Time{}, c.want)
			wantAnswer("revoked", revoked, revokedAt, c.want)
			wantAnswer("unknown", unknown, time.Time{}, ErrOCSPAnswer)
		})
	}
}
