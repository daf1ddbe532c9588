package blob

import (
	"bytes"
	"errors"
	"io"
	"os"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier"
)

// spoil changes a byte of a file's ciphertext on the disk.
func spoil(t *testing.T, f *Folder, s dossier.Attachment) {
	t.Helper()
	path, at := f.path(s.Blob), s.Sealed/2
	if packed, err := f.packs.Open(s.Blob); err == nil {
		_, start, _ := packed.Outer()
		path, at = firstPack(f), start+at
		packed.Close()
	}
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	var b [1]byte
	_, err = file.ReadAt(b[:], at)
	b[0] ^= 1
	if _, bad := file.WriteAt(b[:], at); errors.Join(err, bad) != nil {
		t.Fatal(err, bad)
	}
}

// TestADamagedFileMakesRoomForAWholeOne: nobody gets a byte of it, it is told, and what is put in its place is there
// after a start, too.
func TestADamagedFileMakesRoomForAWholeOne(t *testing.T) {
	for _, size := range []int{1000, 3 * ChunkSize} {
		dir, ctx := t.TempDir(), t.Context()
		shelf := folder(t, dir)
		s, plain := New(shelf), noise(size)
		f, other := put(t, s, plain), put(t, s, []byte("beside it"))
		good := cipher(t, s, f)
		var lost []digest.Digest
		s.OnLost(func(d digest.Digest) { lost = append(lost, d) })
		spoil(t, shelf, f)
		_, err := s.Open(ctx, f.Blob, f.Key)
		_, again := s.Raw(ctx, f.Blob)
		if !errors.Is(err, ErrDamaged) || !errors.Is(err, ErrNotFound) || !errors.Is(again, ErrNotFound) {
			t.Errorf("%d bytes, damaged: %v, then %v", size, err, again)
		}
		if !slices.Equal(lost, []digest.Digest{f.Blob, f.Blob}) {
			t.Errorf("%d bytes: told of %v", size, lost)
		}
		if b, err := os.ReadFile(shelf.aside(f.Blob)); err != nil || len(b) != len(good) || bytes.Equal(b, good) {
			t.Errorf("%d bytes: the damaged file is not kept: %v", size, err)
		}
		if held, err := s.Has(ctx, f.Blob); held || err != nil {
			t.Errorf("%d bytes: held though it is damaged: %v", size, err)
		}
		if err := s.PutSealed(ctx, bytes.NewReader(good), f.Blob, f.Sealed); err != nil {
			t.Fatal(err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		s = New(folder(t, dir))
		if !bytes.Equal(cipher(t, s, f), good) || len(cipher(t, s, other)) == 0 {
			t.Errorf("%d bytes: not whole after a start", size)
		}
		if _, err := os.Stat(shelf.aside(f.Blob)); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("%d bytes: the damaged file stays: %v", size, err)
		}
	}
}

func cipher(t *testing.T, s *Store, f dossier.Attachment) []byte {
	t.Helper()
	r, err := s.Raw(t.Context(), f.Blob)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	b, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return b
}
