//go:build e2e

package receipt

import (
	"bytes"
	"crypto"
	"crypto/rand"
	"crypto/x509"
	"encoding/xml"
	"math/big"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/crypto/xades"
	"motcua/node/dossier"
	"motcua/node/testkit/mock/trustmock"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// xmlsec has xmlsec1 verify a file against one trusted certificate.
func xmlsec(t *testing.T, file []byte, trusted *x509.Certificate) ([]byte, error) {
	testenv.Need(t, "xmlsec1")
	root := filepath.Join(t.TempDir(), "root.der")
	must(0, os.WriteFile(root, trusted.Raw, 0o600))
	cmd := exec.Command("xmlsec1", "--verify", "--trusted-der", root, "--id-attr:Id", "DLBLai",
		"--id-attr:Id", "DLBTHop", "--id-attr:Id", "SignedProperties", "-")
	cmd.Stdin = bytes.NewReader(file)
	return cmd.CombinedOutput()
}

func TestXmlsecVerifiesReceiptAndSummaryAndNoAlteredOne(t *testing.T) {
	const name = "Công ty \"A&B\" <Đ> ]]> 'x'\r\n\t😀"
	r := Receipt{
		Ref: Ref{"27TAA", 12}, Replaces: Ref{"27TAA", 11}, Payer: Party{Name: name, Address: "\x00\xff"},
		Items: []dossier.Charge{{Name: name, Amount: 24_000}}, Amount: 24_000,
	}
	for _, key := range []crypto.Signer{trustmock.RSA(), trustmock.ECDSA()} {
		c := &x509.Certificate{
			SerialNumber: big.NewInt(1), NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		}
		c.Subject.CommonName = "Ủy ban nhân dân xã"
		c = must(x509.ParseCertificate(must(x509.CreateCertificate(rand.Reader, c, c, key.Public(), key))))
		sign := xades.Signer{Key: key, Chain: []*x509.Certificate{c}, At: time.Now()}.Sign
		receipt, summary := must(r.XML(sign)), must(Summary{Lines: []Line{r.CancelLine()}}.XML(sign))
		var read struct {
			Payer string `xml:"DLBLai>NDBLai>NNop>Ten"`
		}
		if err := xml.Unmarshal(receipt, &read); err != nil || read.Payer != name {
			t.Errorf("the payer reads %q: %v", read.Payer, err)
		}
		for _, file := range [][]byte{receipt, summary} {
			if out, err := xmlsec(t, file, c); err != nil {
				t.Fatalf("%T: %v: %s", key, err, out)
			}
			for old, altered := range map[string]string{">24000<": ">2400<", "<SigningTime>2": "<SigningTime>1"} {
				if _, err := xmlsec(t, bytes.Replace(file, []byte(old), []byte(altered), 1), c); err == nil {
					t.Errorf("%T: verified with %s", key, altered)
				}
			}
		}
		if _, err := r.XML(xades.Signer{Key: trustmock.ECDSA(), Chain: []*x509.Certificate{c}}.Sign); err == nil {
			t.Error("signed with a key that is not the certificate's")
		}
	}
}
