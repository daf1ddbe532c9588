// Package backupserver is the backup server: it keeps the sealed backups of other machines. It cannot read them.
//
// # What it keeps
//
// A machine sends its backup as files and signed records. It seals each file itself; the digest of the ciphertext is
// the file's name. A [Start] record begins a stream. Each [Segment] record names one file and the record before it.
// So a stream cannot be reordered, and a gap shows. A machine's attachments are kept too, as files that no record
// names.
//
// # What it promises
//
//   - It answers "done" only when the data is durable. An interrupted file resumes where it stopped.
//   - Only an office's own machines read and write its folder. They need the keys that the directory names for the
//     office at that time.
//   - It replaces nothing. It refuses a record that does not follow the last, and the machine then starts another
//     stream. It keeps the newest few streams of each office.
//   - It drops streams and attachments on an [Order], which names each stream by its head, and the backup that
//     stays. So a machine drops nothing that it has not seen, and nothing unless that backup is here.
//   - No machine can destroy its backup. What an order or a further stream drops is kept for [Grace] by the guardian's
//     clock, and can be restored: see [Session.WithDropped]. It counts against the quota, and never gives way.
//   - It reads what it keeps through, to find damage: see [Server.Run].
//   - An office uses at most [Config.Quota]. All offices together leave Reserve bytes of the disk free.
//
// # S3 stores
//
// A [Bucket] can take the place of the disk: see [Stores]. It promises the same, but it is not read through each week.
// Its streams are checked when they are fetched, and so is each attachment. One server at a time holds the lease on an
// office's backup, and a takeover lasts three seconds. No object is written twice in a second.
//
// # The province's key for backups
//
// Machines and guardians pass on the newest key that the province has signed (see crypto/escrow). It is enough to
// bring that key to one machine.
package backupserver
