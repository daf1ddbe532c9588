// Package store is the node's database: Badger, opened for append-only use, behind typed tables.
//
// # What it promises
//
//   - When [Store.Update] returns nil, everything its function wrote is on disk, whole. When it returns an error that
//     is not [ErrUnsure], nothing of it is. Cursors and the like use [UpdateUnsynced], which a crash may take back.
//   - Updates run one after another. Those that come together share one synced commit (a group commit), and one that
//     fails leaves no trace in the others. The next updates run while that commit is on its way to the disk; they are
//     answered after it, and fail with it. A reader waits for neither.
//   - A chain only grows: [Tx.Append] expects the head the act was decided on, [Tx.PutCopy] never shortens or
//     replaces, and a second event at one place is kept beside the first as evidence.
//   - A chain that was buried is never stored again. [Store.Erase] deletes its rows, and after [Store.Rewrite] no file
//     has their bytes.
//   - Each submission and event has a number in the [Feed], by which programs follow the store.
//   - A folder in use, of a newer version or without its key is refused with an error that says what to do.
//   - On a full disk the store opens and is read. Updates fail with [ErrFull], but see [Store.UpdateEvenIfFull].
//   - After the first failed sync nothing more is acknowledged: see [Store.Failed].
//   - A value that the disk has damaged reads as [ErrDamaged]. Rows and commits that it has lost are found when the
//     store opens. [Care] reports both, and restores them from intact copies.
//
// # Limits
//
// It does not verify signatures, nor judge a state: package ledger does both. Its encryption (AES-CTR, no
// authentication) is only a second defence for a stolen disk. Attachments are in package blob. Rows of a table that is
// damaged while the store is open read as missing until [Care.CheckFiles] finds that.
//
// # Order on disk
//
// Records (events, parcels, receipts, submissions) are written once, and deleted only with their dossier. Indexes
// point at them: the lists by state and by account, and the waiting parcels. Stale index entries are deleted. Every
// read checks an entry against its row, so a deleted key that comes back changes nothing.
//
// # Formats
//
// Keys are listed in keys.go, append only. A value is one byte of version and the wire encoding of a struct.
// Signed records are in Badger's value log, drafts never (commit.go and draft.go say why). Lists, words and figures
// are derived rows of a numbered generation, which is rebuilt in the background (generation.go). Row.Extra begins with
// a format of its own, which package ledger reads. Row.Handling is not derived: a rebuild carries it over.
//
// The folder holds:
//
//	VERSION       "motcua store 2"; a folder of format 1 is opened as it is and gets this number
//	store.key     the key of the database
//	db/           Badger's files
//	next.tmp/, next/, replaced/  during a rewrite: the second database, unfinished or whole, and the first
//	KEYREGISTRY   a spare of db/KEYREGISTRY
//	heads         spares of the logs' heads and of the manifest, JSON
//	acknowledged  the version of the last commit, 8 bytes, and their CRC-32
//	findings      damage of files that is not noted in the database yet, JSON
//	unsynced      a sync has failed: the next start writes the logs again
//	sound         a large store knows of no damage: its tables are checked after the next start
//	damaged/      files as they were found, for technicians
//	ballast       room for a start on a full disk
//
// # Packages
//
// Begin with ledger for dossiers, and with module to add a table.
//
//   - ledger: reads and changes dossiers, and keeps the access log.
//   - blob, quota: encrypted files, and how much applicants may upload.
//   - env: what all services of an office share.
//   - module, lifecycle, retention: how a service declares itself; what becomes of its rows; how long they are kept.
//   - peer, message: questions to other offices, and the content of transfers.
//   - numbering: serial numbers.
//   - procedures: the versions of procedures that the office keeps.
//   - party, match, mention: whom a dossier is about; names as typed; ids within stored values.
//   - consistency, countersign, longread: checks of the self-audit; the trail of changed fees; reads of all records.
//   - custody: who keeps the books of a closed office.
//   - damage, tombstone: what is lost, and the bans that survive a loss.
package store
