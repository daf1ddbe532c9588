package cluster

import (
	"errors"
	"io"
	"math"

	"github.com/klauspost/compress/zstd"

	"motcua/crypto/disk"
)

// packedMagic takes the place of backupMagic where the tables are compressed with Zstandard.
const packedMagic = "motcua directory backup 3\n"

// packWindow is how far back a repeat may lie, in bytes. It bounds the memory of both sides.
const packWindow = 8 << 20

// pack compresses tables into another temporary file, which is ready to be read.
func (s *places) pack(tables io.Reader) (*tableFile, error) {
	f, err := createTableFile(s.dir, s.key)
	if err != nil {
		return nil, disk.Full(err)
	}
	w, err := zstd.NewWriter(f, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(packWindow))
	if err == nil {
		_, err = io.Copy(w, tables)
		err = errors.Join(err, w.Close(), f.rewind())
	}
	if err != nil {
		return nil, errors.Join(disk.Full(err), f.Close())
	}
	return f, nil
}

// unpack undoes pack. It gives at most one byte more than the tables are said to have, so that a surplus is noticed.
func unpack(r io.Reader, size uint64) (io.Reader, error) {
	d, err := zstd.NewReader(r, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(packWindow))
	return io.LimitReader(d, int64(min(size, math.MaxInt64-1))+1), err // it has no goroutine, and needs no Close
}
