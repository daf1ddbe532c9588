// Package published defines the signed figures that an office publishes for each month, and the checks by which an
// outsider holds the office to them. It is pure. The manual's page reference/month-file.md has the format.
//
// # What is published
//
// A [Statement] has the month's [Figures] and the digest of a [List]. The list has one entry for each dossier that
// counts in the month, in the pile of how it stood: on time, late, or in progress. So anybody can count the piles, and
// compare them with the figures. The list also accounts for every dossier code that the office gave in the month.
//
// An entry is a keyed hash and some encrypted dates. Its [Key] is in the QR code of the dossier's receipt, and follows
// from the dossier's evidence. Nobody else can tell whose entry it is.
//
// The whole list is public, where a Merkle sum tree would publish only its root. A path in such a tree shows the
// sums of its neighbours, and only the office can give it. With the list, the holder of a receipt finds the entry, or
// finds that it is missing, without asking the office.
//
// # Small groups
//
// No figure tells how a group of fewer than [MinGroup] dossiers or ratings divides. The list then has one pile for
// the whole group. Totals leave out what is withheld, so it cannot be found by subtraction.
//
// # Limits
//
// Only the holder of a key can check its entry: an office can invent dossiers, or miscount one that nobody checks.
// Time taken and ratings are signed, but have no entries. No evidence shows when a certification was signed. An entry
// without [Entry.BySignature] may be settled by its last step, as in release 0.5: the check accepts that, and says so.
package published
