package atrest

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"

	"motcua/crypto/signed"
)

// backupMagic begins a sealed backup: a head with its Label, the content as an encrypted file under a key of its own,
// and the SHA-256 of that file.
const backupMagic = "motcua directory backup 2\n"

// maxBackup bounds the content of a backup, in bytes.
const maxBackup = 1 << 40

// Label is what anybody can read of a backup.
type Label struct {
	Version uint8  `cbor:"1,keyasint"` // 1
	Key     Spare  `cbor:"2,keyasint"`
	Size    int64  `cbor:"3,keyasint"` // of the content, in bytes
	Rows    uint64 `cbor:"4,keyasint"`
	Edition uint64 `cbor:"5,keyasint"`
}

// SealBackup writes l.Size bytes of content, sealed to a recovery key as a genesis has it. It sets the label's version
// and key. Before it writes anything it tells size how many bytes it will write.
func SealBackup(w io.Writer, recovery []byte, l Label, content io.Reader, size func(int64)) (err error) {
	if len(recovery) == 0 {
		return errors.New("this province was founded without a recovery key, so no backup of it could be restored")
	}
	key := NewKey()
	l.Version = 1
	if l.Key, err = key.Spare(recovery); err != nil {
		return err
	}
	head, err := EncodeHead(backupMagic, l)
	if err != nil {
		return err
	}
	size(int64(len(head)) + encryptedSize(l.Size) + sha256.Size)
	if _, err := w.Write(head); err != nil {
		return err
	}
	sum := sha256.New()
	sealed, err := key.Encrypt(io.MultiWriter(w, sum))
	if err != nil {
		return err
	}
	if _, err := io.CopyN(sealed, content, l.Size); err != nil {
		return err
	}
	if err := sealed.Close(); err != nil {
		return err
	}
	_, err = w.Write(sum.Sum(nil))
	return err
}

// CheckBackup reads a backup through without a key, and fails unless it is as it was written.
func CheckBackup(r io.Reader) (Label, error) {
	l, sealed, err := readLabel(r)
	if err == nil {
		_, err = io.Copy(io.Discard, sealed)
	}
	return l, err
}

// OpenBackup returns the content of a backup. Reading comes to its end only if the backup is whole.
func OpenBackup(r io.Reader, recovery *signed.Key) (io.Reader, error) {
	l, sealed, err := readLabel(r)
	if err != nil {
		return nil, err
	}
	key, err := l.Key.Open(recovery)
	if err != nil {
		return nil, err
	}
	return key.Decrypt(sealed)
}

func readLabel(r io.Reader) (l Label, sealed io.Reader, err error) {
	if err := ReadHead(r, backupMagic, &l); err != nil {
		return l, nil, err
	}
	if l.Size < 0 || l.Size > maxBackup {
		return l, nil, fmt.Errorf("it claims to hold %d bytes: it is damaged", l.Size)
	}
	return l, &summed{r: r, left: encryptedSize(l.Size), sum: sha256.New()}, nil
}

// summed reads a known number of bytes, which their checksum must follow, and nothing else.
type summed struct {
	r    io.Reader
	left int64
	sum  hash.Hash
	err  error
}

var errCutShort = errors.New("it is cut short")

func (s *summed) Read(b []byte) (n int, err error) {
	if s.left == 0 && s.err == nil {
		s.err = s.end()
	}
	if s.err != nil {
		return 0, s.err
	}
	n, err = s.r.Read(b[:min(int64(len(b)), s.left)])
	s.sum.Write(b[:n])
	s.left -= int64(n)
	if s.err = err; err == io.EOF {
		s.err = errCutShort
	}
	return n, s.err
}

// end returns io.EOF if all is well.
func (s *summed) end() error {
	rest, err := io.ReadAll(io.LimitReader(s.r, sha256.Size+1))
	switch {
	case err != nil:
		return err
	case len(rest) < sha256.Size:
		return errCutShort
	case len(rest) > sha256.Size:
		return errors.New("there are extra bytes at its end: it is damaged")
	case !bytes.Equal(rest, s.sum.Sum(nil)):
		return errors.New("its checksum does not match: it is damaged")
	}
	return io.EOF
}
