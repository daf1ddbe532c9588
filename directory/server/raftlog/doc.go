// Package raftlog stores the Raft log. It builds on hashicorp/raft-wal, encrypts the data of each entry, and tells a
// torn write from a damaged disk. It does not decide what is stored or dropped: package cluster does.
//
// An entry is synced when [Log.StoreLogs] returns.
//
// [Open] reads the log through. It drops a last batch that was being written when the power failed: nobody was told of
// that batch. If a whole batch follows the damage, the disk has lost entries that the server had acknowledged. Open
// then fails with [ErrDamaged], and the server must join the directory anew.
package raftlog
