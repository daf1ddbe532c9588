package backup_test

import (
	"slices"
	"testing"
	"time"

	"motcua/replication"
)

// TestASilentGuardianIsNamed: it may have a newer backup. One that fails a single time is asked again.
func TestASilentGuardianIsNamed(t *testing.T) {
	for silence, want := range map[time.Duration][]replication.Name{time.Hour: {"H"}, 6 * time.Second: nil} {
		in(t, func(t *testing.T, w *world) {
			w.keeper("G", 0)
			h := w.keeper("H", 0)
			o := w.office("O")
			o.set("a", "first")
			w.fatal(o.round(time.Minute))
			m := o.burn()
			w.net.Cut(h.addr)
			time.AfterFunc(silence, func() { w.net.Heal(h.addr) })
			if _, f := m.restore(); !slices.Equal(f.Silent, want) {
				t.Errorf("after a silence of %v %v are named, want %v", silence, f.Silent, want)
			}
		})
	}
}
