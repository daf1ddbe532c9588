package salvage

import (
	"bytes"
	"io"
	"slices"
	"testing"
)

// FuzzAnyBytes: whatever a disk returns is read without a panic, and what is called an entry is what lies there.
func FuzzAnyBytes(f *testing.F) {
	entry := new(Log).Encode(Entry{Key: []byte("key and version"), Value: []byte("value")})
	f.Add(slices.Concat(make([]byte, HeadSize), entry, []byte("hole"), entry))
	f.Add([]byte("Bdgr\x00\x00\x00\x08\x00\x00\x00\x00\x00\x00\x00\x00"))
	f.Fuzz(func(t *testing.T, b []byte) {
		key := make([]byte, 32)
		MendManifest(bytes.Clone(b))
		MendRegistry(bytes.Clone(b), bytes.Clone(key))
		MendTable(bytes.Clone(b), key)
		FindHead(bytes.NewReader(b), int64(len(b)), nil, func(uint64) []byte { return key })
		l, err := OpenLog(bytes.NewReader(b), int64(len(b)), key)
		if err != nil {
			return
		}
		l.Flips()
		s, _ := l.Survey()
		l.Rewrite(io.Discard, s, 1, [12]byte{})
		l.Walk(func(e Entry) error {
			if !bytes.Equal(l.Encode(e), b[e.At:][:e.Size]) {
				t.Errorf("the entry at %d is not what lies there", e.At)
			}
			return nil
		}, func(Hole) error { return nil })
	})
}
