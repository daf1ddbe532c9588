package backup_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestAnIdleOfficeCutsNoSegment(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 0)
		o := w.office("O")
		o.set("a", "first")
		w.fatal(o.round(time.Minute))
		o.act()
		w.fatal(o.round(time.Minute))
		if b, err := os.ReadFile(filepath.Join(o.dir, "backup", "segment")); err != nil || len(b) > 0 {
			t.Errorf("a round without news wrote %d bytes: %v", len(b), err)
		}
		o.set("a", "second")
		if w.fatal(o.round(time.Minute)); o.stream.Status().Segments != 3 {
			t.Errorf("after another update: %+v", o.stream.Status())
		}
	})
}
