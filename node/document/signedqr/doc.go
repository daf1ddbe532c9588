// Package signedqr defines the signed QR code that proves a printed sheet. It is pure.
//
// # Format
//
// A stamp is one line in the alphanumeric set of ISO/IEC 18004, so that every scanner types it and every phone shows
// it. Its parts are joined by "*":
//
//	MOTCUA1 kind title number code procedure identity name given due amount ref digest key signature
//
// Texts are in capitals without accents. Times are YYYYMMDDhhmm in Vietnam. The digest is the first 20 bytes of
// SHA-256 over the printed fields. The key is the first 5 bytes of the signing key's ID. The signature is ECDSA P-256
// over all parts before it ([signed.Key.SignShort]). These three are in base 32 (RFC 4648).
//
// # What is proved
//
// The paper proves which office signed the parts above. The reader compares them with the sheet. The PDF proves every
// field and every byte, because the file carries the fields and a signature over itself ([Seal]). That of a
// [Reprint] is by an office which the stamp's own has permitted to print this sheet.
//
// The signature is not post-quantum, and no witness dates it: so a sheet whose key was revoked later is in doubt. The
// evidence of the dossier has neither limit. A stamp holds an identity number: never log it, nor put it in an address.
package signedqr
