package raftlog

import (
	"errors"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"motcua/directory/server/atrest"
)

// Encrypt copies the unencrypted log of a folder of format 1 into another folder: the entries, the term and the vote.
// A server that forgot its vote could give it twice.
func Encrypt(toDir, fromDir string, key atrest.Key, log hclog.Logger) (err error) {
	from, err := openWAL(fromDir, DiskFiles(), segmentSize, log)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, from.Close()) }()
	to, err := Open(toDir, key, DiskFiles(), log)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	for _, name := range []string{"CurrentTerm", "LastVoteTerm", "LastVoteCand"} {
		value, err := from.Get([]byte(name))
		if err == nil && len(value) > 0 {
			err = to.Set([]byte(name), value)
		}
		if err != nil {
			return err
		}
	}
	return copyEntries(to, from)
}

// copyBytes is how many bytes of entries are copied with one sync.
const copyBytes = 4 << 20

func copyEntries(to *Log, from *wal.WAL) error {
	first, errFirst := from.FirstIndex()
	last, errLast := from.LastIndex()
	if err := errors.Join(errFirst, errLast); err != nil {
		return err
	}
	var batch []*raft.Log
	for i, size := max(first, 1), 0; i <= last; i++ {
		l := new(raft.Log)
		if err := from.GetLog(i, l); err != nil {
			return err
		}
		if batch, size = append(batch, l), size+len(l.Data); size < copyBytes && i < last {
			continue
		}
		if err := to.StoreLogs(batch); err != nil {
			return err
		}
		batch, size = nil, 0
	}
	return nil
}
