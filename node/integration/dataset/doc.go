// Package dataset prepares data exports: it turns the chains of an office into tables for statisticians and for sector
// databases. It writes no database: [motcua/cmd/internal/export] does, from the batches of [Source.Next].
//
// # What it promises
//
//   - A dossier's rows follow from its chains, receipts and rating, its entries of certification, the edition and the
//     [Purpose]. They hold no time of export and no "overdue today". So tables that were kept up to date equal tables
//     that are built from nothing.
//   - A later state of a dossier replaces rows and adds rows. It removes only rows that repeat in a form: see
//     [Table.Parent].
//   - Where two offices hold a dossier, their rows have the same key. The row with the higher rank has more
//     information.
//   - An office that was asked for a part exports only the state and the decision of that part, because it learns
//     nothing else.
//   - A column keeps its name and type in later versions of its form.
//   - Data that the purpose does not allow never leaves the node. The access is logged before any row leaves.
//
// # Limits
//
// Tables for statistics are not anonymous: the office can find the person by the dossier's code.
//
// A part that was reported has a due date and a day of settlement only if nothing but the return is left. When the
// province renames a field of work, its rows move to tables of the other name.
package dataset
