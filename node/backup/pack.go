package backup

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"sync"

	"github.com/klauspost/compress/zstd"

	"motcua/crypto/encrypt"
	"motcua/node/store"
	"motcua/replication/backupserver"
)

// The rows of a segment are compressed before they are sealed. Only the first bytes of the opened file tell so: a
// guardian sees no difference, and a stream may have segments of both kinds.

// packedMark begins a compressed segment (RFC 8878, section 3.1.1). No dump begins so.
const packedMark = "\x28\xb5\x2f\xfd"

// packWindow is how far back the encoder looks for repeats, and what a reader holds in memory at most, in bytes.
const packWindow = 1 << 20

// encoders are used again, because one takes megabytes to make.
var encoders sync.Pool

// PackWhole writes what the first segment of a backup seals: the whole store, compressed. It is for measuring.
func PackWhole(ctx context.Context, w io.Writer, s *store.Store) error {
	_, err := pack(w, func(plain io.Writer) error { _, _, err := s.Dump(ctx, plain, 0); return err })
	return err
}

// pack compresses what dump writes, and returns its plain size in bytes.
func pack(w io.Writer, dump func(io.Writer) error) (_ int64, err error) {
	z, pooled := encoders.Get().(*zstd.Encoder)
	if !pooled {
		z, err = zstd.NewWriter(nil,
			zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(packWindow), zstd.WithLowerEncoderMem(true))
		if err != nil {
			return 0, err
		}
	}
	defer encoders.Put(z)

	z.Reset(w)
	plain := &counter{w: z}
	if err := dump(plain); err != nil {
		return 0, err
	}
	return plain.n, z.Close()
}

type counter struct {
	w    io.Writer
	n    int64
	then func() error // is asked after each write; it may be nil
}

func (c *counter) Write(p []byte) (int, error) {
	n, err := c.w.Write(p)
	c.n += int64(n)
	if err == nil && c.then != nil {
		err = c.then()
	}
	return n, err
}

// openRows returns the dump in a segment's file, at most [backupserver.MaxFile] bytes of it.
func openRows(key encrypt.Key, sealed io.Reader) (io.Reader, error) {
	opened := encrypt.NewCipher(key).Decrypter(sealed, chunkSize)
	head := make([]byte, len(packedMark))
	if _, err := io.ReadFull(opened, head); err != nil {
		return nil, err
	}
	r := bufio.NewReader(io.MultiReader(bytes.NewReader(head), opened))
	if string(head) != packedMark {
		return r, nil
	}
	// With one decoder the library starts no goroutine, so there is nothing to close.
	z, err := zstd.NewReader(r, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(packWindow))
	return io.LimitReader(z, backupserver.MaxFile), err
}
