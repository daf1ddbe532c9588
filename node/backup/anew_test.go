package backup_test

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/machinekey"
	"motcua/node/store"
	"motcua/replication/replicationtest"
	"motcua/replication/transport"
)

const (
	megabit  = 125_000 // bytes a second
	history  = 6 << 20 // bytes of rows, which take 50 seconds at that rate
	promised = 10 * time.Second
)

const past store.Book[[]byte] = "test/past"

// erase deletes a row of the history.
func (o *office) erase(n int) {
	o.w.fatal(o.store.Update(o.w.t.Context(), func(t *store.Tx) error { return past.Delete(t, fmt.Sprint(n)) }))
}

// aged is an office with a history, a secret and a backup. Its connection and its target's carry 1 Mbit/s.
func (w *world) aged(g *machine) *office {
	o := w.office("O")
	for i := range history / (64 << 10) {
		put := func(t *store.Tx) error { return past.Put(t, fmt.Sprint(i), noise(64<<10)) }
		w.fatal(o.store.Update(w.t.Context(), put))
	}
	o.set("secret", "Bí Mật")
	o.paper(1000)
	w.fatal(o.round(time.Minute))

	w.net.SetWeather(replicationtest.Weather{Latency: 10 * time.Millisecond})
	o.link.SetCeilings(transport.Ceilings{All: megabit})
	g.link.SetCeilings(transport.Ceilings{All: megabit})
	return o
}

// night stops the node, and starts it again.
func (o *office) night() {
	o.restart()
	o.link.SetCeilings(transport.Ceilings{All: megabit})
	time.Sleep(time.Minute)
}

// actInTime stores a row and deletes another, and waits for as long as their backup may take.
func (o *office) actInTime(n int) {
	o.w.t.Helper()
	time.Sleep(time.Second)
	o.erase(n)
	o.set(fmt.Sprint("action ", n), string(noise(8000)))
	acted := time.Now().Truncate(time.Second)

	for o.stream.Status().Until.Before(acted) {
		if time.Since(acted) > promised {
			o.w.t.Fatalf("action %d has no backup: %+v", n, o.stream.Status())
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// live are the names and values that a store has. Unlike its rows, they say nothing of what was deleted.
func (w *world) live(s *store.Store) map[string]string {
	all := map[string]string{}
	w.fatal(store.ReadDump(strings.NewReader(w.rows(s)), func(e store.Entry) error {
		if e.Value != nil {
			all[e.Key] = string(e.Value)
		}
		return nil
	}))
	return all
}

// isLost checks that a restore has all that the office has now, and nothing else.
func (o *office) isLost() {
	w := o.w
	w.t.Helper()
	if len(o.copies) > 0 {
		w.t.Error("the folder passes for an old copy of itself")
	}

	want := w.live(o.store)
	back, found := o.burn().restore()
	if got := w.live(back.store); !maps.Equal(got, want) {
		w.t.Errorf("%s has %d rows, want the office's %d", found.Point, len(got), len(want))
	}
}

func (o *office) isClean() bool {
	clean, err := o.stream.Clean()
	o.w.fatal(err)
	return clean
}

// waiting is the first segment of the second stream.
func (o *office) waiting() []byte {
	b, _ := os.ReadFile(filepath.Join(o.dir, "backup", "move", "segment"))
	return b
}

func TestActionsAreBackedUpWhileAWholeBackupIsSentAndReadBack(t *testing.T) {
	for name, target := range map[string]func(*world) *machine{
		"node":   func(w *world) *machine { return w.keeper("G", 0) },
		"bucket": func(w *world) *machine { return w.server("S1", w.strictStore()) },
	} {
		t.Run(name, func(t *testing.T) {
			in(t, func(t *testing.T, w *world) {
				g := target(w)
				o := w.aged(g)
				stop := o.runJobs()
				sent, read := w.net.Sent(o.addr), w.net.Sent(g.addr)

				// A reader keeps the rewrite from ending.
				o.set("secret", "")
				actions, rewritten := 0, make(chan error)
				w.fatal(o.store.View(func(*store.Tx) error {
					go func() { rewritten <- o.store.Rewrite(t.Context()) }()
					for ; actions < 5; actions++ {
						o.actInTime(actions)
					}
					return nil
				}))
				w.fatal(<-rewritten)

				for ; !o.isClean(); actions++ {
					if actions > 90 {
						t.Fatalf("the backup does not become clean: %+v", o.stream.Status())
					}
					o.actInTime(actions)
				}
				stop()

				if sent = w.net.Sent(o.addr) - sent; sent < history*9/10 || sent > history*14/10 {
					t.Errorf("%d bytes were sent for %d, and %d actions", sent, history, actions)
				}
				if read = w.net.Sent(g.addr) - read; read < history*9/10 || read > history*14/10 {
					t.Errorf("%d bytes were read back for %d", read, history)
				}
				w.fatal(o.round(time.Minute))
				if o.finds() {
					t.Error("the secret is still in a backup")
				}
				o.isLost()
			})
		})
	}
}

func TestALossAtEachStageOfABeginningRestoresTheLastAction(t *testing.T) {
	for stage, reach := range map[string]func(*office){
		"after the rewrite":         func(*office) {},
		"during the first segment":  func(o *office) { o.move(20 * time.Second) },
		"before the second segment": (*office).sendFirstSegment,
		"after the change":          func(o *office) { o.w.fatal(o.move(time.Hour)) },
	} {
		t.Log(stage)
		in(t, func(t *testing.T, w *world) {
			o := w.aged(w.keeper("G", 0))
			o.act()
			o.erase(2) // the rewrite forgets this before a round has sent it
			o.destroy()
			o.fresh = false
			work := func(n int) {
				time.Sleep(time.Second)
				o.erase(n)
				o.set("action", fmt.Sprint(n))
				w.fatal(o.round(time.Minute))
			}

			work(0)
			time.Sleep(time.Second)
			reach(o)
			work(1)
			o.isLost()
		})
	}
}

// sendFirstSegment breaks a beginning off as soon as its first segment has arrived.
func (o *office) sendFirstSegment() {
	ctx, cancel := context.WithCancel(o.w.t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() { ended <- o.stream.Move(ctx) }()

	time.Sleep(10 * time.Second)
	o.set("meanwhile", string(noise(250_000)))
	for len(o.waiting()) > history/2 {
		time.Sleep(100 * time.Millisecond)
	}
	cancel()
	if <-ended == nil {
		o.w.t.Fatal("the beginning has ended")
	}
}

func TestABeginningSurvivesNightsAndRewrites(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g := w.keeper("G", 0)
		o := w.aged(g)
		o.stream.BeginAnew()

		var first []byte
		days, sent := 0, w.net.Sent(o.addr)
		for ; o.move(15*time.Second) != nil; days++ {
			if first == nil {
				first = o.waiting()
			}
			if !bytes.Equal(o.waiting(), first) || days > 5 {
				t.Fatalf("the beginning of day %d is another", days)
			}

			o.erase(days)
			o.destroy()
			o.fresh = false
			w.fatal(o.round(time.Minute))
			o.night()
		}

		if days < 3 {
			t.Errorf("days = %d, want at least 3", days)
		}
		if sent = w.net.Sent(o.addr) - sent; sent < history*9/10 || sent > history*115/100 {
			t.Errorf("%d bytes were sent for %d", sent, history)
		}
		w.fatal(o.round(time.Minute))
		o.waits("not complete yet") // its first segment has the secret
		o.isLost()
	})
}

func TestReadingBackSurvivesNightsAndIsNotRepeated(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g := w.keeper("G", 0)
		o := w.aged(g)
		o.destroy()
		w.fatal(o.round(time.Hour))
		w.keeper("H", 0).off() // it may have a backup too, so the purge never ends

		read := w.net.Sent(g.addr)
		for range 8 {
			ctx, cancel := context.WithTimeout(t.Context(), 15*time.Second)
			if o.stream.Forget(ctx) == nil {
				t.Fatal("the purge has ended")
			}
			cancel()
			o.night()
		}

		if read = w.net.Sent(g.addr) - read; read > history*12/10 {
			t.Errorf("%d bytes were read back for %d", read, history)
		}
		g.holds(1, 1)
	})
}

func TestTheStreamGoesOnUnderAnotherKey(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		o := w.aged(w.keeper("G", 0))
		id, err := machinekey.Generate()
		w.fatal(err)
		o.id = id
		w.book.Add(o.name, o.addr, id.Public())
		o.night()

		stop := o.runJobs()
		o.actInTime(0)
		if o.stream.Status().MovingTo != "G" {
			t.Error("no stream begins under the other key")
		}
		stop()
		o.isLost()
	})
}

func TestAStreamBeginsAnewWhenItsChangesOutweighIt(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o := w.keeper("G", 0), w.office("O")
		o.act()

		var segments []uint64
		for range 2 {
			for range 170 { // 33 MiB
				o.set("large", strings.Repeat("x", 200<<10))
				w.fatal(o.round(time.Minute))
			}
			w.fatal(o.move(time.Minute))
			segments = append(segments, o.stream.Status().Segments)
		}

		if want := []uint64{171, 1}; !slices.Equal(segments, want) {
			t.Errorf("segments = %v, want %v", segments, want)
		}
		g.holds(2, 0)
	})
}

// Release 0.6 takes a state with any further key for damaged.
func TestTheStateHasTheKeysOfRelease06(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		_, o, _ := w.guarded()
		o.destroy()
		w.fatal(o.round(time.Minute))

		var state map[int]cbor.Raw
		w.fatal(cbor.Unmarshal(read(w, filepath.Join(o.dir, "backup", "state")), &state))
		if last := slices.Max(slices.Collect(maps.Keys(state))); last != 18 {
			t.Errorf("the last key is %d, want 18", last)
		}
	})
}

func TestAStreamThatWouldLackADeletionEnds(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g := w.keeper("G", 0)
		o := w.aged(g)
		o.act()
		o.erase(0)
		o.destroy()
		o.fresh = false
		o.night()

		w.fatal(o.round(time.Hour))
		g.holds(2, 1)
		o.isLost()
	})
}

func TestABeginningThatCannotArriveGoesWithWhatWasDestroyed(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g := w.keeper("G", 0)
		o := w.aged(g)
		o.stream.BeginAnew()
		o.move(10 * time.Second)

		g.off()
		o.destroy()
		o.close()
		o.off()
		time.Sleep(73 * time.Hour)
		o.on()
		o.open()
		if o.move(time.Minute); len(o.waiting()) == 0 {
			t.Fatal("it is gone at once, though both may only have had a holiday")
		}

		time.Sleep(time.Hour)
		if o.move(time.Minute); len(o.waiting()) > 0 {
			t.Error("it is still there")
		}
	})
}
