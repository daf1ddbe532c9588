package blob

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/replication/storage/disk"
	"motcua/replication/storage/packfile"
)

// keep puts a small file under a name.
func keep(t testing.TB, f *Folder, name digest.Digest, text string) error {
	t.Helper()
	p, err := f.Create(t.Context())
	if err != nil {
		return err
	}
	defer p.Drop()
	if _, err := io.WriteString(p, text); err != nil {
		return err
	}
	return p.Keep(name)
}

// text is what a folder holds under a name, "" if nothing.
func text(t testing.TB, f *Folder, name digest.Digest) string {
	t.Helper()
	r, err := f.Open(t.Context(), name)
	if errors.Is(err, ErrNotFound) {
		return ""
	}
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	b, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

const indexSuffix = ".index"

func firstPack(f *Folder) string { return filepath.Join(f.dir, "packs", "00000001") }

func named(i int) digest.Digest { return digest.Of(fmt.Appendf(nil, "%d", i)) }

// TestSmallFilesSurvive: what many put at the same time is there, once, after every way to start again.
func TestSmallFilesSurvive(t *testing.T) {
	dir := t.TempDir()
	f := folder(t, dir)
	var all sync.WaitGroup
	for i := range 64 {
		all.Go(func() {
			if err := keep(t, f, named(i%48), fmt.Sprint(i%48)); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	check := func(how string) {
		t.Helper()
		n := 0
		err := f.Each(context.Background(), func(e Entry) error { n++; return nil })
		if err != nil || n != 48 {
			t.Errorf("%s: %d files: %v", how, n, err)
		}
		for i := range 48 {
			if s := text(t, f, named(i)); s != fmt.Sprint(i) {
				t.Errorf("%s: %d is %q", how, i, s)
			}
		}
	}
	check("at once")
	f.lock.Close() // as the end of the process does
	f = folder(t, dir)
	check("after a crash")
	f.Close()
	f = folder(t, dir)
	check("after an end")
	f.Close()
	index := filepath.Join(firstPack(f) + indexSuffix)
	b, err := os.ReadFile(index)
	if err != nil {
		t.Fatal(err)
	}
	b[len(b)/2] ^= 1
	if err := os.WriteFile(index, b, 0o600); err != nil {
		t.Fatal(err)
	}
	f = folder(t, dir)
	check("with a damaged index")
}

// TestCutPacks cuts a pack at every byte, and spoils what follows: whole files are there, others can come again.
func TestCutPacks(t *testing.T) {
	dir := t.TempDir()
	f := folder(t, dir)
	var ends []int64
	for i := range 3 {
		if err := keep(t, f, named(i), strings.Repeat(fmt.Sprint(i), 20)); err != nil {
			t.Fatal(err)
		}
		b, _ := os.ReadFile(firstPack(f))
		ends = append(ends, int64(len(b)))
	}
	path := firstPack(f)
	whole, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	f.lock.Close()
	for cut := range int64(len(whole)) {
		for _, tail := range [][]byte{nil, make([]byte, 200), bytes.Repeat([]byte{packMark}, 200)} {
			os.Remove(path + indexSuffix)
			if err := os.WriteFile(path, append(bytes.Clone(whole[:cut]), tail...), 0o600); err != nil {
				t.Fatal(err)
			}
			f, err := OpenFolder(dir)
			if err != nil {
				t.Fatalf("cut at %d: %v", cut, err)
			}
			for i, end := range ends {
				if s := text(t, f, named(i)); s != strings.Repeat(fmt.Sprint(i), 20) && (s != "" || end <= cut) {
					t.Fatalf("cut at %d: %d is %q", cut, i, s)
				}
			}
			f.lock.Close()
		}
	}
	os.Remove(path + indexSuffix)
	f = folder(t, dir)
	if err := keep(t, f, named(2), "again"); err != nil || text(t, f, named(2)) != "again" {
		t.Errorf("one that was cut off and comes again: %q, %v", text(t, f, named(2)), err)
	}
}

// TestRemovedFilesAreGone: at once, after a start, their bytes too, and the pack with the last of them.
func TestRemovedFilesAreGone(t *testing.T) {
	dir, ctx := t.TempDir(), context.Background()
	f := folder(t, dir)
	secret := strings.Repeat("gone ", 2000)
	if err := errors.Join(keep(t, f, named(1), secret), keep(t, f, named(2), "stays")); err != nil {
		t.Fatal(err)
	}
	f.Close()
	f = folder(t, dir)
	if err := f.Remove(ctx, named(1)); err != nil || text(t, f, named(1)) != "" {
		t.Errorf("removed: %v", err)
	}
	if b, err := os.ReadFile(firstPack(f)); err != nil || bytes.Contains(b, []byte("gone")) {
		t.Errorf("its bytes are there yet: %v", err)
	}
	f.lock.Close()
	f = folder(t, dir)
	if text(t, f, named(1)) != "" || text(t, f, named(2)) != "stays" {
		t.Error("a start brings back what was removed, or loses what was not")
	}
	if err := keep(t, f, named(1), "back"); err != nil || text(t, f, named(1)) != "back" {
		t.Errorf("one that comes again after it was removed: %v", err)
	}
	if err := errors.Join(f.Remove(ctx, named(2)), f.Remove(ctx, named(1)), f.Close()); err != nil {
		t.Error(err)
	}
	if n, _ := files(t, dir); n != 0 {
		t.Errorf("%d files are left of nothing", n)
	}
}

// TestAnErasedHeadIsNoFile: the name of an erased file holds the mark of a head, and zeros follow it.
func TestAnErasedHeadIsNoFile(t *testing.T) {
	dir, marked := t.TempDir(), digest.Digest{31: packMark}
	f := folder(t, dir)
	err := errors.Join(
		keep(t, f, marked, strings.Repeat("gone ", 2000)), keep(t, f, named(2), "stays"), keep(t, f, named(3), ""),
		f.Remove(t.Context(), marked), f.lock.Close(),
	)
	if err != nil {
		t.Fatal(err)
	}
	found := map[digest.Digest]int64{}
	err = folder(t, dir).Each(t.Context(), func(e Entry) error { found[e.Name] = e.Size; return nil })
	if want := (map[digest.Digest]int64{named(2): 5, named(3): 0}); err != nil || !maps.Equal(found, want) {
		t.Errorf("after a start the files are %v: %v", found, err)
	}
}

// TestNamesThatBeginAlike: a sender may choose ciphertext whose names share the key of the packs.
func TestNamesThatBeginAlike(t *testing.T) {
	dir := t.TempDir()
	f := folder(t, dir)
	one, other := named(1), named(1)
	other[31] ^= 1
	var all sync.WaitGroup
	for name, text := range map[digest.Digest]string{one: "one", other: "other"} {
		all.Go(func() {
			if err := keep(t, f, name, text); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	for range 2 {
		if text(t, f, one) != "one" || text(t, f, other) != "other" {
			t.Errorf("%q, %q", text(t, f, one), text(t, f, other))
		}
		f.Close()
		f = folder(t, dir)
	}
	if err := f.Remove(t.Context(), other); err != nil || text(t, f, one) != "one" || text(t, f, other) != "" {
		t.Errorf("after one was removed: %q, %q, %v", text(t, f, one), text(t, f, other), err)
	}
}

// TestAfterAFaultAnotherPackIsWritten: what the disk has refused is not acknowledged, and the next is.
func TestAfterAFaultAnotherPackIsWritten(t *testing.T) {
	f := folder(t, t.TempDir())
	if err := keep(t, f, named(1), "before"); err != nil {
		t.Fatal(err)
	}
	stop := disk.Watch(f.dir, func(string, error) error { return io.ErrShortWrite })
	if err := keep(t, f, named(2), "at the fault"); err == nil || text(t, f, named(2)) != "" {
		t.Errorf("a write that failed: %v", err)
	}
	stop()
	if err := keep(t, f, named(2), "after"); err != nil || text(t, f, named(2)) != "after" ||
		text(t, f, named(1)) != "before" {
		t.Errorf("after a fault: %v", err)
	}
}

func TestASmallFileOutsideThePacksStays(t *testing.T) {
	f := folder(t, t.TempDir())
	path := f.path(named(1))
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700),
		os.WriteFile(path, []byte("earlier"), 0o600)); err != nil {
		t.Fatal(err)
	}
	if err := keep(t, f, named(1), "later"); err != nil || text(t, f, named(1)) != "earlier" {
		t.Errorf("%q: %v", text(t, f, named(1)), err)
	}
}

func TestGoldenPack(t *testing.T) {
	dir := t.TempDir()
	f := folder(t, dir)
	f.now = func() time.Time { return time.Unix(1_800_000_000, 5) }
	if err := errors.Join(keep(t, f, named(1), "một giấy tờ"), keep(t, f, named(2), "hai"),
		f.Remove(t.Context(), named(2)), f.Close()); err != nil {
		t.Fatal(err)
	}
	for name, suffix := range map[string]string{"pack-2": "", "pack-2-index": indexSuffix} {
		b, err := os.ReadFile(filepath.Join(dir, "packs", "00000001"+suffix))
		if err != nil {
			t.Fatal(err)
		}
		golden.Check(t, name, b)
	}
}

// TestAPackOfTheFirstFormatIsRead: it has no title, and is read with its index and without.
func TestAPackOfTheFirstFormatIsRead(t *testing.T) {
	for _, names := range [][]string{{"pack", "pack-index"}, {"pack"}} {
		dir := t.TempDir()
		if err := os.Mkdir(filepath.Join(dir, "packs"), 0o700); err != nil {
			t.Fatal(err)
		}
		for _, name := range names {
			file := strings.Replace(name, "pack-index", "00000001"+indexSuffix, 1)
			if err := os.WriteFile(filepath.Join(dir, "packs", strings.Replace(file, "pack", "00000001", 1)),
				golden.Read(t, name), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		f := folder(t, dir)
		if text(t, f, named(1)) != "một giấy tờ" || text(t, f, named(2)) != "" {
			t.Errorf("%v: %q, %q", names, text(t, f, named(1)), text(t, f, named(2)))
		}
	}
}

// TestAPackOfALaterFormatIsRefused: with the version that is needed, index or not, and nothing in it is touched.
func TestAPackOfALaterFormatIsRefused(t *testing.T) {
	dir := t.TempDir()
	f := folder(t, dir)
	if err := errors.Join(keep(t, f, named(1), "one"), f.Close()); err != nil {
		t.Fatal(err)
	}
	path := firstPack(f)
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	title := disk.Title(packKind, packVersion+1)
	b = append(title, b[len(title):]...)
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, index := range []string{"with", "without"} {
		_, err = OpenFolder(dir)
		if now, _ := os.ReadFile(path); !errors.Is(err, disk.ErrNewer) || !strings.Contains(err.Error(), "format 3") ||
			!bytes.Equal(now, b) {
			t.Errorf("%s its index: %v", index, err)
		}
		os.Remove(path + indexSuffix)
	}
}

// TestAChangedByteCostsOneFile: wherever a byte of a pack changes, the others are found without the index, those
// behind it too.
func TestAChangedByteCostsOneFile(t *testing.T) {
	dir := t.TempDir()
	f := folder(t, dir)
	for i := range 4 {
		if err := keep(t, f, named(i), strings.Repeat(fmt.Sprint(i), 9)); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(f.Remove(t.Context(), named(1)), f.Close()); err != nil {
		t.Fatal(err)
	}
	path := firstPack(f)
	whole, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for i := range whole {
		b := bytes.Clone(whole)
		b[i] ^= 0x11
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		os.Remove(path + indexSuffix)
		p, err := openPacks(filepath.Dir(path))
		found := 0
		if err == nil {
			err = p.Each(func(packfile.Head) error { found++; return nil })
		}
		if lost := 3 - found; err != nil || lost > 1 || lost < 0 {
			t.Errorf("byte %d: %d of 3 files are found: %v", i, found, err)
		}
	}
}

// BenchmarkSmallFiles stores papers of 20 KiB, 32 at a time.
func BenchmarkSmallFiles(b *testing.B) {
	s, paper := New(folder(b, b.TempDir())), noise(20<<10)
	b.SetParallelism(16)
	b.SetBytes(int64(len(paper)))
	b.RunParallel(func(p *testing.PB) {
		for p.Next() {
			put(b, s, paper)
		}
	})
}
