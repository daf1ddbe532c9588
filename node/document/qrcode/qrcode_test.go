package qrcode

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
)

// The hashes are those of release 0.6, for each mode of encoding and for small and large codes. They never change.
func TestATextKeepsItsModules(t *testing.T) {
	for unit, want := range map[string]string{
		"0123456789": "9e3f319cd8ccb1eb",
		"H32.212-01": "edc78fc9a177f899",
		"https://a/": "be79bf9023281594",
		"Diên An":    "1cbdb08a8807778a",
	} {
		hash := sha256.New()
		for n := 1; n <= 200; n += 1 + n/10 {
			code, err := Encode(strings.Repeat(unit, n))
			if err != nil {
				t.Fatal(err)
			}
			for y := range code.Size {
				for x := range code.Size {
					fmt.Fprint(hash, code.Black(x, y))
				}
			}
		}

		if got := fmt.Sprintf("%.8x", hash.Sum(nil)); got != want {
			t.Errorf("hash of the codes of %q = %s, want %s", unit, got, want)
		}
	}
}

func TestTooLongATextIsRefused(t *testing.T) {
	if _, err := Encode(strings.Repeat("a", 3000)); err == nil {
		t.Error("3,000 bytes gave a code")
	}
}
