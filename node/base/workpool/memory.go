package workpool

import (
	"errors"
	"io"
	"sync/atomic"
)

// The errors of [Memory.Read].
var (
	ErrNoMemory = errors.New("too many files are sent at once")
	ErrTooLong  = errors.New("the file is too long")
)

// Memory bounds the bytes that everybody's uploads take together while they are sent and checked.
type Memory struct {
	Each, All int64 // the most bytes of one upload, and of all

	taken atomic.Int64
}

// Read reads a whole upload. Pass what it returns to [Memory.Release]; with its own two errors that is nothing.
func (m *Memory) Read(r io.Reader) (b []byte, err error) {
	part := make([]byte, 32<<10)
	for err == nil {
		var n int
		n, err = r.Read(part)
		b = append(b, part[:n]...)

		taken := m.taken.Add(int64(n))
		if int64(len(b)) > m.Each {
			m.Release(b)
			return nil, ErrTooLong
		}
		if taken > m.All {
			m.Release(b)
			return nil, ErrNoMemory
		}
	}

	if errors.Is(err, io.EOF) {
		err = nil
	}
	return b, err
}

// Release makes the bytes of an upload available to others.
func (m *Memory) Release(b []byte) { m.taken.Add(-int64(len(b))) }
