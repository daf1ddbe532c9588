package disk

import (
	"os"

	"golang.org/x/sys/unix"
)

func dropCache(f *os.File) { _ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED) } // nothing else would help

// Allocate takes room on the disk for the first n bytes of a file, without writing them. It fails with ErrFull, or
// with errors.ErrUnsupported where the file system cannot do that.
func Allocate(f *os.File, n int64) error { return Full(unix.Fallocate(int(f.Fd()), 0, 0, n)) }
