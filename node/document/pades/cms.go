package pades

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/rsa"
	_ "crypto/sha1" // older papers use it
	_ "crypto/sha256"
	_ "crypto/sha512"
	"crypto/x509"
	"encoding/asn1"
	"math/big"
	"slices"
	"strings"
	"time"

	"motcua/node/base/sorting"
)

// Identifiers of RFC 5652, 5035, 3161, 4055 and 5754.
const (
	idData          = "1.2.840.113549.1.7.1"
	idSignedData    = "1.2.840.113549.1.7.2"
	idContentType   = "1.2.840.113549.1.9.3"
	idMessageDigest = "1.2.840.113549.1.9.4"
	idSigningTime   = "1.2.840.113549.1.9.5"
	idStampInfo     = "1.2.840.113549.1.9.16.1.4"
	idCertificateV1 = "1.2.840.113549.1.9.16.2.12"
	idStampToken    = "1.2.840.113549.1.9.16.2.14"
	idCertificateV2 = "1.2.840.113549.1.9.16.2.47"
	idRSAFamily     = "1.2.840.113549.1.1."
	idRSA           = idRSAFamily + "1"
	idPSS           = idRSAFamily + "10"
	idECFamily      = "1.2.840.10045."
	idECDSA         = idECFamily + "4.3.2"
	idSHA1          = "1.3.14.3.2.26"
	idSHA256        = "2.16.840.1.101.3.4.2.1"
	idSHA384        = "2.16.840.1.101.3.4.2.2"
	idSHA512        = "2.16.840.1.101.3.4.2.3"
)

// hashOf reads an algorithm identifier, 0 for one that is not known. Some signers name RSA with the hash.
func hashOf(algorithm value) crypto.Hash {
	switch algorithm.at(0).oid() {
	case idSHA1, idRSAFamily + "5":
		return crypto.SHA1
	case idSHA256, idRSAFamily + "11":
		return crypto.SHA256
	case idSHA384, idRSAFamily + "12":
		return crypto.SHA384
	case idSHA512, idRSAFamily + "13":
		return crypto.SHA512
	}
	return 0
}

func sum(hash crypto.Hash, parts ...[]byte) []byte {
	h := hash.New()
	for _, p := range parts {
		h.Write(p)
	}
	return h.Sum(nil)
}

// Bounds of a signature, which keep a check short.
const (
	maxCertificates = 16
	maxKeyBits      = 8192
)

// signedData is a signature of CMS (RFC 5652) with one signer.
type signedData struct {
	kind             string
	content          []byte // nil where it is detached
	certificates     []*x509.Certificate
	signer           *x509.Certificate
	hash             crypto.Hash
	algorithm        string
	signed, unsigned value // attributes
	signature        []byte
}

func readSignedData(b []byte) (s signedData, ok bool) {
	top := readValue(b, 0)
	data := top.at(1, 0)
	info := data.at(-1, 0)
	s = signedData{
		kind: data.at(2, 0).oid(), content: data.at(2, 1, 0).octets(), hash: hashOf(info.at(2)),
		algorithm: info.at(3, 0).oid(), signed: info.tagged(tagZero), unsigned: info.tagged(tagOne),
		signature: info.tagged(tagOctets).body,
	}
	if s.signed.tag != 0 {
		s.algorithm = info.at(4, 0).oid()
	}
	for _, v := range data.tagged(tagZero).parts() {
		c, err := x509.ParseCertificate(v.raw)
		if err != nil || len(s.certificates) == maxCertificates {
			continue
		}
		if key, ok := c.PublicKey.(*rsa.PublicKey); ok && key.N.BitLen() > maxKeyBits {
			continue
		}
		if s.certificates = append(s.certificates, c); identifies(info.at(1), c) {
			s.signer = c
		}
	}
	known := strings.HasPrefix(s.algorithm, idRSAFamily) || strings.HasPrefix(s.algorithm, idECFamily)
	return s, top.at(0).oid() == idSignedData && len(data.at(-1).parts()) == 1 && s.signer != nil && s.hash != 0 && known
}

// identifies compares by issuer and serial number, or by the identifier of the key.
func identifies(id value, c *x509.Certificate) bool {
	if id.tag != tagSequence {
		return len(id.body) > 0 && bytes.Equal(id.body, c.SubjectKeyId)
	}
	return bytes.Equal(id.at(0).raw, c.RawIssuer) && new(big.Int).SetBytes(id.at(1).body).Cmp(c.SerialNumber) == 0
}

// signs tells whether the signer's key has signed a content.
func (s signedData) signs(content ...[]byte) bool {
	digest := sum(s.hash, content...)
	if s.signed.tag != 0 {
		if !bytes.Equal(s.signed.attribute(idMessageDigest).body, digest) ||
			s.signed.attribute(idContentType).oid() != s.kind || !s.meansCertificate() {
			return false
		}
		digest = sum(s.hash, der(tagSet, s.signed.body))
	}
	switch key := s.signer.PublicKey.(type) {
	case *rsa.PublicKey:
		if s.algorithm == idPSS {
			return rsa.VerifyPSS(key, s.hash, digest, s.signature, nil) == nil
		}
		return verifyRSA(key, s.hash, digest, s.signature)
	case *ecdsa.PublicKey:
		return ecdsa.VerifyASN1(key, digest, s.signature)
	}
	return false
}

// meansCertificate is false where the signer has named another certificate than the enclosed one (RFC 5035).
func (s signedData) meansCertificate() bool {
	id, hash := s.signed.attribute(idCertificateV2).at(0, 0), crypto.SHA256
	if id.tag == 0 {
		id, hash = s.signed.attribute(idCertificateV1).at(0, 0), crypto.SHA1
	} else if id.at(0).tag == tagSequence {
		hash = hashOf(id.at(0))
	}
	return id.tag == 0 || hash != 0 && bytes.Equal(id.tagged(tagOctets).body, sum(hash, s.signer.Raw))
}

// stamps returns the time at which a token of RFC 3161 has stamped a content, zero if it has not.
func (s signedData) stamps(content ...[]byte) time.Time {
	info := readValue(s.content, 0)
	hash := hashOf(info.at(2, 0))
	if s.kind != idStampInfo || hash == 0 || !bytes.Equal(info.at(2, 1).body, sum(hash, content...)) ||
		!slices.Contains(s.signer.ExtKeyUsage, x509.ExtKeyUsageTimeStamping) || !s.signs(s.content) {
		return time.Time{}
	}
	at, _ := time.Parse("20060102150405Z0700", string(info.at(4).body)) // it takes fractions of a second too
	return at
}

// usesSHA1 tells whether the signature is made with SHA-1, or a time stamp names a document by SHA-1.
func (s signedData) usesSHA1() bool {
	return s.hash == crypto.SHA1 || s.kind == idStampInfo && hashOf(readValue(s.content, 0).at(2, 0)) == crypto.SHA1
}

func attribute(id string, v []byte) []byte { return sequence(oid(id), der(tagSet, v)) }

// sorted puts the members of a set in the order of DER.
func sorted(members ...[]byte) []byte {
	sorting.SortFunc(members, bytes.Compare)
	return slices.Concat(members...)
}

// signedAttributes are what is signed for a SHA-256 digest. PAdES has the time in the PDF and forbids it here.
func signedAttributes(digest []byte, own *x509.Certificate) []byte {
	return sorted(
		attribute(idContentType, oid(idData)),
		attribute(idMessageDigest, der(tagOctets, digest)),
		attribute(idCertificateV2, sequence(sequence(sequence(der(tagOctets, sum(crypto.SHA256, own.Raw)))))),
	)
}

// detached puts attributes, their signature, the certificates and a time stamp together.
func detached(signed, signature []byte, o Options) ([]byte, error) {
	own, one, sha256 := o.Chain[0], der(tagInteger, []byte{1}), sequence(oid(idSHA256))
	serial, err := asn1.Marshal(own.SerialNumber)
	if err != nil {
		return nil, err
	}
	algorithm := sequence(oid(idRSA), der(tagNull))
	if own.PublicKeyAlgorithm == x509.ECDSA {
		algorithm = sequence(oid(idECDSA))
	}
	var certificates [][]byte
	for _, c := range o.Chain {
		certificates = append(certificates, c.Raw)
	}
	info := sequence(one, sequence(own.RawIssuer, serial), sha256, der(tagZero, signed), algorithm,
		der(tagOctets, signature), stampOf(signature, o))
	return sequence(oid(idSignedData), der(tagZero, sequence(
		one, der(tagSet, sha256), sequence(oid(idData)), der(tagZero, sorted(certificates...)), der(tagSet, info),
	))), nil
}

// maxToken bounds a time stamp, in bytes.
const maxToken = 10 << 10

// stampOf returns the attribute with the time stamp of a signature, nil where none was given that holds. The request
// needs no nonce: nobody has stamped this signature before.
func stampOf(signature []byte, o Options) []byte {
	if o.Stamp == nil {
		return nil
	}
	imprint := sequence(sequence(oid(idSHA256), der(tagNull)), der(tagOctets, sum(crypto.SHA256, signature)))
	response := o.Stamp(sequence(der(tagInteger, []byte{1}), imprint, der(tagBoolean, []byte{0xff})))
	token := readValue(response, 0).at(1).raw
	if s, ok := readSignedData(token); !ok || len(token) > maxToken || s.stamps(signature).IsZero() {
		return nil
	}
	return der(tagOne, attribute(idStampToken, token))
}
