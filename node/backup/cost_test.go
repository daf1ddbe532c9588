package backup_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"motcua/node/store"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
)

// strict is a bucket that notes its requests. It fails the test if an object is written twice in a second.
type strict struct {
	*memory
	t *testing.T

	mu       sync.Mutex
	requests []string
	written  map[string]time.Time
	failing  string // the next object with this in its key is stored, and its answer is lost
}

func (w *world) strictStore() *strict {
	w.keepers = []replication.Name{"s3:main"}
	return &strict{memory: &memory{objects: map[string][]byte{}}, t: w.t, written: map[string]time.Time{}}
}

// note keeps the method, and the first name below the office's folder.
func (b *strict) note(method, key string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.requests = append(b.requests, method+" "+strings.Split(key, "/")[1])
}

func (b *strict) take() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	all := strings.Join(b.requests, ", ")
	b.requests = nil
	return all
}

func (b *strict) failNext(part string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.failing = part
}

func (b *strict) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	b.note("PUT", key)
	b.mu.Lock()
	defer b.mu.Unlock()
	if time.Since(b.written[key]) < time.Second {
		b.t.Errorf("%s is written twice in a second", path.Base(key))
	}
	b.written[key] = time.Now()

	err := b.memory.Put(ctx, key, r, size)
	if b.failing != "" && strings.Contains(key, b.failing) {
		b.failing = ""
		return errors.New("the answer is lost")
	}
	return err
}

func (b *strict) Get(ctx context.Context, key string, from int64) (io.ReadCloser, error) {
	b.note("GET", key)
	return b.memory.Get(ctx, key, from)
}

func (b *strict) Size(ctx context.Context, key string) (int64, error) {
	b.note("HEAD", key)
	return b.memory.Size(ctx, key)
}

func (b *strict) List(ctx context.Context, prefix, after string, each func(string, int64) bool) error {
	b.note("LIST", prefix)
	return b.memory.List(ctx, prefix, after, each)
}

func (b *strict) Delete(ctx context.Context, key string) error {
	b.note("DELETE", key)
	return b.memory.Delete(ctx, key)
}

// act stores something, and backs it up.
func (o *office) act() {
	o.w.t.Helper()
	o.set("act", string(noise(8)))
	o.w.fatal(o.round(time.Minute))
}

// syncsIn counts the syncs below a folder.
func syncsIn(t *testing.T, dir string) *atomic.Int64 {
	n := new(atomic.Int64)
	t.Cleanup(disk.Watch(dir, func(_ string, err error) error {
		n.Add(1)
		return err
	}))
	return n
}

// runJobs runs the office's jobs until the returned function is called.
func (o *office) runJobs() (stop func()) {
	store.CountWork(o.store, o.stream.Worked)
	ctx, cancel := context.WithCancel(o.w.t.Context())
	var running sync.WaitGroup
	running.Go(func() { job.Run(ctx, nil, o.stream.Jobs()...) })
	time.Sleep(10 * time.Second)

	return func() {
		cancel()
		running.Wait()
	}
}

func TestTheRequestsOfARound(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := w.strictStore()
		w.server("S1", b)
		o := w.office("O")
		o.paper(1000)
		o.act()

		const round = "GET heads, PUT segments, PUT streams"
		for _, step := range []struct {
			name, want string
			do         func()
		}{
			{"an action", round, o.act},
			{"the next at once", round, o.act},
			{"a document", round + ", GET drops, HEAD files, HEAD files, PUT files", func() { o.paper(1000); o.act() }},
			{"an action after a pause", round, func() { time.Sleep(10 * time.Minute); o.act() }},
			{"no news", "GET heads", func() { w.fatal(o.round(time.Minute)) }},
		} {
			b.take()
			step.do()
			if got := b.take(); got != step.want {
				t.Errorf("%s: %s, want %s", step.name, got, step.want)
			}
		}
	})
}

func TestTheSyncsOfARound(t *testing.T) {
	// Each of the two files is synced, and so is its folder.
	for name, target := range map[string]func(*world) (dir string){
		"node": func(w *world) string { return w.keeper("G", 0).dir },
		"folder": func(w *world) string {
			f := w.folder()
			w.storeIn(f)
			return string(f)
		},
	} {
		in(t, func(t *testing.T, w *world) {
			dir, o := target(w), w.office("O")
			o.act()
			segments, _ := filepath.Glob(filepath.Join(dir, "*", "segments"))
			more, _ := filepath.Glob(filepath.Join(dir, "kept", "*", "segments"))
			for i := range 256 { // as after some hundred rounds
				w.fatal(os.MkdirAll(filepath.Join(slices.Concat(segments, more)[0], fmt.Sprintf("%02x", i)), 0o700))
			}

			all, own := syncsIn(t, filepath.Dir(dir)), syncsIn(t, filepath.Join(o.dir, "backup"))
			o.set("act", "another")
			all.Store(0)
			w.fatal(o.round(time.Minute))
			if own.Load() != 2 || all.Load() != 6 {
				t.Errorf("%s: %d syncs, %d of them at the office; want 6 and 2", name, all.Load(), own.Load())
			}
		})
	}
}

func TestAnIdleOfficeRests(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := w.strictStore()
		w.server("S1", b)
		o := w.office("O")
		o.paper(1000)
		defer o.runJobs()()

		b.take()
		syncs := syncsIn(t, o.dir)
		time.Sleep(35 * time.Minute)
		if got := b.take(); got != "GET heads, GET heads, GET heads" {
			t.Errorf("requests in 35 minutes: %s", got)
		}
		if syncs.Load() > 0 {
			t.Errorf("syncs = %d, want none", syncs.Load())
		}
		if age := time.Since(o.stream.Status().Files); age > time.Minute+time.Second {
			t.Errorf("the backup is said to be %v old", age)
		}

		o.attach(noise(10))
		time.Sleep(time.Minute)
		if len(b.keys("/files/")) != 2 {
			t.Error("a document without a row has not left in a minute")
		}
	})
}

func TestAnActionLeavesAtOnceAndADraftInAMinute(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 0)
		o := w.office("O")
		o.set("a", "first")
		stop := o.runJobs()
		draft := func() {
			w.fatal(o.store.Update(t.Context(), func(tx *store.Tx) error {
				return tx.Drafts().Put(store.Draft{ID: "d", Account: "a", Body: noise(8)})
			}))
		}
		expect := func(after time.Duration, want uint64, what string) {
			t.Helper()
			time.Sleep(after)
			if got := o.stream.Status().Segments; got != want {
				t.Errorf("%s: segments = %d, want %d", what, got, want)
			}
		}

		o.set("a table that nobody has named", "an action")
		time.Sleep(100 * time.Millisecond)
		o.set("its answer", "done")
		expect(time.Second/2, 2, "an action with its answer")
		draft()
		expect(30*time.Second, 2, "a draft")
		expect(30*time.Second, 3, "a draft after a minute")

		draft()
		stop()
		w.fatal(o.stream.Flush(t.Context()))
		expect(0, 4, "a draft before a stop")
	})
}

// A power cut takes what was not synced: the progress, and the segment that waits.
func TestAPowerCutCostsNoStream(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, _ := w.streamed()
		cutPower := func() {
			o.harm("backup/progress", flipMiddle)
			o.harm("backup/segment", zero)
			o.restart()
		}
		cutPower()

		g.keep(1) // it is full
		o.set("a", "3")
		wantDenial(t, o.round(time.Minute), backupserver.Full)
		cutPower()

		g.keep(0)
		w.fatal(o.round(time.Minute))
		g.holds(1, 1)
		o.comesBackWhole("after the power cuts")
	})
}
