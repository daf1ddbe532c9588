package blob

import (
	"context"
	"errors"
	"fmt"
	"io"

	"motcua/crypto/digest"
	"motcua/node/base/atom"
	"motcua/node/dossier"
)

// ErrMalware is why a file is neither stored nor opened. It is also ErrKind.
var ErrMalware = fmt.Errorf("%w: the virus scanner has found malware in it", ErrKind)

// ScreenBy has f judge the plain bytes of each file that Put stores or Open opens. Both fail with its error.
func (s *Store) ScreenBy(f func(ctx context.Context, name digest.Digest, file io.Reader) error) {
	atom.Store(&s.screen, &f)
}

// Screen judges a file by the function of [Store.ScreenBy], and rewinds it. The file need not be in this store.
func (s *Store) Screen(ctx context.Context, name digest.Digest, file io.ReadSeeker) error {
	screen := atom.Load(&s.screen)
	if screen == nil {
		return nil
	}
	if err := (*screen)(ctx, name, file); err != nil {
		return err
	}

	_, err := file.Seek(0, io.SeekStart)
	return err
}

// storedFile lets a scanner that has run out of time open the file again.
type storedFile struct {
	io.ReadSeeker
	key []byte
}

func (f storedFile) Key() []byte { return f.key }

// UnscannedBy has f answer [Store.Unscanned].
func (s *Store) UnscannedBy(f func(name digest.Digest) bool) { atom.Store(&s.unscanned, &f) }

// Unscanned tells whether a virus scanner is set, and has not scanned the whole of a file. It does not wait for it.
func (s *Store) Unscanned(name digest.Digest) bool {
	unscanned := atom.Load(&s.unscanned)
	return unscanned != nil && (*unscanned)(name)
}

// screenStored removes a file that was just stored, unless it passes.
func (s *Store) screenStored(ctx context.Context, a dossier.Attachment) error {
	if atom.Load(&s.screen) == nil {
		return nil
	}

	file, err := s.Open(ctx, a.Blob, a.Key)
	if err != nil {
		return errors.Join(err, s.shelf.Remove(context.WithoutCancel(ctx), a.Blob))
	}
	return file.Close()
}
