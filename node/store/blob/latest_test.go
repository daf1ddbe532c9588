package blob

import (
	"os"
	"testing"
	"time"
)

func TestTheLatestFilesAreListedWithoutReadingTheFolder(t *testing.T) {
	f, now := folder(t, t.TempDir()), time.Date(2026, 11, 25, 9, 0, 0, 0, time.UTC)
	s := New(f)
	s.DateBy(func() time.Time { return now })
	lists := func(since time.Time, want ...Entry) {
		t.Helper()
		all, err := s.Since(t.Context(), since)
		sizes := map[string]int64{}
		for _, e := range all {
			sizes[e.Name.String()] = e.Size
		}
		for _, e := range want {
			if err != nil || len(all) != len(want) || sizes[e.Name.String()] != e.Size {
				t.Fatalf("since %v: %v, want %v: %v", since, all, want, err)
			}
		}
	}
	add := func(size int) Entry {
		now = now.Add(time.Hour)
		a := put(t, s, noise(size))
		return Entry{a.Blob, a.Sealed, now}
	}
	old, large := add(10), add(1<<20)
	lists(large.Modified, large)
	small, removed := add(20), add(2<<20)
	if err := s.Remove(t.Context(), removed.Name); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(f.path(large.Name)); err != nil { // behind its back, which only a reading would show
		t.Fatal(err)
	}
	lists(large.Modified, large, small)
	lists(small.Modified, small)
	lists(old.Modified, old, small)

	for i := range maxLatest {
		f.latest.add(Entry{Name: named(i), Modified: now})
	}
	lists(old.Modified, old, small)
}
