package pades

import (
	"crypto"
	"crypto/rsa"
	"crypto/x509"
)

// verifyRSA checks a signature of PKCS #1 v1.5. Some signers leave out the NULL behind the name of the hash
// (RFC 8017, B.1). Both encodings are built here and compared whole: parsing the signer's would let forgeries in.
func verifyRSA(key *rsa.PublicKey, hash crypto.Hash, digest, signature []byte) bool {
	id := map[crypto.Hash]string{
		crypto.SHA1: idSHA1, crypto.SHA256: idSHA256, crypto.SHA384: idSHA384, crypto.SHA512: idSHA512,
	}[hash]
	withoutNull := sequence(sequence(oid(id)), der(tagOctets, digest))
	return rsa.VerifyPKCS1v15(key, hash, digest, signature) == nil ||
		rsa.VerifyPKCS1v15(key, 0, withoutNull, signature) == nil
}

// hasSigned checks an authority's signature of a certificate or revocation list. It takes SHA-1: the caller names it.
func hasSigned(issuer *x509.Certificate, algorithm x509.SignatureAlgorithm, signed, signature []byte) bool {
	hash := map[x509.SignatureAlgorithm]crypto.Hash{
		x509.SHA1WithRSA: crypto.SHA1, x509.SHA256WithRSA: crypto.SHA256,
		x509.SHA384WithRSA: crypto.SHA384, x509.SHA512WithRSA: crypto.SHA512,
	}[algorithm]
	if key, ok := issuer.PublicKey.(*rsa.PublicKey); ok && hash != 0 {
		return verifyRSA(key, hash, sum(hash, signed), signature)
	}
	return issuer.CheckSignature(algorithm, signed, signature) == nil
}
