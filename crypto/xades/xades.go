// Package xades writes XML signatures: documents with a XAdES baseline signature (XML-DSig with signing time and
// certificate).
//
// It reads no XML. An [Element] is written in exclusive canonical form from the start, so the bytes that are written
// are the bytes that are signed, and no canonicaliser is needed. The tests have xmlsec1 verify them.
package xades

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/base64"
	"errors"
	"fmt"
	"math/big"
	"strings"
	"time"
)

// Element is an XML element in canonical form. The empty Element is none.
type Element string

// Tag makes an element of others. Start is the name and the attributes, namespace first and the rest by name. It is
// written as it is: never put what a user typed there.
func Tag(start string, children ...Element) Element {
	name, _, _ := strings.Cut(start, " ")
	var b strings.Builder
	for _, c := range children {
		b.WriteString(string(c))
	}
	return Element("<" + start + ">" + b.String() + "</" + name + ">")
}

var escaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", "\r", "&#xD;")

// Text makes an element of a value, none for an empty one. Characters that XML cannot hold become U+FFFD.
func Text(name string, value any) Element {
	s := strings.Map(func(r rune) rune {
		if r < ' ' && r != '\t' && r != '\n' && r != '\r' || r == 0xFFFE || r == 0xFFFF {
			return '\uFFFD'
		}
		return r
	}, fmt.Sprint(value))
	if s == "" {
		return ""
	}
	return Tag(name, Element(escaper.Replace(s)))
}

// Document is the file of a root element.
func Document(root Element) []byte {
	return []byte(`<?xml version="1.0" encoding="UTF-8"?>` + "\n" + root + "\n")
}

// Signer is a key with its certificates, its own first, and the time of signing.
type Signer struct {
	Key   crypto.Signer // RSA or ECDSA
	Chain []*x509.Certificate
	At    time.Time // written as the local time of its zone, without an offset
}

// DataID is the attribute that the signed element must have.
const DataID = `Id="data"`

const (
	dsig      = ` xmlns="http://www.w3.org/2000/09/xmldsig#"`
	etsi      = ` xmlns="http://uri.etsi.org/01903/v1.3.2#"`
	canonical = ` Algorithm="http://www.w3.org/2001/10/xml-exc-c14n#"`
)

// Sign returns the Signature element for data, which has [DataID]. Both go into one document without a namespace.
func (s Signer) Sign(data Element) (Element, error) {
	if len(s.Chain) == 0 {
		return "", errors.New("sign XML: the key has no certificate")
	}
	method, algorithm := "ecdsa-sha256", x509.ECDSAWithSHA256
	if _, ok := s.Key.Public().(*rsa.PublicKey); ok {
		method, algorithm = "rsa-sha256", x509.SHA256WithRSA
	}
	properties := s.properties()
	info := Tag("SignedInfo"+dsig, Tag("CanonicalizationMethod"+canonical),
		Tag(`SignatureMethod Algorithm="http://www.w3.org/2001/04/xmldsig-more#`+method+`"`),
		reference(`Id="reference" URI="#data"`, data),
		reference(`Type="http://uri.etsi.org/01903#SignedProperties" URI="#properties"`, properties))
	value, err := s.value([]byte(info), algorithm)
	if err != nil {
		return "", fmt.Errorf("sign XML: %w", err)
	}
	var certificates []Element
	for _, c := range s.Chain {
		certificates = append(certificates, binary("X509Certificate", c.Raw))
	}
	return Tag("Signature"+dsig+` Id="signature"`, info, binary("SignatureValue", value),
		Tag("KeyInfo", Tag("X509Data", certificates...)),
		Tag("Object", Tag("QualifyingProperties"+etsi+` Target="#signature"`, properties))), nil
}

func (s Signer) properties() Element {
	return Tag("SignedProperties"+etsi+` Id="properties"`,
		Tag("SignedSignatureProperties", Text("SigningTime", s.At.Format("2006-01-02T15:04:05")),
			Tag("SigningCertificate", certificateRef(s.Chain[0]))),
		Tag("SignedDataObjectProperties",
			Tag(`DataObjectFormat ObjectReference="#reference"`, Text("MimeType", "text/xml"))))
}

// certificateRef names a certificate by its digest, its issuer and its serial number.
func certificateRef(c *x509.Certificate) Element {
	issuer := c.Issuer.String()
	var names pkix.RDNSequence // in the certificate's own order, which c.Issuer has lost
	if _, err := asn1.Unmarshal(c.RawIssuer, &names); err == nil {
		issuer = names.String()
	}
	return Tag("Cert", Tag("CertDigest", digestOf(dsig, c.Raw)),
		Tag("IssuerSerial", Text("X509IssuerName"+dsig, issuer), Text("X509SerialNumber"+dsig, c.SerialNumber)))
}

// value signs, and checks the signature against the certificate. XML has an ECDSA signature as r and s, side by side.
func (s Signer) value(info []byte, algorithm x509.SignatureAlgorithm) ([]byte, error) {
	sum := sha256.Sum256(info)
	sig, err := s.Key.Sign(rand.Reader, sum[:], crypto.SHA256)
	if err == nil {
		err = s.Chain[0].CheckSignature(algorithm, info, sig)
	}
	key, elliptic := s.Key.Public().(*ecdsa.PublicKey)
	if err != nil || !elliptic {
		return sig, err
	}
	var pair struct{ R, S *big.Int }
	if _, err := asn1.Unmarshal(sig, &pair); err != nil {
		return nil, err
	}
	size := (key.Params().BitSize + 7) / 8
	return append(pair.R.FillBytes(make([]byte, size)), pair.S.FillBytes(make([]byte, size))...), nil
}

func reference(attributes string, to Element) Element {
	return Tag("Reference "+attributes, Tag("Transforms", Tag("Transform"+canonical)), digestOf("", []byte(to)))
}

func digestOf(namespace string, b []byte) Element {
	sum := sha256.Sum256(b)
	return Tag("DigestMethod"+namespace+` Algorithm="http://www.w3.org/2001/04/xmlenc#sha256"`) +
		binary("DigestValue"+namespace, sum[:])
}

func binary(start string, b []byte) Element { return Text(start, base64.StdEncoding.EncodeToString(b)) }
