package backup_test

import (
	"fmt"
	"testing"
	"time"

	"motcua/replication/transport"
)

// TestEventsGoBeforeFiles: while a large file takes its time on a slow line, what is written meanwhile is with the
// guardian within minutes, and of the file little is sent twice.
func TestEventsGoBeforeFiles(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 0)
		o := w.office("O")
		const size, rate = 12 << 20, 16 << 10 // thirteen minutes
		o.attach(noise(size))
		o.set("a", "before")
		o.link.SetCeilings(transport.Ceilings{All: rate})
		done := make(chan error, 1)
		go func() { done <- o.round(time.Hour) }()
		for range 3 {
			time.Sleep(90 * time.Second)
			o.set("a", time.Now().String())
			written := time.Now()
			time.Sleep(70 * time.Second)
			if st := o.stream.Status(); st.Until.Before(written.Truncate(time.Second)) || !st.Files.IsZero() {
				t.Fatalf("written at %v, the guardian has everything up to %v; files %v", written, st.Until, st.Files)
			}
		}
		w.fatal(<-done)
		if sent := w.net.Sent(o.addr); sent > size*108/100 {
			t.Errorf("%d bytes were sent for a file of %d", sent, size)
		}
		want := w.rows(o.store)
		if back, f := o.burn().restore(); f.Files != 1 || w.rows(back.store) != want {
			t.Errorf("restored %+v", f)
		}
	})
}

func TestFilesGiveWayToTheDeskAndRecordsDoNot(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 0)
		o := w.office("O")
		round := func() time.Duration {
			begun := time.Now()
			w.fatal(o.round(time.Minute))
			return time.Since(begun)
		}
		round()
		const size = 4 << 20
		const atTheSlowest = size * 8 * time.Second / 10e6 // 10 Mbit/s
		o.attach(noise(size))
		free := round()
		defer o.blobs.Heavy.Attend()()
		o.attach(noise(size))
		if took := round(); took < atTheSlowest*9/10 || took > free+atTheSlowest || free > atTheSlowest/2 {
			t.Errorf("a file took %v beside a busy desk, and %v without", took, free)
		}
		o.set("a", string(noise(200<<10)))
		if took := round(); took > free {
			t.Errorf("records took %v beside a busy desk", took)
		}
	})
}

// TestSlowGuardianIsKept: one that takes a little every day is not left for another, which would be given everything
// anew.
func TestSlowGuardianIsKept(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 0)
		w.keeper("H", 0)
		o := w.office("O")
		o.attach(noise(4 << 20))
		o.link.SetCeilings(transport.Ceilings{All: 8 << 10})
		for range 4 {
			if o.round(time.Minute) == nil {
				t.Fatal("the line is not slow")
			}
			time.Sleep(23 * time.Hour)
		}
		o.link.SetCeilings(transport.Ceilings{})
		w.fatal(o.round(time.Minute))
		if st := o.stream.Status(); st.Guardian != "G" {
			t.Errorf("the backup is at %s now", st.Guardian)
		}
	})
}

// Asking for all files takes minutes here, and the office writes all the time.
func TestALongOfferGoesOnWhereItWas(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 0)
		o := w.office("O")
		const files = 1500
		for i := range files {
			o.attach(fmt.Append(nil, i))
		}
		o.ahead += 2 * time.Hour
		w.fatal(o.round(time.Hour))
		o.ahead += 7 * 24 * time.Hour
		o.link.SetCeilings(transport.Ceilings{All: 250}) // any slower, and the pause after 4 KiB counts as a stall
		done := make(chan error, 1)
		go func() { done <- o.round(time.Hour) }()
		for begun := o.now(); len(done) == 0; time.Sleep(time.Second) {
			if o.now().Sub(begun) > 30*time.Minute {
				t.Fatal("the offer does not end")
			}
			o.set("a", time.Now().String())
		}
		if st := o.stream.Status(); <-done != nil || st.Segments < 4 || o.now().Sub(st.Files) > 5*time.Minute {
			t.Errorf("%+v", st)
		}
	})
}
