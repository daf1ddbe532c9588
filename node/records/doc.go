// Package records holds what happens to an office's records as a whole, and over the years.
//
// # Packages
//
// Begin with [motcua/node/store/lifecycle], in which every table says what becomes of its rows.
//
//   - selfaudit: the nightly check that the records agree.
//   - privacy: a person's own data, the inventory of personal data, and the assessment of a breach.
//   - archive: transfers to the archive.
//   - destruction: lists for destruction, holds, and the erasure at every office.
//   - handover: moves dossiers and books to a successor.
package records
