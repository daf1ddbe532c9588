package encrypt

import (
	"encoding/binary"
	"slices"
	"testing"
)

// TestAKeyIsRefusedWhenCirclRefusesIt puts values around the modulus at every place of 12 bits in a key.
func TestAKeyIsRefusedWhenCirclRefusesIt(t *testing.T) {
	private, err := GeneratePrivateKey()
	if err != nil {
		t.Fatal(err)
	}
	whole, refused := private.Public().Bytes(), 0
	for bit := 0; bit+12 <= 8*len(whole); bit += 12 {
		for _, value := range []uint16{3328, 3329, 4095} {
			b := slices.Clone(whole)
			rest := binary.LittleEndian.Uint16(b[bit/8:]) &^ (0xfff << (bit % 8))
			binary.LittleEndian.PutUint16(b[bit/8:], rest|value<<(bit%8))
			_, ours := ParsePublicKey(b)
			if _, theirs := xwing.UnmarshalBinaryPublicKey(b); (ours == nil) != (theirs == nil) {
				t.Fatalf("%d at bit %d: %v, and circl says %v", value, bit, ours, theirs)
			} else if ours != nil {
				refused++
			}
		}
	}
	if refused != 2*768 {
		t.Errorf("%d keys were refused, want two for each coefficient", refused)
	}
}
