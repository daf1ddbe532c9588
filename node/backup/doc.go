// Package backup is the backup client: it streams this node's sealed backup to its guardian, and restores a node
// from there.
//
// # What is streamed
//
// A segment has every row of the store that was written since the segment before. Together the segments are the whole
// store: events, accounts, parcels and receipts. The sealed files of attachments are streamed as they lie on the
// shelf; their keys are in the events. The node's own keys are not streamed: a machine that replaces a lost one has
// keys of its own. Segments are compressed before they are sealed.
//
// # How it is sealed
//
// A stream has a data key, sealed to the province's key for backups (see crypto/escrow) and to this node's own. Each
// segment has a key of its own, derived from the data key and a random salt (HKDF, RFC 5869). The guardian can read
// none of it.
//
// # What it promises
//
// A segment's signed record is stored durably here before its first byte leaves. So after a crash the node knows the
// guardian's head as its own. The next segment is cut when the guardian has confirmed this one.
//
// An action leaves within about a second of its commit, and no commit waits for that. Drafts, the access log and what
// the node writes by itself leave within a minute. A node with nothing to send calls its guardian every ten minutes.
//
// A folder that is behind its backup replays it at the start: see [Replayer]. If it has other work, or the guardian
// answers late, a new stream begins, and the running node takes the later one: see [Streamer.TakeJob]. Nothing drops
// that one before. A new stream also begins if the guardian has lost something.
//
// A running node reads its own backup to repair what its disk has damaged: see [Streamer.Search] and
// [Streamer.Replay]. It also restores all of it as a drill: see [Streamer.Rehearse].
//
// # Another stream
//
// A backup moves, or begins anew, without a gap: the present stream takes everything until the next one is whole. See
// [Streamer.Move]. That upload goes on after a stop and after a rewrite of the store. At one guardian it gives way to
// each round within two seconds, and so does a reading of the backup. A former guardian then deletes its copy.
//
// Until then the present stream keeps its data key, also if that is sealed to keys that were replaced.
//
// # Destruction
//
// A stream keeps every row that was ever in the store. So when the store was rewritten to be rid of destroyed records,
// another stream begins. Once the guardian has all of it, with all files, and it reads back whole, all guardians
// delete the older streams and the files that only those need: see [Streamer.Forget]. A stream that may hold work
// which this folder lacks is left to a person, and so is the backup of a closed office: see [Streamer.GiveUp].
// A guardian keeps all that it is told to delete for 30 more days: see [Streamer.LastCopy] and [Source.Dropped].
//
// # Limits
//
// Nothing is backed up while a stream begins in place: the first of a machine, and where the guardian has lost
// something. So does one that would lack deletions, because the node stopped between a rewrite and its next round.
//
// Acts of the last seconds before a machine is lost may not have been streamed yet, even if they were acknowledged.
// They are missing from the backup. Whoever restores it is told up to which time it reaches.
//
// A restore names the expected backup targets that do not answer: servers, stores, offices above and the chosen one.
// Any other node has 15 seconds to answer, and its silence is not reported. A folder that is rolled back to before a
// move uses the former target. The chosen one tells it that it is an old copy only when the move begins again.
//
// # Packages
//
// Begin with stream.go. The other side, which stores backups, is [motcua/replication/backupserver].
//
//   - recovery: fetches what an office has lost.
//   - restorecheck: the monthly restore test.
//   - scrub: finds and repairs damage on the disk.
//   - settingscopy: puts the files of settings into the backup.
package backup
