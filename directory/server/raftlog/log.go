package raftlog

import (
	"encoding/binary"
	"fmt"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/types"

	"motcua/directory/command"
	"motcua/directory/server/atrest"
)

// MaxBatch is the most entries that one call of StoreLogs should take.
const MaxBatch = 256

// Sizes in bytes.
const (
	segmentSize = 8 << 20 // of one file
	maxEntry    = command.MaxBytes + 1024
)

// Log is the log with the data of each entry encrypted. A codec cannot do that: raft-wal 0.4.1 marks every file
// with its own codec, and then refuses to open it with another.
type Log struct {
	*wal.WAL
	entries atrest.Entries
}

// Open opens the log in a folder and reads it through. The error wraps ErrDamaged if synced entries were lost.
func Open(dir string, key atrest.Key, files types.VFS, log hclog.Logger) (*Log, error) {
	w, err := openWAL(dir, files, segmentSize, log)
	if err != nil {
		return nil, err
	}
	return &Log{w, key.Entries()}, nil
}

// StoreLog implements raft.LogStore.
func (s *Log) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore. The entries stay as they are: Raft goes on reading them.
func (s *Log) StoreLogs(logs []*raft.Log) error {
	sealed := make([]*raft.Log, len(logs))
	for i, l := range logs {
		e := *l
		e.Data = s.entries.Seal(entryHead(l), l.Data)
		sealed[i] = &e
	}
	return s.WAL.StoreLogs(sealed)
}

// GetLog implements raft.LogStore. For an entry that was altered the error wraps errDamaged.
func (s *Log) GetLog(index uint64, l *raft.Log) (err error) {
	if err := s.WAL.GetLog(index, l); err != nil {
		return err
	}
	if l.Data, err = s.entries.Open(entryHead(l), l.Data); err != nil {
		return fmt.Errorf("%w at entry %d: %w", ErrDamaged, index, err)
	}
	return nil
}

// entryHead binds the data of an entry to its place, term and type.
func entryHead(l *raft.Log) []byte {
	b := binary.BigEndian.AppendUint64(make([]byte, 0, 17), l.Index)
	return append(binary.BigEndian.AppendUint64(b, l.Term), byte(l.Type))
}
