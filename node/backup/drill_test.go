package backup_test

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"motcua/node/backup"
	"motcua/node/backup/restorecheck"
	"motcua/node/store"
	"motcua/replication/job"
)

// morning runs the drills of an office that is switched on for an hour, at eight on a day.
func (o *office) morning(day int) restorecheck.Record {
	d := &restorecheck.Checker{
		Dir: filepath.Join(o.dir, "drill"), Self: o.name, Resolver: o.w.book, Backup: o.stream, Store: o.store,
		Blobs: o.blobs, Options: store.Options{NoMerging: true}, Log: slog.New(slog.DiscardHandler),
		Now: func() time.Time { return time.Date(2027, 1, day, 1, 0, 0, 0, time.UTC) },
	}
	ctx, cancel := context.WithTimeout(o.w.t.Context(), 65*time.Minute)
	defer cancel()
	job.Run(ctx, d.Log, d.Jobs()...)
	if left, _ := os.ReadDir(d.Dir); len(left) > 0 {
		o.w.t.Errorf("the scratch folder has %v", left)
	}
	r, err := restorecheck.RecordOf(o.store)
	o.w.fatal(err)
	return r
}

func TestDrillsRunByThemselvesAndMendABrokenBackup(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o := w.keeper("G", 0), w.office("O")
		expect := func(day, held int, failed, putOff bool) {
			t.Helper()
			if r := o.morning(day); len(r.Reports) != held || r.Failed() != failed || (r.PutOff != "") != putOff {
				t.Fatalf("day %d: %+v", day, r)
			}
		}
		o.set("a", "first")
		w.fatal(o.round(time.Minute))
		expect(1, 0, false, false)
		expect(4, 1, false, false)
		expect(33, 1, false, false)
		w.net.Cut(o.addr)
		expect(34, 1, false, true)
		w.net.Heal(o.addr)
		segments, _ := filepath.Glob(filepath.Join(g.dir, "kept", "*", "segments", "*", "*"))
		b, err := os.ReadFile(segments[0])
		b[9] ^= 1
		w.fatal(errors.Join(err, os.WriteFile(segments[0], b, 0o600)))
		expect(35, 2, true, false)
		o.fresh = true
		w.fatal(o.round(time.Minute))
		expect(36, 3, false, false)
	})
}

func TestEachPointInTimeIsRestored(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 0)
		o, begun := w.office("O"), time.Now()
		states := map[time.Time]string{}
		for _, value := range []string{"a", "b", "c", "in another stream", "e"} {
			if len(value) > 1 {
				o.beginAnew()
			}
			time.Sleep(time.Minute)
			o.set("value", value)
			w.fatal(o.round(time.Minute))
			states[time.Now()] = w.rows(o.store)
		}
		m := o.burn()
		from := m.source(nil)
		from.At = begun
		if _, err := from.Fetch(t.Context()); !errors.Is(err, backup.ErrTooEarly) {
			t.Errorf("before the first: %v", err)
		}
		for at, want := range states {
			from.At = at
			found, err := from.Fetch(t.Context())
			w.fatal(err)
			into := m.opening()
			into.Store = filepath.Join(t.TempDir(), "store")
			_, err = into.Open(t.Context(), w.officials(found.Request))
			w.fatal(err)
			s, err := store.Open(into.Store, into.Options)
			w.fatal(err)
			if got := w.rows(s); got != want {
				t.Errorf("at %v: %q, want %q", at, got, want)
			}
			w.fatal(s.Close())
		}
	})
}

func TestAMachineThatIsOffAtNightLeavesADeadGuardian(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		dead, _, o := w.keeper("G", 0), w.keeper("H", 0), w.office("O")
		o.set("a", "first")
		w.fatal(o.round(time.Minute))
		dead.off()
		o.close()
		time.Sleep(73 * time.Hour)
		o.open()
		if o.round(time.Minute) == nil {
			t.Error("it leaves at once, though both may only have had a holiday")
		}
		time.Sleep(time.Hour)
		if err := o.round(time.Minute); err != nil || o.stream.Status().Guardian != "H" {
			t.Errorf("%+v: %v", o.stream.Status(), err)
		}
	})
}
