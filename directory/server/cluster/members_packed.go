package cluster

import (
	"errors"
	"io"
	"math"

	"github.com/klauspost/compress/zstd"

	"motcua/replication/storage/disk"
)

// packedMagic takes the place of backupMagic where the tables are compressed with Zstandard.
const packedMagic = "motcua directory backup 3\n"

// packWindow is how far back a repeat may lie, in bytes. It bounds the memory of both sides.
const packWindow = 8 << 20

// packedTables is a temporary file with the compressed tables, ready to be read.
type packedTables struct {
	*tableFile
	index, rows uint64
	plainSize   uint64 // bytes before compression
}

// pack compresses the tables as they are. Only the result goes to disk: the plain tables are some twenty times as
// large. It fails where the disk has lost rows.
func (s *places) pack() (p packedTables, err error) {
	if p.tableFile, err = createTableFile(s.dir, s.key); err != nil {
		return p, disk.Full(err)
	}

	w, err := zstd.NewWriter(p.tableFile, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(packWindow))
	if err == nil {
		plain := &countingWriter{to: w}
		p.index, p.rows, err = s.writeTables(plain)
		p.plainSize = plain.size
		err = errors.Join(err, w.Close(), p.rewind())
	}
	if err != nil {
		return p, errors.Join(disk.Full(err), p.Close())
	}
	return p, nil
}

type countingWriter struct {
	to   io.Writer
	size uint64
}

func (w *countingWriter) Write(b []byte) (int, error) {
	n, err := w.to.Write(b)
	w.size += uint64(n)
	return n, err
}

// unpack undoes pack. It gives at most one byte more than the tables are said to have, so that a surplus is noticed.
func unpack(r io.Reader, size uint64) (io.Reader, error) {
	d, err := zstd.NewReader(r, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(packWindow))
	return io.LimitReader(d, int64(min(size, math.MaxInt64-1))+1), err // it has no goroutine, and needs no Close
}
