package encrypt

import "io"

// Encrypter writes to w the chunks that [Cipher.Encrypt] makes of the same bytes. Close writes the last chunk and
// leaves w open.
func (c *Cipher) Encrypter(w io.Writer, size int) io.WriteCloser {
	return &encrypter{c: c, w: w, chunk: make([]byte, 0, size+Overhead), size: size}
}

type encrypter struct {
	c     *Cipher
	w     io.Writer
	size  int
	chunk []byte // held back until it is known whether it is the last, and sealed in its place
	index uint64
	err   error
}

func (e *encrypter) Write(b []byte) (n int, err error) {
	for n < len(b) && e.err == nil {
		if len(e.chunk) == e.size {
			e.flush(false)
		}
		more := min(len(b)-n, e.size-len(e.chunk))
		e.chunk = append(e.chunk, b[n:n+more]...)
		n += more
	}
	return n, e.err
}

func (e *encrypter) Close() error {
	if e.err == nil {
		e.flush(true)
	}
	return e.err
}

func (e *encrypter) flush(last bool) {
	_, e.err = e.w.Write(e.c.gcm.Seal(e.chunk[:0], nonce(e.index, last), e.chunk, nil))
	e.chunk, e.index = e.chunk[:0], e.index+1
}
