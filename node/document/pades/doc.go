// Package pades implements PDF signatures (ETSI EN 319 142-1): it signs files and checks them. It is pure.
//
// [Sign] appends one signature of level B-B, or B-T where it is given a time-stamping service. [Check] answers three
// questions about each signature in a stranger's file:
//
//   - Are the signed bytes as they were?
//   - Has what was appended since changed the document? Further signatures and data for their validation do not.
//     Everything else does, a filled field and a comment too. For the picture of a further signature, see [Cover].
//   - Was the certificate issued under a root that the reader trusts, and was it valid then?
//
// [CheckAdded] judges a file that another program was given to sign.
//
// It reads ETSI.CAdES.detached, adbe.pkcs7.detached, adbe.pkcs7.sha1 and document time stamps, with RSA (PKCS #1 v1.5
// and PSS) and ECDSA. It never fetches what a file or certificate points to: revocation is known from [Trust]
// alone.
//
// SHA-1 is verified and named. A signature that rests on it is never Valid: see [Signature.OnlySHA1].
//
// SHA-1 in a revocation list does not lower the verdict. In a signature's time stamp it does so only once the
// signer's certificate has expired or been revoked. A time stamp may refer to the signature by its SHA-1 digest, as
// most of the State's do, because nobody can choose the bytes of a valid signature.
//
// The check differs from Poppler's pdfsig in three cases. It accepts white space or validation data after the last
// signature. It accepts RSA without the NULL parameter, though the office's own token must write that. And it calls a
// signature invalid if content was changed before the next one.
package pades
