package raftlog

import (
	"bytes"
	"errors"
	"io"
	"path/filepath"

	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
)

// segments opens the files of Raft's log, after reading them through.
//
// When a new leader had a server drop the end of its log, raft-wal 0.4.0 marked the file as sealed without writing the
// index that sealed files are read by (its issue 31). Such a file is whole, so it is read as one that was never
// sealed, from its beginning; what was dropped lies behind its last entry, where nobody looks.
type segments struct {
	*segment.Filer
	dir   string
	files types.VFS
}

func newSegments(dir string, files types.VFS) segments {
	return segments{segment.NewFiler(dir, files), filepath.Clean(dir), files}
}

// Open implements types.SegmentFiler.
func (s segments) Open(info types.SegmentInfo) (types.SegmentReader, error) {
	if info.IndexStart == 0 {
		return s.RecoverTail(info)
	}
	if err := s.check(info, true); err != nil {
		return nil, err
	}
	return s.Filer.Open(info)
}

// RecoverTail implements types.SegmentFiler.
func (s segments) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	if err := s.check(info, false); err != nil {
		return nil, err
	}
	return s.Filer.RecoverTail(info)
}

// check reads a file through.
func (s segments) check(info types.SegmentInfo, sealed bool) error {
	return checkSegment(s.files, s.dir, segment.FileName(info), sealed)
}

// rewrite writes a file over itself. After a failed sync the system shows bytes that are not on the disk, and never
// writes them; entries behind them would be lost with the next power cut.
func (s segments) rewrite(info types.SegmentInfo) error {
	f, err := s.files.OpenWriter(s.dir, segment.FileName(info))
	if err != nil {
		return err
	}
	b, err := io.ReadAll(io.NewSectionReader(f, 0, maxSegment))
	if err == nil {
		_, err = f.WriteAt(bytes.TrimRight(b, "\x00"), 0)
	}
	return errors.Join(err, f.Sync(), f.Close())
}

// openedSegments remembers the sealed files that raft-wal opens at its start. If a later one is damaged, raft-wal
// leaves them open, and Windows then lets nobody move their folder.
type openedSegments struct {
	segments
	readers []types.SegmentReader
}

// Open implements types.SegmentFiler.
func (s *openedSegments) Open(info types.SegmentInfo) (types.SegmentReader, error) {
	r, err := s.segments.Open(info)
	if err == nil {
		s.readers = append(s.readers, r)
	}
	return r, err
}

func (s *openedSegments) close() (err error) {
	for _, r := range s.readers {
		err = errors.Join(err, r.Close())
	}
	return err
}
