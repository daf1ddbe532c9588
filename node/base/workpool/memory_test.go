package workpool

import (
	"errors"
	"strings"
	"testing"
)

// TestStrangersShareTheRoomForEvidence: whatever many send at once, the memory for it is bounded, and is given back.
func TestStrangersShareTheRoomForEvidence(t *testing.T) {
	m := Memory{Each: 100_000, All: 200_000}
	full := strings.Repeat("x", int(m.Each))
	one, errOne := m.Read(strings.NewReader(full))
	_, errLong := m.Read(strings.NewReader(full + "x"))
	two, errTwo := m.Read(strings.NewReader(full))
	_, errFull := m.Read(strings.NewReader("x"))
	if errOne != nil || errTwo != nil || !errors.Is(errLong, ErrTooLong) || !errors.Is(errFull, ErrNoMemory) ||
		m.taken.Load() != m.All {
		t.Errorf("%v, %v, %v, %v; %d bytes are taken", errOne, errLong, errTwo, errFull, m.taken.Load())
	}
	m.Release(one)
	m.Release(two)
	if b, err := m.Read(strings.NewReader("x")); err != nil || string(b) != "x" || m.taken.Load() != 1 {
		t.Errorf("once all is given back: %q %v, %d taken", b, err, m.taken.Load())
	}
}
