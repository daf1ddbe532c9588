package backup_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/backup"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/replicationtest"
	"motcua/replication/transport"
)

func (o *office) rewrites() (done uint64, err error) {
	err = o.store.View(func(t *store.Tx) (err error) { _, done, err = t.Rewrites(); return err })
	return done, err
}

// paper is an attachment that the store names.
func (o *office) paper(size int) digest.Digest {
	name := o.attach(noise(size))
	o.w.fatal(o.store.Update(o.w.t.Context(), func(t *store.Tx) error { return t.HoldBlob(name, "dossier") }))
	return name
}

// destroy deletes the row "secret" and some papers, and rewrites the store.
func (o *office) destroy(papers ...digest.Digest) {
	for _, name := range papers {
		o.w.fatal(o.store.Update(o.w.t.Context(), func(t *store.Tx) error { return t.ReleaseBlob(name, "dossier") }))
		o.w.fatal(o.blobs.Remove(o.w.t.Context(), name))
	}
	o.set("secret", "")
	o.w.fatal(o.store.Rewrite(o.w.t.Context()))
	o.fresh = true
	time.Sleep(time.Second)
}

// guarded is an office whose guardian has a secret, a large paper to destroy and a small one to keep.
func (w *world) guarded() (g *machine, o *office, doomed digest.Digest) {
	g, o = w.keeper("G", 0), w.office("O")
	o.set("secret", "Nguyễn Thị Bí Mật")
	o.set("kept", "1")
	o.paper(1000)
	doomed = o.paper(300_000)
	w.fatal(o.round(time.Minute))
	return g, o, doomed
}

func (o *office) forget() error {
	ctx, cancel := context.WithTimeout(o.w.t.Context(), 5*time.Minute)
	defer cancel()
	return o.stream.Forget(ctx)
}

// waits checks that the backup is not clean, and that the status says why.
func (o *office) waits(why string) {
	o.w.t.Helper()
	err := o.forget()
	clean, _ := o.stream.Clean()
	if stale := o.stream.Status().Stale; err == nil || clean || !strings.Contains(stale, why) {
		o.w.t.Fatalf("want it to wait with %q: clean %v, status %q, error %v", why, clean, stale, err)
	}
}

func (o *office) becomesClean() {
	o.w.t.Helper()
	o.w.fatal(o.forget())
	if clean, err := o.stream.Clean(); !clean || o.stream.Status().Stale != "" {
		o.w.t.Fatalf("not clean: %q, %v", o.stream.Status().Stale, err)
	}
}

// holds checks how many streams and attachments stay on a guardian's disk once the dropped ones have expired.
func (m *machine) holds(streams, files int) {
	m.w.t.Helper()
	m.expire()
	s, _ := filepath.Glob(filepath.Join(m.dir, "kept/*/streams/*"))
	f, _ := filepath.Glob(filepath.Join(m.dir, "kept/*/files/*/*"))
	if len(s) != streams || len(f) != files {
		m.w.t.Fatalf("%s has %d streams and %d files, want %d and %d", m.name, len(s), len(f), streams, files)
	}
}

// bytes is what a guardian keeps on its disk once what was dropped has expired.
func (m *machine) bytes() (n int64) {
	m.expire()
	m.w.fatal(filepath.WalkDir(filepath.Join(m.dir, "kept"), func(_ string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		info, err := e.Info()
		n += info.Size()
		return err
	}))
	return n
}

// finds tells whether any stream that the office can open has the secret.
func (o *office) finds() (found bool) {
	o.w.fatal(o.stream.Search(o.w.t.Context(), func(dump io.Reader) error {
		b, err := io.ReadAll(dump)
		found = found || strings.Contains(string(b), "Bí Mật")
		return err
	}, func() bool { return false }))
	return found
}

func TestTheGuardianForgetsWhatWasDestroyed(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, doomed := w.guarded()
		o.becomesClean()
		for _, dir := range []string{"parts", "damaged", "segments/zz"} { // what accidents have left
			folders, _ := filepath.Glob(filepath.Join(g.dir, "kept/*"))
			w.fatal(os.MkdirAll(filepath.Join(folders[0], dir), 0o700))
			w.fatal(os.WriteFile(filepath.Join(folders[0], dir, "left"), noise(100_000), 0o600))
		}
		g.off()
		g.on()
		kept := g.keep(0)
		o.restart()
		o.destroy(doomed)
		o.waits("not complete yet")
		if err := o.stream.Replay(t.Context(), func(io.Reader, uint64) error { return nil }); err == nil {
			t.Error("a repair may take rows from the stream that has the destroyed ones")
		}
		w.fatal(o.round(time.Minute))
		if g.holds(2, 2); !o.finds() {
			t.Fatal("the secret is gone before the fresh stream was read back")
		}
		o.becomesClean()
		g.holds(1, 1)
		list, err := kept.Kept([]replication.Name{"O"})
		if w.fatal(err); o.finds() || g.bytes() > 20_000 || list[0].Bytes != g.bytes() {
			t.Errorf("secret found: %v; %d bytes on the disk, %d counted", o.finds(), g.bytes(), list[0].Bytes)
		}
		o.comesBackWhole("after the guardian forgot")
	})
}

func TestASegmentThatWaitsGoesWithoutTheGuardian(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o := w.keeper("G", 10_000), w.office("O")
		o.set("secret", "Bí Mật"+string(noise(60_000)))
		waiting := filepath.Join(o.dir, "backup", "segment")
		if err := o.round(time.Minute); err == nil || len(read(w, waiting)) == 0 {
			t.Fatal("no segment waits")
		}
		w.net.Cut(g.addr)
		o.destroy()
		o.round(time.Second)
		if _, err := os.Stat(waiting); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("the segment is still there: %v", err)
		}
		w.net.Heal(g.addr)
		w.fatal(o.round(time.Minute))
		g.holds(1, 0) // the stream that had nothing serves again
		if o.finds() {
			t.Error("the secret was streamed after its destruction")
		}
	})
}

func TestNothingGoesBeforeTheFreshBackupIsWhole(t *testing.T) {
	for why, harm := range map[string]func(*machine, *office) (mend func()){
		"does not restore": func(g *machine, o *office) func() {
			paths, _ := filepath.Glob(filepath.Join(g.dir, "kept/*/segments/*/*"))
			for _, path := range paths {
				g.harm(strings.TrimPrefix(path, g.dir), flipMiddle)
			}
			return func() {}
		},
		"it lacks file": func(g *machine, o *office) func() {
			time.Sleep(61 * time.Minute) // until the papers count as given
			o.w.fatal(o.round(time.Minute))
			o.w.fatal(o.store.Blobs(func(name digest.Digest) error {
				paths, _ := filepath.Glob(filepath.Join(g.dir, "kept/*/files/*", name.String()))
				return os.Remove(paths[0])
			}))
			return func() {}
		},
		"repaired or settled": func(_ *machine, o *office) func() {
			change := func(f func(*store.Tx) error) { o.w.fatal(o.store.Update(o.w.t.Context(), f)) }
			change(func(t *store.Tx) error {
				return t.NoteDamage(damage.Damage{Kind: damage.Events, Key: "chain", Since: time.Now()})
			})
			return func() { change(func(t *store.Tx) error { return t.MendDamage(damage.Events, "chain", time.Now()) }) }
		},
		"waits for its upgrade": func(g *machine, _ *office) func() {
			g.link.Handle(backupserver.ForgetProtocol, transport.Known, nil)
			return func() { g.keep(0) }
		},
	} {
		in(t, func(t *testing.T, w *world) {
			g, o, doomed := w.guarded()
			o.destroy(doomed)
			w.fatal(o.round(time.Minute))
			mend := harm(g, o)
			before := g.bytes()
			if o.waits(why); g.bytes() != before {
				t.Errorf("%s: the guardian had %d bytes, and has %d", why, before, g.bytes())
			}
			mend()
			o.fresh = true
			w.fatal(o.round(time.Minute))
			o.becomesClean()
			g.holds(1, 1)
			o.comesBackWhole(why)
		})
	}
}

// TestKilledWhileForgetting: either machine is switched off at any moment. The guardian always has a stream with a
// segment and the paper that is kept, and in the end nothing else.
func TestKilledWhileForgetting(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, doomed := w.guarded()
		o.destroy(doomed)
		w.fatal(o.round(time.Minute))
		w.net.SetWeather(replicationtest.Weather{Latency: 40 * time.Millisecond})
		for i, clean := 1, false; !clean; i++ {
			ctx, cancel := context.WithTimeout(t.Context(), time.Duration(i)*130*time.Millisecond)
			clean = o.stream.Forget(ctx) == nil
			cancel()
			g.off()
			g.on()
			g.keep(0)
			o.restart()
			if err := o.stream.Replay(t.Context(), func(io.Reader, uint64) error { return nil }); err != nil || i > 60 {
				t.Fatalf("after kill %d: %v", i, err)
			}
		}
		g.holds(1, 1)
		o.comesBackWhole("after the kills")
	})
}

func TestAMachineThatLacksWorkWipesNoBackupOfIt(t *testing.T) {
	for name, replace := range map[string]func(*office) *office{
		"an old disk": func(o *office) *office {
			old := o.w.t.TempDir()
			o.close()
			o.w.fatal(os.CopyFS(old, os.DirFS(o.dir)))
			o.w.fatal(os.Chmod(filepath.Join(old, "store", "store.key"), 0o600))
			o.open()
			o.set("kept", "later work")
			o.w.fatal(o.round(time.Minute))
			o.close()
			o.dir = old
			o.open()
			return o
		},
		"an empty machine": func(o *office) *office { return o.burn().empty() },
		"a restored empty machine": func(o *office) *office {
			time.Sleep(time.Minute)
			o = o.burn().empty()
			o.set("a", "1")
			o.w.fatal(o.round(time.Minute))
			back, _ := o.burn().restore()
			return back
		},
	} {
		in(t, func(t *testing.T, w *world) {
			g, o, _ := w.guarded()
			first, _ := filepath.Glob(filepath.Join(g.dir, "kept/*/streams/*"))
			o = replace(o)
			for range 6 { // more streams than a guardian keeps
				o.destroy()
				w.fatal(o.round(time.Minute))
				o.waits("work that this machine may lack")
				g.holds(2, 2)
			}
			if _, err := os.Stat(first[0]); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			w.fatal(o.stream.GiveUp(t.Context(), "O"))
			o.becomesClean()
			g.expire()
			if _, err := os.Stat(first[0]); err == nil {
				t.Errorf("%s: the backup that was given up is there", name)
			}
		})
	}
}

func (m *machine) empty() *office {
	o := &office{machine: m}
	o.open()
	m.w.t.Cleanup(func() { o.close() })
	return o
}

// TestARestoredMachineFinishesTheForgetting, and keeps its history where there is nothing to forget.
func TestARestoredMachineFinishesTheForgetting(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, doomed := w.guarded()
		o.destroy(doomed)
		w.fatal(o.round(time.Minute))
		o, _ = o.burn().restore()
		w.fatal(o.blobs.Remove(t.Context(), doomed)) // the sweep: nothing names it
		time.Sleep(time.Minute)
		w.fatal(o.round(time.Minute))
		o.becomesClean()
		g.holds(1, 1)
		w.fatal(o.round(time.Minute))
		o, _ = o.burn().restore()
		w.fatal(o.round(time.Minute))
		o.becomesClean()
		g.holds(2, 1)
	})
}

func TestFormerGuardiansForget(t *testing.T) {
	for _, revoked := range []bool{false, true} {
		in(t, func(t *testing.T, w *world) {
			g, o, doomed := w.guarded()
			w.keepers = nil // the office is put below another
			h := w.keeper("H", 0)
			w.fatal(o.round(time.Minute))
			g.off()
			o.destroy(doomed)
			if err := o.round(time.Minute); !strings.Contains(fmt.Sprint(err), "free the former") {
				t.Fatalf("the fresh backup: %v", err)
			}
			o.waits("backup target G of O")
			if h.holds(1, 1); revoked {
				w.book.Revoke("G", time.Now())
				o.becomesClean()
				return
			}
			g.on()
			g.former = true
			g.keep(0)
			time.Sleep(time.Minute)
			if o.becomesClean(); g.bytes() != 0 {
				t.Errorf("the former guardian keeps %d bytes", g.bytes())
			}
		})
	}
}

func TestTheBackupOfAClosedOffice(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, doomed := w.guarded()
		heir, other := w.office("heir"), w.office("other")
		closed := backup.Closed{Office: "O", Guardians: w.keepers}
		heir.closed, other.closed = []backup.Closed{closed}, []backup.Closed{closed}
		destroy := func(o *office, inherited bool) {
			if inherited {
				o.closed[0].Destroyed = time.Now()
			}
			o.destroy()
			w.fatal(o.round(time.Minute))
		}
		destroy(heir, false)
		heir.becomesClean()
		destroy(heir, true)
		heir.waits("forget-backup --of O")

		o.destroy(doomed) // its node still runs
		w.fatal(o.round(time.Minute))
		o.becomesClean()
		heir.becomesClean()

		destroy(heir, true)
		refused := func(o *office, of replication.Name, why string) {
			t.Helper()
			if err := o.stream.GiveUp(t.Context(), of); !strings.Contains(fmt.Sprint(err), why) {
				t.Errorf("%s gives up the backup of %s: %v, want %q", o.name, of, err, why)
			}
		}
		refused(heir, "O", "revokes its key")
		refused(heir, "other", "no closed office")
		w.book.Revoke("O", time.Now())
		destroy(other, false)
		refused(other, "O", string(backupserver.NotServed))
		g.holds(3, 1)
		w.fatal(heir.stream.GiveUp(t.Context(), "O"))
		heir.becomesClean()
		g.holds(2, 0)
	})
}

func TestAGuardianRefusesAnOrderThatIsOutOfDate(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, doomed := w.guarded()
		send := func(order backupserver.Order) (backupserver.Holding, error) {
			order.Office = "O"
			return order.Send(t.Context(), o.link, "G")
		}
		early, err := send(backupserver.Order{})
		w.fatal(err)
		o.set("kept", "2")
		w.fatal(o.round(time.Minute))
		o.destroy()
		w.fatal(o.round(time.Minute))
		has, err := send(backupserver.Order{})
		w.fatal(err)
		fresh, ahead, forked := has.Heads[0], has.Heads[0], has.Heads[0]
		ahead.Number++
		forked.ID[0]++
		for name, order := range map[string]backupserver.Order{
			"a stream that has gone on":   {Keep: &fresh, Streams: early.Heads},
			"the stream to keep":          {Keep: &fresh, Streams: has.Heads},
			"more than it has to keep":    {Keep: &ahead, Streams: has.Heads[1:]},
			"another head to keep":        {Keep: &forked, Streams: has.Heads[1:]},
			"a file of an older stream":   {Keep: &fresh, Files: []digest.Digest{doomed}},
			"a file, and keeping nothing": {Files: []digest.Digest{doomed}},
		} {
			if _, err := send(order); err == nil || g.bytes() != has.Bytes {
				t.Errorf("%s: %v; %d bytes of %d are left", name, err, g.bytes(), has.Bytes)
			}
		}
	})
}

func TestStreamsWithoutASegmentPushNoBackupOut(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, _ := w.guarded()
		want := w.rows(o.store)
		g.keep(1) // it is full
		for range 6 {
			time.Sleep(time.Minute)
			w.fatal(backup.Moved(filepath.Join(o.dir, "backup"), time.Time{})) // it has no stream to go on with
			if o.round(time.Minute) == nil {
				t.Fatal("a full guardian takes a segment")
			}
		}
		g.holds(4, 2)
		if back, _ := o.burn().restore(); w.rows(back.store) != want {
			t.Error("the backup is not the one that was whole")
		}
	})
}

// versioned is a bucket that tells whether it keeps versions.
type versioned struct {
	memory
	keeps atomic.Bool
}

func (v *versioned) KeepsVersions(context.Context) (bool, error) { return v.keeps.Load(), nil }

func TestABucketWithVersionsHasNotForgotten(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := &versioned{objects: map[string][]byte{}}
		w.server("S1", b)
		w.choose("s3:main")
		w.keepers = []replication.Name{"s3:main"}
		o := w.office("O")
		for _, keeps := range []bool{false, true} {
			b.keeps.Store(keeps)
			time.Sleep(2 * time.Hour)
			o.set("secret", fmt.Sprint("Bí Mật ", keeps))
			w.fatal(o.round(time.Hour))
			if got := o.stream.Status().KeepsVersions; got != keeps {
				t.Errorf("KeepsVersions = %v, want %v", got, keeps)
			}
		}
		o.destroy()
		w.fatal(o.round(time.Hour))
		o.waits("keeps versions")
		o.waits("keeps versions")
		if o.finds() {
			t.Error("the older stream is not deleted")
		}
		b.keeps.Store(false)
		o.becomesClean()
	})
}
