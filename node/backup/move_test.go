package backup_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/node/backup"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/replicationtest"
)

// choose has the province name a guardian. Offices that are opened afterwards move their backups.
func (w *world) choose(name replication.Name) { w.chosen = name }

func (w *world) wanted() func(replication.Name) replication.Name {
	if w.chosen == "" {
		return nil
	}
	return func(present replication.Name) replication.Name {
		if present == w.chosen {
			return ""
		}
		return w.chosen
	}
}

func (w *world) via(replication.Name) []replication.Name { return w.servers }

func (o *office) move(within time.Duration) error {
	ctx, cancel := context.WithTimeout(o.w.t.Context(), within)
	defer cancel()
	return o.stream.Move(ctx)
}

// settle ends a move, and has the former guardian freed.
func (o *office) settle() {
	o.w.t.Helper()
	o.w.fatal(o.move(time.Hour))
	time.Sleep(time.Minute)
	o.w.fatal(errors.Join(o.round(time.Hour), o.move(time.Hour)))
}

// TestAMoveLeavesNoGap: the office is killed again and again while its backup moves, and works in between. The
// guardian that it names always has its last work and all papers.
func TestAMoveLeavesNoGap(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.choose("G")
		g, o, _ := w.guarded()
		h := w.keeper("H", 0)
		w.choose("H")
		w.net.SetWeather(replicationtest.Weather{Latency: 40 * time.Millisecond})
		kills := 0
		for ; g.bytes() > 0; kills++ {
			err := o.move(time.Duration(kills+1) * 300 * time.Millisecond)
			o.restart()
			time.Sleep(time.Minute)
			o.set("work", fmt.Sprint(kills))
			w.fatal(o.round(time.Hour))
			if papers, _ := o.stream.Papers(t.Context()); len(papers) != 2 || kills > 40 {
				t.Fatalf("after kill %d there are %d papers: %v", kills, len(papers), err)
			}
		}
		if s := o.stream.Status(); kills < 3 || s.Guardian != "H" || s.MovingTo != "" || len(o.copies) > 0 {
			t.Errorf("after %d kills: %+v, old copies %v", kills, s, o.copies)
		}
		h.holds(1, 2)
		want := w.rows(o.store)
		if back, f := o.burn().restore(); f.Files != 2 || w.rows(back.store) != want {
			t.Errorf("restored with %d papers, or other rows", f.Files)
		}
	})
}

func TestAMoveThatCannotEndLeavesTheBackupWhereItIs(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.choose("G")
		g, o, _ := w.guarded()
		h := w.keeper("H", 100_000)
		w.choose("H")
		if o.move(time.Hour); !strings.Contains(o.stream.Status().MoveProblem, "has space for") || h.bytes() > 0 {
			t.Errorf("%+v", o.stream.Status())
		}
		h.keep(400_000)
		o.paper(200_000) // since the room was measured
		w.fatal(o.round(time.Hour))
		if err := o.move(time.Hour); err == nil || o.stream.Status().Guardian != "G" || h.bytes() == 0 {
			t.Fatalf("%+v: %v", o.stream.Status(), err)
		}
		w.choose("G")
		if o.settle(); h.bytes() > 0 {
			t.Errorf("the guardian that was given up keeps %d bytes", h.bytes())
		}
		g.holds(1, 3)
	})
}

func TestARestoreDuringAMoveHasAllPapers(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.choose("G")
		_, o, _ := w.guarded()
		o.paper(400_000) // since the room was measured
		w.fatal(o.round(time.Hour))
		w.keeper("H", 500_000)
		w.choose("H")
		time.Sleep(time.Minute)
		if o.move(time.Hour) == nil {
			t.Fatal("it has moved to a guardian that is too small")
		}
		if _, f := o.burn().restore(); f.Guardian != "H" || f.Files != 3 {
			t.Errorf("%d papers from %s", f.Files, f.Guardian)
		}
	})
}

func TestAnOfficeThatHasMovedKeepsItsGuardianUntilTheNextIsWhole(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.choose("G")
		g, o, _ := w.guarded()
		w.keepers = nil
		h := w.keeper("H", 0)
		w.choose("H")
		o.close()
		w.fatal(backup.Moved(o.dir+"/backup", time.Now()))
		o.open()
		time.Sleep(2 * time.Minute)
		if w.fatal(o.round(time.Hour)); o.stream.Status().Guardian != "G" {
			t.Errorf("%+v", o.stream.Status())
		}
		if o.settle(); g.bytes() > 0 {
			t.Errorf("the former guardian keeps %d bytes", g.bytes())
		}
		h.holds(1, 2)
	})
}

func TestFullInSoManyDays(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 5_000_000)
		o := w.office("O")
		for day, size := range []int{0, 1_000_000, 100_000, 100_000, 100_000, 100_000} {
			if s := o.stream.Status(); day < 4 && s.FullIn != nil {
				t.Errorf("a forecast on day %d", day)
			}
			o.paper(size + 1)
			w.fatal(o.round(time.Hour))
			o.close()
			o.off()
			time.Sleep(24 * time.Hour)
			o.on()
			o.open()
		}
		// About 3.5 MB are left. The day of the large paper is no trend.
		if s := o.stream.Status(); s.FullIn == nil || *s.FullIn < 30 || *s.FullIn > 36 {
			t.Errorf("%+v", s)
		}
		o.paper(4_000_000)
		if err, s := o.round(time.Hour), o.stream.Status(); err == nil || s.FullIn == nil || *s.FullIn != 0 {
			t.Errorf("when it is full: %+v", s)
		}
	})
}

func TestSegmentsAreCompressed(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o := w.keeper("G", 0), w.office("O")
		o.set("long", strings.Repeat("Hồ sơ đã tiếp nhận. ", 8000))
		o.paper(10)
		if w.fatal(o.round(time.Minute)); g.bytes() > 20_000 {
			t.Errorf("the guardian keeps %d bytes", g.bytes())
		}
		o.comesBackWhole("compressed")
	})
}

// memory is a bucket.
type memory struct {
	sync.Mutex
	objects map[string][]byte
}

func (m *memory) Put(_ context.Context, key string, r io.Reader, _ int64) (err error) {
	m.Lock()
	defer m.Unlock()
	m.objects[key], err = io.ReadAll(r)
	return err
}

func (m *memory) Get(_ context.Context, key string, from int64) (io.ReadCloser, error) {
	b, ok := m.all()[key]
	if !ok {
		return nil, fs.ErrNotExist
	}
	return io.NopCloser(bytes.NewReader(b[from:])), nil
}

func (m *memory) Size(_ context.Context, key string) (int64, error) {
	b, ok := m.all()[key]
	if !ok {
		return 0, fs.ErrNotExist
	}
	return int64(len(b)), nil
}

func (m *memory) List(_ context.Context, prefix, after string, each func(string, int64) bool) error {
	all := m.all()
	for _, key := range slices.Sorted(maps.Keys(all)) {
		if strings.HasPrefix(key, prefix) && key > after && !each(key, int64(len(all[key]))) {
			break
		}
	}
	return nil
}

func (m *memory) Delete(_ context.Context, key string) error {
	m.Lock()
	defer m.Unlock()
	delete(m.objects, key)
	return nil
}

func (m *memory) all() map[string][]byte {
	m.Lock()
	defer m.Unlock()
	return maps.Clone(m.objects)
}

func (m *memory) keys(part string) []string {
	all := slices.Collect(maps.Keys(m.all()))
	return slices.DeleteFunc(all, func(k string) bool { return !strings.Contains(k, part) })
}

// server is a machine through which a bucket is reached.
func (w *world) server(name replication.Name, b backupserver.Bucket) *machine {
	m := w.machine(name)
	_, err := m.keyFile().Take(w.key)
	w.fatal(err)
	m.serveStore(b)
	w.servers = append(w.servers, name)
	return m
}

// serveStore begins with nothing in memory.
func (m *machine) serveStore(b backupserver.Bucket) {
	m.stores = backupserver.OpenStores(backupserver.Config{
		Dir: m.dir + "/kept", Link: m.link, Resolver: m.w.book, Key: m.keyFile(), Reserve: 1, Now: m.clock,
		Serves: func(replication.Name) bool { return true }, Self: m.name,
	}, func(replication.Name) (backupserver.Bucket, error) { return b, nil })

	var err error
	m.kept, err = m.stores.Guardian("s3:main")
	m.w.fatal(err)
}

func TestAStoreDoesWhatAGuardianDoes(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := &memory{objects: map[string][]byte{}}
		first := w.server("S1", b)
		second := w.server("S2", b)
		w.choose("s3:main")
		w.keepers = []replication.Name{"s3:main"}
		o := w.office("O")
		o.set("secret", "Nguyễn Thị Bí Mật")
		kept, doomed := o.paper(1000), o.paper(300_000)
		if w.fatal(o.round(time.Hour)); first.bytes() > 0 || !o.finds() {
			t.Errorf("the server keeps %d bytes, or the store lacks the rows", first.bytes())
		}

		first.off()
		w.fatal(b.Delete(t.Context(), b.keys("/heads")[0]))
		o.set("later", "through the second server")
		if w.fatal(o.round(time.Hour)); o.stream.Status().Segments != 2 {
			t.Errorf("the stream has not gone on: %+v", o.stream.Status())
		}

		key := b.keys(kept.String())[0]
		size := int64(len(b.all()[key]))
		w.fatal(b.Put(t.Context(), key, bytes.NewReader(noise(int(size))), size))
		paper := backupserver.File{Name: kept, Size: size}
		if err := o.stream.CheckPaper(t.Context(), paper); !errors.Is(err, backup.ErrBroken) {
			t.Errorf("a damaged paper: %v", err)
		}
		w.fatal(errors.Join(o.round(time.Hour), o.stream.CheckPaper(t.Context(), paper)))

		o.destroy(doomed)
		w.fatal(o.round(time.Hour))
		o.becomesClean()
		second.expire()
		if o.finds() || len(b.keys("/files/")) != 1 || len(b.keys("/segments/")) != 1 || len(b.keys("/streams/")) != 2 {
			t.Errorf("after a destruction: %v", b.keys(""))
		}

		want := w.rows(o.store)
		w.fatal(o.round(time.Hour))
		o, f := o.burn().restore()
		if f.Files != 1 || w.rows(o.store) != want {
			t.Errorf("restored with %d papers, or other rows", f.Files)
		}
		time.Sleep(time.Minute)
		w.fatal(o.round(time.Hour))
		g := w.keeper("G", 0)
		w.choose("G")
		o.settle()
		second.expire()
		if len(b.all()) > 0 {
			t.Errorf("the store that was let go keeps %v", b.keys(""))
		}
		g.holds(1, 1)
	})
}
