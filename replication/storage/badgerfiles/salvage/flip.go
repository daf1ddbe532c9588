package salvage

import (
	"hash/crc32"
	"math/bits"
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// undo finds the entry of the table by its highest byte, which no two share.
var undo = func() (u [256]byte) {
	for i, v := range castagnoli {
		u[v>>24] = byte(i)
	}
	return u
}()

// The bounds of what is set right: in longer data, damage of another kind would too often look like one byte.
const (
	longestByte = 64 << 10 // for any change of one byte; a plain dossier's parcel has 33 KiB
	longestBit  = 1 << 20  // for one bit
)

// Change is a byte that was changed: at its place, XOR with what it differs in sets it right.
type Change struct {
	At  int
	Xor byte
}

// Flipped finds the one changed byte because of which data do not fit their checksum. It may be in the checksum
// itself: At is then as if that followed the data, big-endian. It is false when no byte explains it, or several do.
func Flipped(data []byte, sum uint32) (Change, bool) {
	wrong := crc32.Checksum(data, castagnoli) ^ sum
	var found []Change
	for i := range crc32.Size {
		if d := byte(wrong >> (24 - 8*i)); d != 0 && wrong == uint32(d)<<(24-8*i) {
			found = append(found, Change{len(data) + i, d})
		}
	}
	// A changed byte d leaves castagnoli[d] in the register, and each byte after it moves that on. So the way back
	// shows where it came from.
	for at := len(data) - 1; at >= 0 && len(data) <= longestBit; at-- {
		d := undo[wrong>>24]
		if wrong == castagnoli[d] && (len(data) <= longestByte || bits.OnesCount8(d) == 1) {
			found = append(found, Change{at, d})
		}
		wrong = (wrong^castagnoli[d])<<8 | uint32(d)
	}
	return likeliest(found)
}

// likeliest is the only change, or the only one of a single bit.
func likeliest(found []Change) (Change, bool) {
	if len(found) == 1 {
		return found[0], true
	}
	var one []Change
	for _, c := range found {
		if bits.OnesCount8(c.Xor) == 1 {
			one = append(one, c)
		}
	}
	if len(one) != 1 {
		return Change{}, false
	}
	return one[0], true
}
