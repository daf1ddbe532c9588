// Package dataset turns the chains of an office into tables for statisticians and for the registers of a field.
// It writes no database: [motcua/cmd/export] does, from the batches of [Source.Next].
//
// # What is promised
//
//   - A dossier's rows follow from its chains, the edition and the [Purpose]. They hold no time of export and no
//     "overdue today". So tables that were kept up to date equal tables that are built from nothing.
//   - A later state of a dossier replaces rows and adds rows. It removes only rows that repeat in a form: see
//     [Table.Parent].
//   - Where two offices hold a dossier, their rows have the same key. The higher rank knows more.
//   - An office that was asked for a part exports the state and the decision of that part: it hears no more.
//   - A column keeps its name and type in later versions of its form.
//   - Data that the purpose does not allow never leaves the node. The look is recorded before any row does.
//
// # What is not
//
// Tables for statistics are not anonymous: the office can find the person by the dossier's code.
package dataset
