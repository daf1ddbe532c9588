package verification

import (
	"errors"
	"strings"
	"testing"

	"motcua/node/evidence"
)

// TestStrangersShareTheRoomForEvidence: whatever many send at once, the memory for it is bounded, and is given back.
func TestStrangersShareTheRoomForEvidence(t *testing.T) {
	var m room
	full := strings.Repeat("x", evidence.MaxSize)
	one, errOne := m.read(strings.NewReader(full))
	_, errLong := m.read(strings.NewReader(full + "x"))
	two, errTwo := m.read(strings.NewReader(full))
	_, errFull := m.read(strings.NewReader("x"))
	if errOne != nil || errTwo != nil || !errors.Is(errLong, errTooLong) || !errors.Is(errFull, errNoRoom) ||
		m.taken.Load() != allRoom {
		t.Errorf("%v, %v, %v, %v; %d bytes are taken", errOne, errLong, errTwo, errFull, m.taken.Load())
	}
	m.give(one)
	m.give(two)
	if b, err := m.read(strings.NewReader("x")); err != nil || string(b) != "x" || m.taken.Load() != 1 {
		t.Errorf("once all is given back: %q %v, %d taken", b, err, m.taken.Load())
	}
}
