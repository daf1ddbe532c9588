// Package salvage recovers data from damaged files of Badger.
//
// Badger stops at the first bad entry of a log and cuts off all that follows. This package reads on, so only the
// damaged entry is lost. Each log entry, table block and manifest change has a checksum (CRC-32C). If exactly one
// byte has changed, the checksum tells which. That byte is repaired, and nothing is lost.
//
// # What it promises
//
// Every entry that it returns has a correct checksum. No input makes it panic. Its running time grows with the size
// of the input.
//
// # Limits
//
// It does not know what an entry means. It writes no file except the output of [Rewrite]. It reads the formats of
// Badger 4.9: a test fails when that version changes, and says what to compare.
package salvage
