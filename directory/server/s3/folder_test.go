package s3

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
)

func markedFolder(t *testing.T) Folder {
	f := Folder(t.TempDir())
	if err := f.Mark(); err != nil {
		t.Fatal(err)
	}
	return f
}

func TestAFolderListsInOrderFromAnyKeyOn(t *testing.T) {
	f := markedFolder(t)
	var keys []string
	for i := range 60 {
		keys = append(keys, "office/files/"+digest.Of([]byte{byte(i)}).String())
		if err := f.Put(t.Context(), keys[i], strings.NewReader("x"), 1); err != nil {
			t.Fatal(err)
		}
	}
	if f.Put(t.Context(), "office/files/short", strings.NewReader("x"), 2) == nil {
		t.Error("half an object is stored")
	}
	slices.Sort(keys)
	for i, after := range append([]string{""}, keys...) {
		var got []string
		err := f.List(t.Context(), "office/", after, func(key string, _ int64) bool {
			got = append(got, key)
			return true
		})
		if err != nil || !slices.Equal(got, keys[i:]) {
			t.Fatalf("after %q: %q, %v", after, got, err)
		}
	}
}

func TestADiskThatIsNotMountedIsNoEmptyStore(t *testing.T) {
	ctx := t.Context()
	if _, err := markedFolder(t).Size(ctx, "a/b"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("in a store: %v", err)
	}
	f := Folder(t.TempDir())
	_, errGet := f.Get(ctx, "a/b", 0)
	_, errSize := f.Size(ctx, "a/b")
	errPut := f.Put(ctx, "a/b", strings.NewReader(""), 0)
	for i, err := range []error{errGet, errSize, errPut, f.List(ctx, "a/", "", nil), f.Delete(ctx, "a/b"), f.Tend()} {
		if !errors.Is(err, ErrUnmarked) {
			t.Errorf("request %d: %v", i, err)
		}
	}
}

// unplugging is an object's content, during which the disk goes away.
type unplugging string

func (folder unplugging) Read(b []byte) (int, error) {
	return len(b), os.Rename(string(folder), string(folder)+".away")
}

func TestADiskThatGoesDuringAWriteLeavesNoFolderBehind(t *testing.T) {
	f := markedFolder(t)

	err := f.Put(t.Context(), "a/b/c", unplugging(f), 1)
	if !errors.Is(err, ErrUnmarked) {
		t.Errorf("Put = %v, want %v", err, ErrUnmarked)
	}
	if _, err := os.Stat(string(f)); err == nil {
		t.Error("the store's folder was made again, where the disk had been")
	}
}

func TestTheDirectorysBackupsAreThinnedOut(t *testing.T) {
	b := Backups{Store: markedFolder(t)}
	for i := range 60 {
		v := Backup{Epoch: 1, Index: uint64(i), Day: directory.Date("2026-11-01").AddDays(i / 3)}
		if err := b.Add(t.Context(), v, Origin{}, strings.NewReader("x"), 1); err != nil {
			t.Fatal(err)
		}
	}
	all, err := b.List(t.Context())
	var got []uint64
	for _, v := range all {
		got = append(got, v.Index)
	}
	if want := []uint64{59, 58, 56, 53, 50, 47, 44, 41, 38, 35, 32, 29, 26, 23, 20}; !slices.Equal(got, want) {
		t.Errorf("kept = %v (%v), want %v", got, err, want)
	}
}
