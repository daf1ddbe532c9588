package badgerfiles

import (
	"bytes"
	"errors"
	"io"
	"os"
	"syscall"

	"motcua/replication/storage/disk"
)

const (
	pageSize  = 4096
	readTries = 3
)

// usedOf is how much of a log has to be read. A process that was killed leaves 128 MB, most of it a hole. A checksum
// may end with zeros, and those may lie in the hole.
func usedOf(log *os.File, size int64) int64 { return min(size, disk.DataEnd(log, size)+pageSize) }

type readerWriterAt interface {
	io.ReaderAt
	io.WriterAt
}

// remapping reads a log, and writes ones over each page that the disk cannot read: the disk then uses a spare sector.
// Badger reads through a memory map, where such a page would kill the process, after every start again.
type remapping struct {
	file readerWriterAt
	size int64
}

func (r remapping) ReadAt(b []byte, at int64) (int, error) {
	if n, err := r.file.ReadAt(b, at); !errors.Is(err, syscall.EIO) {
		return n, err
	}
	for page := at - at%pageSize; page < min(at+int64(len(b)), r.size); page += pageSize {
		if err := r.remap(page); err != nil {
			return 0, err
		}
	}
	return r.file.ReadAt(b, at)
}

func (r remapping) remap(at int64) error {
	page := make([]byte, min(pageSize, r.size-at))
	for range readTries {
		if _, err := r.file.ReadAt(page, at); !errors.Is(err, syscall.EIO) {
			return err
		}
	}
	_, err := r.file.WriteAt(bytes.Repeat([]byte{0xff}, len(page)), at)
	return err
}
