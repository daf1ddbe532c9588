package badgerfiles

import (
	"bytes"
	"syscall"
	"testing"
)

// badDisk fails so many reads of its second page, unless that is written.
type badDisk struct {
	bytes []byte
	fails int
}

func (d *badDisk) ReadAt(b []byte, at int64) (int, error) {
	if d.fails > 0 && at < 2*pageSize && at+int64(len(b)) > pageSize {
		d.fails--
		return 0, syscall.EIO
	}
	return copy(b, d.bytes[at:]), nil
}

func (d *badDisk) WriteAt(b []byte, at int64) (int, error) {
	if at == pageSize {
		d.fails = 0
	}
	return copy(d.bytes[at:], b), nil
}

func TestOnlyAPageThatStaysBadIsOverwritten(t *testing.T) {
	for fails, lost := range map[int]int{2: 0, 100: pageSize} {
		d := &badDisk{make([]byte, 10_000), fails}
		_, err := remapping{d, 10_000}.ReadAt(make([]byte, 9_000), 20)
		if n := bytes.Count(d.bytes, []byte{0xff}); err != nil || n != lost {
			t.Errorf("after %d failed reads %d bytes are overwritten, want %d: %v", fails, n, lost, err)
		}
	}
}
