package disk

import (
	"os"
	"path/filepath"
	"testing"
)

func TestNoDataLiesBehindDataEnd(t *testing.T) {
	const size = 64 << 20
	f, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil || f.Truncate(size) != nil {
		t.Fatal("no file:", err)
	}
	defer f.Close()
	for _, at := range []int64{0, 5 << 20, 40<<20 - 1, size - 1} {
		if _, err := f.WriteAt([]byte{1}, at); err != nil {
			t.Fatal(err)
		}
		if end := DataEnd(f, size); end <= at || end > size || end != size && end > at+4<<20 {
			t.Errorf("a byte at %d, and the end at %d", at, end)
		}
	}
}
