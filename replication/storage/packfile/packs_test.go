package packfile

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk"
)

// Cuts, damage and golden bytes are tested with the real formats, in node/store/blob and replication/spool.

func plain() Format {
	return Format{
		Kind: "test", Version: 1, Size: 1 << 20, Mark: 'F', Passing: true,
		AppendHead: func(b []byte, f *File) []byte { return append(append(b, 'F', byte(f.Size())), f.Name[:]...) },
		ParseHead: func(b [MaxHead]byte, _ bool) (Head, bool) {
			return Head{Name: digest.Digest(b[2:]), Length: 2 + digest.Size, Size: int64(b[1])}, true
		},
	}
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T, dir string, f Format) *Store {
	t.Helper()
	s, err := Open(dir, f)
	must(t, err)
	t.Cleanup(s.Close)
	return s
}

func file(name byte, text string) File {
	return File{Name: digest.Digest{name}, Parts: [][]byte{[]byte(text)}}
}

func holds(t *testing.T, s *Store, name byte, want string) {
	t.Helper()
	r, err := s.Open(digest.Digest{name})
	must(t, err)
	defer r.Close()
	if b, err := io.ReadAll(r); string(b) != want {
		t.Errorf("file %d is %q, want %q: %v", name, b, want, err)
	}
}

func TestNothingIsAcknowledgedWithoutItsSync(t *testing.T) {
	for _, failing := range []string{"", "00000001"} { // the folder, the pack
		dir, fault := t.TempDir(), errors.New("the disk fails")
		s := open(t, dir, plain())
		stop := disk.Watch(dir, func(path string, err error) error {
			if filepath.Clean(path) == filepath.Join(dir, failing) {
				return fault
			}
			return err
		})
		err := s.Put(file(1, "lost"))
		if stop(); !errors.Is(err, fault) {
			t.Errorf("the sync of %q failed, and Put says %v", failing, err)
		}
		must(t, s.Put(file(1, "kept")))
		holds(t, s, 1, "kept")
		if left, _ := os.ReadDir(dir); len(left) != 1 || left[0].Name() != "00000002" {
			t.Errorf("packs after a fault: %v", left)
		}
	}
}

func TestThoseWhoWaitAreWrittenTogether(t *testing.T) {
	var batches []int
	f := plain()
	f.Prepare = func(batch []*File) error { batches = append(batches, len(batch)); return nil }
	s := open(t, t.TempDir(), f)
	for i := range byte(BatchFiles + 2) {
		s.queue = append(s.queue, new(file(i, "waits")))
	}
	must(t, s.Put(file(BatchFiles, "comes twice")))
	holds(t, s, BatchFiles, "waits")
	if !slices.Equal(batches, []int{BatchFiles, 2}) {
		t.Errorf("batches of %v", batches)
	}
}

func TestOnlyTheSameNameReplacesOrForgetsAFile(t *testing.T) {
	s, second := open(t, t.TempDir(), plain()), file(1, "second")
	must(t, s.Put(file(1, "first")), s.Put(second))
	holds(t, s, 1, "first")
	second.Replace = true
	must(t, s.Put(second))
	alike := File{Name: digest.Digest{0: 1, 31: 1}, Replace: true}
	if !errors.Is(s.Put(alike), ErrOtherName) || !errors.Is(s.Forget(alike.Name), ErrNotFound) {
		t.Error("a name that begins alike is taken for the same")
	}
	holds(t, s, 1, "second")
	holds(t, open(t, s.dir, plain()), 1, "second")
}

func TestAReaderOutlivesTheWritingOfItsPack(t *testing.T) {
	s := open(t, t.TempDir(), plain())
	must(t, s.Put(file(1, "text")))
	r, err := s.Open(digest.Digest{1})
	must(t, err)
	defer r.Close()
	s.Close()
	if b, err := io.ReadAll(r); string(b) != "text" {
		t.Errorf("read %q: %v", b, err)
	}
}
