//go:build e2e

package pades

import (
	"crypto"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
)

// stampSettings configure "openssl ts". The blanks are the digests that it accepts, and that of its certificate's id.
const stampSettings = `[tsa]
default_tsa = own
[own]
serial = serial
signer_cert = signer.pem
signer_key = key.pem
signer_digest = sha256
default_policy = 2.999.1
accuracy = secs:1
clock_precision_digits = 3
tsa_name = yes
digests = %s
ess_cert_id_alg = %s
`

// onlyStamping gives a certificate the critical extension that RFC 3161 demands of an authority.
func onlyStamping(c *x509.Certificate) {
	usage := must(asn1.Marshal([]asn1.ObjectIdentifier{{1, 3, 6, 1, 5, 5, 7, 3, 8}}))
	c.ExtraExtensions = []pkix.Extension{{Id: asn1.ObjectIdentifier{2, 5, 29, 37}, Critical: true, Value: usage}}
}

// opensslStamps serves "openssl ts" on the loopback, and returns its address.
func opensslStamps(t *testing.T, by *trustmock.Key, settings string) string {
	t.Helper()
	openssl, dir := testenv.Program(t, "openssl"), t.TempDir()
	key := must(x509.MarshalPKCS8PrivateKey(by.Private))
	for name, content := range map[string][]byte{
		"ts.cnf":     []byte(settings),
		"serial":     []byte("01\n"),
		"signer.pem": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: by.Chain[0].Raw}),
		"key.pem":    pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
	} {
		must(0, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}

	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		must(0, os.WriteFile(filepath.Join(dir, "request"), must(io.ReadAll(r.Body)), 0o600))
		cmd := exec.Command(openssl, "ts", "-reply", "-config", "ts.cnf", "-queryfile", "request")
		cmd.Dir, cmd.Stdout, cmd.Stderr = dir, w, t.Output()
		if err := cmd.Run(); err != nil {
			t.Errorf("openssl ts: %v", err)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestOpenSSLAsTheTimeStampingService(t *testing.T) {
	b, stranger := newBureau(), newBureau()
	for name, c := range map[string]struct {
		ca             *trustmock.Authority
		key            crypto.Signer
		accepts, named string // the blanks of stampSettings
		stamped        bool
	}{
		"RSA":                          {b.ca, trustmock.RSA(), "sha256", "sha256", true},
		"ECDSA":                        {b.ca, trustmock.ECDSA(), "sha256", "sha256", true},
		"a certificate named by SHA-1": {b.ca, trustmock.RSA(), "sha256", "sha1", true},
		"a refusal":                    {b.ca, trustmock.ECDSA(), "sha512", "sha256", false},
		"an authority nobody trusts":   {stranger.ca, trustmock.ECDSA(), "sha256", "sha256", false},
	} {
		t.Run(name, func(t *testing.T) {
			by := c.ca.Issue("Dấu thời gian", c.key, onlyStamping)
			ask := signer.StampsAt(opensslStamps(t, by, fmt.Sprintf(stampSettings, c.accepts, c.named)))

			// The signer's clock is a day slow, so the signature's time shows whose word counts.
			claimed := b.now.AddDate(0, 0, -1)
			file := b.sign(b.blank, b.key, func(o *Options) {
				o.At = claimed
				o.Stamp = func(request []byte) []byte { return must(ask(t.Context(), request)) }
			})

			got := must(Check(file, b.trust, time.Now()))[0]
			if got.Verdict() != Valid {
				t.Errorf("the signature is not valid: %+v", got)
			}
			if got.Stamped != c.stamped {
				t.Errorf("stamped = %v, want %v", got.Stamped, c.stamped)
			}
			if hasStampsTime := !got.At.Before(b.now); hasStampsTime != c.stamped {
				t.Errorf("signed at %v; the signer claims %v", got.At, claimed)
			}
		})
	}
}
