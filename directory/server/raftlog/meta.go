package raftlog

import (
	"errors"
	"fmt"
	"io/fs"
	"time"

	"github.com/hashicorp/go-hclog"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/types"
)

// openWAL opens Raft's log in a folder, in files of about size bytes each.
func openWAL(dir string, files types.VFS, size int, log hclog.Logger) (*wal.WAL, error) {
	meta := &logMeta{files: newSegments(dir, files)}
	opened := &openedSegments{segments: meta.files}
	w, err := wal.Open(dir, wal.WithSegmentSize(size), wal.WithLogger(log), wal.WithMetaStore(meta),
		wal.WithSegmentFiler(opened))
	if err != nil {
		return nil, errors.Join(fmt.Errorf("log in %s: %w", dir, err), opened.close(), meta.Close())
	}
	return w, nil
}

// logMeta is the list of the files that the log is made of.
//
// raft-wal 0.4.1 closes a file that is full with the entries that fill it, and lists the next a moment later. Cut off
// before that, it takes the full file for the one to go on with, even if what was to fill it did not come to disk, and
// refuses every entry from then on. So such a file is followed by the next before raft-wal sees the list.
type logMeta struct {
	metadb.BoltMetaDB
	files segments
}

// Load implements types.MetaStore.
func (m *logMeta) Load(dir string) (types.PersistentState, error) {
	s, err := m.BoltMetaDB.Load(dir)
	if deniedFolderSync(err, dir) {
		s, err = m.BoltMetaDB.Load(dir) // the list was made, and is not open yet
	}
	n := len(s.Segments)
	if err != nil || n == 0 || !s.Segments[n-1].SealTime.IsZero() {
		return s, err
	}
	last := s.Segments[n-1]
	full, err := m.seal(last)
	if err != nil || full.SealTime.IsZero() {
		return s, err
	}
	next := last
	next.ID, next.CreateTime = s.NextSegmentID, full.SealTime
	if full.MaxIndex == 0 { // it holds nothing: the next takes its place
		s.Segments = s.Segments[:n-1]
	} else {
		s.Segments[n-1] = full
		next.BaseIndex, next.MinIndex = full.MaxIndex+1, full.MaxIndex+1
	}
	s.Segments, s.NextSegmentID = append(s.Segments, next), next.ID+1
	return s, m.CommitState(s)
}

// seal returns what the list should say of the last file: the same as before if raft-wal can go on with it.
func (m *logMeta) seal(last types.SegmentInfo) (types.SegmentInfo, error) {
	f, err := m.files.RecoverTail(last)
	if errors.Is(err, fs.ErrNotExist) {
		return last, nil // it was listed and not made yet: raft-wal makes it
	} else if err != nil {
		return last, err
	}
	sealed, index, err := f.Sealed()
	end := f.LastIndex()
	if err = errors.Join(err, f.Close(), m.files.rewrite(last)); err != nil || !sealed {
		return last, err
	}
	if err = m.files.check(last, true); errors.Is(err, ErrDamaged) {
		index, err = 0, nil // its index was being written when the power went: see segments
	}
	last.MaxIndex, last.IndexStart, last.SealTime = end, index, time.Now()
	return last, err
}
