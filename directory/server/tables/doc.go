// Package tables is the directory's database: it stores the rows. It knows neither what a row means (package state)
// nor how servers agree on the log (package cluster).
//
// A [DB] holds the rows on disk, encrypted, in Badger. [Tables] adds the latest changes, which are still in memory. An
// index is the number of an entry in the log; tables "stand at" the index of the last entry applied to them.
//
// # What it promises
//
//   - A reader sees the rows as of one index, whatever is applied while it reads.
//   - Changes reach the disk within about a second, in one transaction with their index. A crash leaves the rows of
//     some earlier index. The caller then applies the rest of the log again.
//   - A snapshot is restored whole, or the tables stand at 0.
//
// # Damage
//
// [OpenDB] repairs single changed bytes, see package badgerfiles. Open tables stop at the first failed sync, and when
// an audit finds that rows have changed. Until that audit, a damaged row may read as missing or as an older version.
package tables
