// Package badgerfiles checks and repairs database files: those of an encrypted Badger database, which is a node's
// store or the directory's tables.
//
// Each function takes a folder; the database is in its subfolder db. [Mend] runs before the database opens. A
// [Checker] runs from time to time while it is open. A [Failure] stops the database at the first failed write. A
// [Mark] detects that the last commits are lost. [Findings] lists the damage that any of them has found.
// [Replace] puts another database in its place.
//
// The package does not know what rows mean, and does not bring back lost ones.
//
// Damage to a table of an open database is found before that table is merged. After a read from it, it is found
// within ten seconds, or half a second for each MiB of tables if that is longer. Until then its rows may read as
// missing or outdated.
package badgerfiles
