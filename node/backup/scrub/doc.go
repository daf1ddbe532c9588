// Package scrub handles data scrubbing: it reads all of a node's stored data, repairs what the disk has damaged, and
// reports their state.
//
// # What it promises
//
//   - Once a week the files and values of the store are read, and signatures and papers are checked. That goes on
//     after a restart. Files and values are also read after a crash, and at each start before the first such reading.
//     All of it goes at a gentle pace.
//   - Whoever finds damage records it before any repair begins. The note stays until the damage is mended or an admin
//     settles it.
//   - A damaged record is looked for in the files' checksums, at other offices, then in the backup. A copy takes its
//     place only if its signature verifies and it fits its chain.
//
// # Limits
//
// Damaged data that had not yet left the machine are lost. When the database has lost whole rows, nothing can prove
// that all have come back: that note stays until an admin settles it. Papers are brought back by package recovery.
//
// A repair from the backup may download all its records, and starts again when the connection breaks. Without a
// backup, the counts above the desk's lists may be wrong after rows were lost.
package scrub
