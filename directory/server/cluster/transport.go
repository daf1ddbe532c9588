package cluster

import (
	"errors"
	"io"
	"strings"

	"github.com/hashicorp/raft"
)

// maxAppendBytes bounds the entries of one request to a follower, so that a slow line brings it on step by step. One
// entry is always sent.
const maxAppendBytes = 256 << 10

// raftTransport is Raft's own, with a bound in bytes where Raft only counts entries. A server that is not fit to lead
// sends nothing that a leader or a candidate sends, so that another comes to lead: Raft itself waits for its disk for
// ever.
type raftTransport struct {
	*raft.NetworkTransport
	fit    func() error
	onDisk func(uint64) uint64
	// takeSnapshot does not wait for the snapshot.
	takeSnapshot func()
}

var (
	_ raft.Transport   = raftTransport{}
	_ raft.WithPreVote = raftTransport{}
)

// errShortened: what was to be sent is no longer there.
var errShortened = errors.New("the log was shortened meanwhile")

// AppendEntries implements raft.Transport. Nothing is said to be committed that this server, if it counts itself,
// might still lose. Raft goes on behind the last entry that the request holds when it returns.
func (t raftTransport) AppendEntries(
	id raft.ServerID, to raft.ServerAddress, a *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse,
) error {
	if err := t.fit(); err != nil {
		return err
	}
	a.LeaderCommitIndex = t.onDisk(a.LeaderCommitIndex)
	size := 0
	for i, e := range a.Entries {
		if string(e.Extensions) == onlyTerm {
			return errShortened // asked again, Raft finds the one before it gone, too, and sends the tables
		}
		if size += len(e.Data); size > maxAppendBytes && i > 0 {
			a.Entries = a.Entries[:i]
			break
		}
	}

	return t.NetworkTransport.AppendEntries(id, to, a, r)
}

// InstallSnapshot implements raft.Transport. If the follower has a later snapshot, the next attempt sends a fresh one.
func (t raftTransport) InstallSnapshot(
	id raft.ServerID, to raft.ServerAddress, a *raft.InstallSnapshotRequest, r *raft.InstallSnapshotResponse,
	tables io.Reader,
) error {
	err := t.NetworkTransport.InstallSnapshot(id, to, a, r, tables)
	if isOutdated(err) {
		t.takeSnapshot()
	}
	return err
}

// isOutdated tells whether a follower answered errOutdated. Raft carries only the text of an error.
func isOutdated(err error) bool {
	return err != nil && strings.Contains(err.Error(), errOutdated.Error())
}

// RequestVote implements raft.Transport.
func (t raftTransport) RequestVote(
	id raft.ServerID, to raft.ServerAddress, a *raft.RequestVoteRequest, r *raft.RequestVoteResponse,
) error {
	if err := t.fit(); err != nil {
		return err
	}
	return t.NetworkTransport.RequestVote(id, to, a, r)
}

// RequestPreVote implements raft.WithPreVote.
func (t raftTransport) RequestPreVote(
	id raft.ServerID, to raft.ServerAddress, a *raft.RequestPreVoteRequest, r *raft.RequestPreVoteResponse,
) error {
	if err := t.fit(); err != nil {
		return err
	}
	return t.NetworkTransport.RequestPreVote(id, to, a, r)
}
