package blob

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"syscall"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/node/base/atom"
)

// ErrDamaged is returned for a file that is not what its name says, or that the disk cannot read. It wraps
// ErrNotFound: no whole file is here. The damaged one is set aside, so that a whole one can take its place.
var ErrDamaged = fmt.Errorf("file is damaged on this disk: %w", ErrNotFound)

// OnLost has f called with the name of each file that was asked for and is damaged or not there. It must not block.
func (s *Store) OnLost(f func(blob digest.Digest)) { atom.Store(&s.lost, &f) }

// Raw returns the ciphertext of a file, which has been read through and is whole; ErrNotFound if there is none,
// ErrDamaged if it was damaged. Close it.
func (s *Store) Raw(ctx context.Context, blob digest.Digest) (io.ReadSeekCloser, error) {
	f, err := s.shelf.Open(ctx, blob)
	if err == nil {
		if err = check(ctx, f, blob); err == nil {
			return f, nil
		}
		err = fmt.Errorf("attachment %s: %w", blob.Short(), errors.Join(err, f.Close()))
	}
	if errors.Is(err, ErrDamaged) {
		err = errors.Join(err, s.setAside(ctx, blob))
	}
	if tell := atom.Load(&s.lost); tell != nil && errors.Is(err, ErrNotFound) {
		(*tell)(blob)
	}
	return nil, err
}

// check reads a file through, and goes back to its beginning.
func check(ctx context.Context, f io.ReadSeeker, blob digest.Digest) error {
	sum := sha256.New()
	_, err := copyPooled(sum, &withContext{ctx, f})
	switch {
	case errors.Is(err, syscall.EIO): // a bad place of the disk
		return errors.Join(ErrDamaged, err)
	case err != nil:
		return err
	case !bytes.Equal(sum.Sum(nil), blob[:]):
		return ErrDamaged
	}
	_, err = f.Seek(0, io.SeekStart)
	return err
}

// setAside sets a file aside if it is still damaged: a whole one may have taken its place meanwhile.
func (s *Store) setAside(ctx context.Context, blob digest.Digest) error {
	s.setting.Lock()
	defer s.setting.Unlock()
	f, err := s.shelf.Open(ctx, blob)
	if err != nil {
		return err
	}
	err = check(ctx, f, blob)
	f.Close()
	if !errors.Is(err, ErrDamaged) {
		return err
	}
	return s.shelf.SetAside(ctx, blob)
}

// Open returns the plain bytes of a file that is whole; ErrNotFound if there is none, ErrDamaged if it was damaged,
// encrypt.ErrKey for a malformed key. Reads fail with encrypt.ErrOpen where the file does not open under the key.
// Close it.
func (s *Store) Open(ctx context.Context, blob digest.Digest, key []byte) (io.ReadSeekCloser, error) {
	if len(key) != encrypt.KeySize {
		return nil, fmt.Errorf("open attachment %s: %w", blob.Short(), encrypt.ErrKey)
	}
	f, err := s.Raw(ctx, blob)
	if err != nil {
		return nil, err
	}
	r, err := newReader(f, encrypt.Key(key))
	if err == nil {
		err = s.Screen(ctx, blob, storedFile{r, key})
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open attachment %s: %w", blob.Short(), err), f.Close())
	}
	return r, nil
}
