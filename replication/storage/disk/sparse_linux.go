package disk

import (
	"errors"
	"io"
	"os"

	"golang.org/x/sys/unix"
)

// DataEnd returns a place in a file of size bytes behind which there is only a hole. That is size on all file systems
// but ext4 and XFS: others have reported fresh data as holes.
func DataEnd(f *os.File, size int64) (end int64) {
	var fs unix.Statfs_t
	if unix.Fstatfs(int(f.Fd()), &fs) != nil || fs.Type != unix.EXT4_SUPER_MAGIC && fs.Type != unix.XFS_SUPER_MAGIC {
		return size
	}
	at, err := f.Seek(0, io.SeekCurrent)
	if err != nil {
		return size
	}
	defer f.Seek(at, io.SeekStart)
	for err == nil && end < size {
		var data int64
		if data, err = f.Seek(end, unix.SEEK_DATA); errors.Is(err, unix.ENXIO) {
			return end
		} else if err == nil {
			end, err = f.Seek(data, unix.SEEK_HOLE)
		}
	}
	return size
}
