// Package packs keeps many small files in few large ones. A file of its own for each would cost several waits for the
// disk; here, the files that come at the same time are written and synced together. Attachments (node/blob) and
// parcels (replication/spool) are kept so, each in its own [Format].
//
// # What is promised
//
//   - When Put returns nil, the file is durable.
//   - A pack is appended to only by the process that made it, and never after a write or a sync has failed.
//   - A crash or a damaged byte costs the files that it hits. Those behind them are found, if heads have checksums.
//   - A pack is deleted with the last of its files. A pack of a later format is refused and left untouched.
//
// # What is not
//
// A file's bytes are not checked when they are read. Memory holds only the first 8 bytes of each name, so of two names
// that begin alike the second is refused. One process at a time may have a folder open.
//
// # On disk
//
// A pack is a title (disk.Title), then its files, each behind a head. Packs of release f54de65 have no title.
package packs
