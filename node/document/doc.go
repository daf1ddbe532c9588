// Package document holds the file formats that an office reads and writes. It knows no dossier.
//
// # Packages
//
// Begin with layout, which turns a sheet into a PDF.
//
//   - layout, letterhead: printed pages, and how they name their office and signer.
//   - pdf, pdfa, pades: reading PDF, the archive's format, and signatures in PDF.
//   - docx, wordform: Word files, and answers written into a prescribed form.
//   - scan, ocr: scanned images, and the recognition of their text.
//   - qrcode, signedqr, vietqr: QR codes; the signed one on a printed sheet, with its verifier; that of a payment.
//   - idcard: the QR code of an identity card.
//   - zipfile: untrusted ZIP archives.
package document
