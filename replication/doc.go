// Package replication defines reliable messaging: parcels are signed, encrypted messages that move between names. A
// [Resolver] gives the keys and address of a name. The package does not know what a parcel holds or what a name stands
// for.
//
// # A parcel
//
// The content is encrypted in chunks under a fresh key, and that key is sealed to the recipient. A [Manifest] lists
// the chunks by the hash of their ciphertext. The sender signs the manifest's bytes. They are the parcel, and their
// SHA-256 is its id. The same bytes travel over QUIC, through a relay or on a USB stick. A transfer may begin on one
// of these and end on another.
//
// # What it promises
//
//   - A parcel in the [Outbox] is sent until a signed [Receipt] for it is stored. It is never dropped.
//   - A receipt says "taken" only after the recipient has committed the parcel durably.
//   - A parcel takes effect once, however often it arrives. A repeat gets the same receipt.
//   - Only the sender and the recipient can read the content.
//   - If an upgrade, new keys or a person can still solve a problem, the parcel is not refused. It waits, and its
//     sender is told why.
//
// # Limits
//
// Parcels arrive in any order; a content that depends on another must say so itself. A parcel may take weeks. Whoever
// carries it sees its sender, recipient, size and date.
//
// # Packages
//
//   - transfer, spool: sends and receives parcels, and keeps their chunks on disk.
//   - transport, rpc, gossip: QUIC and TCP, calls on one stream, and who is reachable.
//   - relay, bundle: parcels through a third machine, and on a USB drive.
//   - backupserver: stores the encrypted backups of others.
//   - clonecheck: finds two machines that run with one key.
//   - storage: durable files, key files, pack files, and the repair of Badger's files.
//   - job, ratelimit: background work, and rate limits.
//   - replicationtest, testrun: a bad network, and the process of a test.
package replication
