// Package packfile implements pack files: it keeps many small files in a few large ones. A separate file for each
// would cost several waits for the disk. Here, the files that come at the same time are written and synced together.
// Attachments (node/store/blob) and parcels (replication/spool) are stored in this way, each in its own [Format].
//
// # What it promises
//
//   - When Put returns nil, the file is durable.
//   - A pack is appended to only by the process that made it, and never after a write or a sync has failed.
//   - A crash or a damaged byte loses only the files that it hits. Later files are still found, if the format's
//     headers have checksums.
//   - A pack is deleted with the last of its files. A pack of a later format is refused and left untouched.
//
// # Limits
//
// A file's bytes are not checked when they are read. Memory holds only the first 8 bytes of each name. If two names
// share these, the second is refused. One process at a time may have a folder open.
//
// # On disk
//
// A pack is a title (disk.Title), then its files, each after a header. Packs of release 0.1 have no title.
package packfile
