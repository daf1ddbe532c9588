// Package archive is the register of transfers to the archive (nộp lưu): which closed dossiers were handed over, in
// which packages, and the signed record of each hand-over. Package archivepack writes the packages.
//
// A hand-over is of one year's closed dossiers. [Register.Begin] lists them. Each package is offered when it was
// written, and confirmed when its reader has stored it and read it back. [Register.Finish] signs the record.
//
// # What it promises
//
//   - Each step can be repeated. After a stop, the hand-over goes on with the first package that was not confirmed.
//   - A dossier counts as handed over only once the record is signed, and only as long as it has no later event.
//   - The record names every dossier of the list that lacks a paper or is in no package. None is signed over such
//     damage unless a person accepts it.
//
// # Limits
//
// It knows what was written, not what the archive has received: the two parties sign that on paper. It holds codes
// and no other personal data, and outlives the dossiers.
package archive
