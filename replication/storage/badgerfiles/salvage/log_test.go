package salvage

import (
	"bytes"
	"slices"
	"testing"
)

func TestAnyChangedByteOfTheLastEntryIsFound(t *testing.T) {
	entry := new(Log).Encode(Entry{Key: []byte("key and version"), Value: []byte("value")})
	whole := slices.Concat(make([]byte, HeadSize), entry, entry, make([]byte, 64))

	for i := range entry {
		for xor := 1; xor < 256; xor++ {
			want := Change{HeadSize + len(entry) + i, byte(xor)}
			b := bytes.Clone(whole)
			b[want.At] ^= want.Xor

			l, err := OpenLog(bytes.NewReader(b), int64(len(b)), nil)
			if err != nil {
				t.Fatal(err)
			}
			if got, err := l.Flips(); err != nil || !slices.Equal(got, []Change{want}) {
				t.Fatalf("byte %d: flips = %v, %v; want %v", i, got, err, want)
			}
		}
	}
}
