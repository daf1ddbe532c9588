// Package signing handles digital signing with an office's certified keys, which the signing program holds
// ([motcua/node/signing/signer]).
//
// Each use is recorded before the key is asked: a [Use], signed by the node and entered in its witnessed log. So no
// signature that a node has asked for lacks its record. A use that fails gets a second record that says why.
//
// # Keys that are elsewhere
//
// An official's key may be on a token in his or her own PC, or at a service that asks for a confirmation on the phone.
// The admin binds its certificate to the account: see [Holder]. An act with such a key is done twice:
//
//  1. It prepares its papers, decides nothing, and fails with an [Awaited].
//  2. A round offers the papers to the PC or the phone. No lock and no number is held meanwhile.
//  3. The act is repeated with the round's ID in the place of a PIN. It checks all its rules again, and gets a signed
//     file only for a paper that still says the same.
//
// A signed file is the offered one with one more signature and no other change. The signature is by the bound
// certificate, which a trusted authority has issued and, as far as the office knows, has not revoked.
//
// # Revocations
//
// Besides the lists in the folder of roots, a job asks authorities by OCSP. Nothing waits for it.
//
// It asks hourly about the office's own certificates, and about others when a check meets them. A revocation survives
// a restart. No OCSP answer is put into a signed file.
//
// # VGCA Sign Service
//
// The waiting page calls that program on the PC at wss://127.0.0.1:8987. The program has no session, so each document
// has a random address that lasts 30 minutes at most. A returned file is refused if the signature's picture covers a
// fifth of a page or more than 80 letters. A smaller picture over text is not noticed.
//
// SignApproved, SignFiles and the field uploadfile follow VietOpenCPS/opencps-v2, nguyentvtk/eSign.Files and other
// projects on GitHub. The error codes are unknown, so the page shows the program's own message. That it signs by an
// incremental update is inferred from 11 documents that the Government has published.
//
// # Packages
//
// Begin with the type [Keys]. Signatures inside a PDF are in [motcua/node/document/pades].
//
//   - signer: the signing program, and its hardware tokens.
//   - remotesign: services that sign after a confirmation on a phone.
package signing
