package backup_test

import (
	"testing"
	"time"
)

func TestAttachmentsAreStreamedWhateverTheClockDoes(t *testing.T) {
	const century = 100 * 365 * 24 * time.Hour
	for name, ahead := range map[string][2]time.Duration{
		"the battery is dead":    {century, century},
		"the clock is put right": {3 * time.Hour, 0},
	} {
		t.Run(name, func(t *testing.T) {
			in(t, func(t *testing.T, w *world) {
				w.keeper("G", 0)
				o := w.office("O")
				o.ahead = ahead[0]
				o.set("a", "first")
				w.fatal(o.round(time.Minute))
				o.ahead = ahead[1]
				o.attach(noise(10))
				o.attach(noise(2 << 20))
				w.fatal(o.round(time.Minute))
				if _, f := o.burn().restore(); f.Files != 2 {
					t.Errorf("%d of 2 attachments are back", f.Files)
				}
			})
		})
	}
}

func TestACorrectedTimeIsNoReasonToLeaveTheGuardian(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 0)
		w.keeper("H", 0)
		o := w.office("O")
		o.set("a", "first")
		w.fatal(o.round(time.Minute))
		o.ahead = 9 * 24 * time.Hour // after a holiday, the province tells the time
		w.fatal(o.round(time.Minute))
		if g := o.stream.Status().Guardian; g != "G" {
			t.Errorf("the whole backup has gone to %s", g)
		}
	})
}
