package backup

import (
	"bytes"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"

	"motcua/crypto/digest"
	"motcua/replication/backupserver"
	"motcua/replication/storage/disk"
)

// progressFile says what the guardian has confirmed since the state was saved: the ID of the head, [state.Files], and
// the digest of both. It is never synced. Without it, the next round learns the same from the guardian.
const progressFile = "progress"

func encodeProgress(head digest.Digest, files int64) []byte {
	b := binary.BigEndian.AppendUint64(head[:], uint64(files))
	sum := digest.Of(b)
	return append(b, sum[:]...)
}

func (s state) saveProgress(dir string) error {
	f, err := os.OpenFile(filepath.Join(dir, progressFile), os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return disk.Full(err)
	}
	_, err = f.Write(encodeProgress(s.Head.ID, s.Files))
	return disk.Full(errors.Join(err, f.Close()))
}

// loadProgress ignores a file that is missing, damaged, or of another state.
func (s *state) loadProgress(dir string) error {
	b, _ := os.ReadFile(filepath.Join(dir, progressFile))
	if len(b) < digest.Size+8 {
		return nil
	}
	head, files := digest.Digest(b), int64(binary.BigEndian.Uint64(b[digest.Size:]))
	if !bytes.Equal(b, encodeProgress(head, files)) {
		return nil
	}

	if s.Next != nil && s.Next.ID() == head {
		if err := s.confirmNext(); err != nil {
			return err
		}
	}
	if s.Head.ID == head {
		s.Files = files
	}
	return nil
}

// confirmNext makes the segment that waited the head.
func (s *state) confirmNext() error {
	v, err := backupserver.ReadSegment(*s.Next)
	if err != nil {
		return err
	}
	s.Head = v.After(s.Next.ID())
	s.Until = s.NextTo
	s.Next = nil
	return nil
}
