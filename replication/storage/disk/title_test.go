package disk

import (
	"bytes"
	"errors"
	"strings"
	"testing"
)

// TestTitlesAreReadOrPassedOver: a title tells the version; one with a changed byte is none, and never that of another
// version.
func TestTitlesAreReadOrPassedOver(t *testing.T) {
	title := Title("motcua thing", 2)
	body := append(append([]byte{}, title...), "what follows"...)
	if n, err := ReadTitle(bytes.NewReader(body), "motcua thing", 2); n != int64(len(title)) || err != nil {
		t.Errorf("%d bytes, want %d: %v", n, len(title), err)
	}
	_, err := ReadTitle(bytes.NewReader(body), "motcua thing", 1)
	if !errors.Is(err, ErrNewer) || !strings.Contains(err.Error(), "format 2") {
		t.Errorf("of a newer version: %v", err)
	}
	for i := range title {
		for bit := range 8 {
			body[i] ^= 1 << bit
			if n, err := ReadTitle(bytes.NewReader(body), "motcua thing", 1); n != 0 || err != nil {
				t.Errorf("byte %d, bit %d: %d, %v", i, bit, n, err)
			}
			body[i] ^= 1 << bit
		}
	}
	for cut := range len(title) {
		if n, err := ReadTitle(bytes.NewReader(body[:cut]), "motcua thing", 2); n != 0 || err != nil {
			t.Errorf("cut at %d: %d, %v", cut, n, err)
		}
	}
}
