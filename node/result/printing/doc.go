// Package printing handles printing: it fills a template ([motcua/node/catalogue/printtemplate]) from a dossier's
// events, adds the QR code ([motcua/node/document/signedqr]), makes the PDF ([motcua/node/document/layout]) and stores
// it. It also checks sheets that people bring.
//
// # What it promises
//
//   - A sheet's words are stored before anybody sees them, and so is its PDF for each paper size. Later forms, names,
//     keys and versions of the program change neither.
//   - A dossier keeps the forms of the day of its acceptance.
//   - A letter gets its number with its event ([motcua/node/store.Prints]), so numbers follow the order of the acts.
//   - An applicant gets the same bytes as the desk, at any portal that reaches the office.
//   - Viewing a sheet counts as an access to its dossiers, and is logged first.
//
// # Limits
//
// Stored sheets are in backups, but travel in no parcel. Another office that holds the events (a successor, or a
// portal with the line cut) prints a copy. A copy says so below its code, has that office's stamp, and has no running
// number.
//
// A letter whose event was recovered after the loss of a disk is numbered after its dossier. With a full disk a sheet
// is printed, and stored at the next print. The payment stub beside a receipt is not part of it: it shows the current
// amount and account, so that nobody pays twice or to a former account.
//
// In a scanned PDF, the QR code is looked for on the first two pages. Pictures with a palette, in strips, or as
// ASCII85, JBIG2 or JPEG 2000 are not read.
package printing
