package encrypt

import (
	"bytes"
	"sync"
	"testing"
)

// TestSharedKeysOpenByThemselves: in any order, some lost, at a machine that has begun anew, and more of them than one
// exchange has or a key remembers.
func TestSharedKeysOpenByThemselves(t *testing.T) {
	private, err := GeneratePrivateKey()
	if err != nil {
		t.Fatal(err)
	}
	private.Public().MayShare(true)
	const keys = 2*maxShared + 2
	sealed, want := make([][]byte, keys), make([]Key, keys)
	exchanges := map[string]int{}
	for i := range sealed {
		want[i] = NewKey()
		if sealed[i], err = SealKey(private.Public(), "parcel", want[i]); err != nil {
			t.Fatal(err)
		}
		exchanges[string(sealed[i][:1+xwing.CiphertextSize()])]++
	}
	if len(exchanges) != 3 {
		t.Errorf("%d keys in %d exchanges", keys, len(exchanges))
	}
	secret, err := private.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	for _, order := range []int{keys - 1, 5, 1} { // steps without a divisor in common with the number
		again, err := ParsePrivateKey(secret)
		if err != nil {
			t.Fatal(err)
		}
		for i := range keys / 2 {
			at := i * order % keys
			if k, err := again.OpenKey("parcel", sealed[at]); err != nil || k != want[at] {
				t.Fatalf("key %d: %v", at, err)
			}
		}
	}
}

// TestAKeyForgetsOldExchanges, and opens what was sealed with them all the same.
func TestAKeyForgetsOldExchanges(t *testing.T) {
	private, err := GeneratePrivateKey()
	if err != nil {
		t.Fatal(err)
	}
	var first []byte
	for i := range maxKnown + 10 {
		to, err := ParsePublicKey(private.Public().Bytes()) // another sender each time
		if err != nil {
			t.Fatal(err)
		}
		to.MayShare(true)
		b, err := SealKey(to, "parcel", testKey())
		if err != nil {
			t.Fatal(err)
		}
		if i == 0 {
			first = b
		}
		if k, err := private.OpenKey("parcel", b); err != nil || k != testKey() {
			t.Fatal(err)
		}
	}
	if n := len(private.known.by); n != maxKnown {
		t.Errorf("%d exchanges are remembered, want %d", n, maxKnown)
	}
	if k, err := private.OpenKey("parcel", first); err != nil || k != testKey() {
		t.Errorf("the first does not open any more: %v", err)
	}
}

// TestManySealAtOnce: no two keys have the same bytes, and each opens.
func TestManySealAtOnce(t *testing.T) {
	private, err := GeneratePrivateKey()
	if err != nil {
		t.Fatal(err)
	}
	private.Public().MayShare(true)
	var all sync.Map
	var group sync.WaitGroup
	for range 8 {
		group.Go(func() {
			for range 100 {
				b, err := SealKey(private.Public(), "parcel", testKey())
				if err != nil {
					t.Error(err)
					return
				}
				if _, twice := all.LoadOrStore(string(bytes.Clone(b)), true); twice {
					t.Error("two sealed keys are the same")
				}
				if k, err := private.OpenKey("parcel", b); err != nil || k != testKey() {
					t.Error(err)
				}
			}
		})
	}
	group.Wait()
}

func BenchmarkSealSharedKey(b *testing.B) {
	private, err := GeneratePrivateKey()
	if err != nil {
		b.Fatal(err)
	}
	private.Public().MayShare(true)
	for b.Loop() {
		if _, err := SealKey(private.Public(), "parcel", testKey()); err != nil {
			b.Fatal(err)
		}
	}
}
