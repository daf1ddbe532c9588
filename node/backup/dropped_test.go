package backup_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory/server/s3"
	"motcua/node/backup"
	"motcua/node/store/blob"
	"motcua/replication"
	"motcua/replication/backupserver"
)

func (m *machine) clock() time.Time {
	return time.Now().Add(time.Duration(m.skew.Load()))
}

// expire lets 30 days pass on a guardian's clock.
func (m *machine) expire() { m.expireAfter(backupserver.Grace) }

func (m *machine) expireAfter(d time.Duration) {
	m.skew.Add(int64(d))
	m.w.fatal(m.kept.Expire(m.w.t.Context(), []replication.Name{"O", "heir", "other"}))
}

func (w *world) storeIn(b backupserver.Bucket) *machine {
	w.keepers = []replication.Name{"s3:main"}
	return w.server("S1", b)
}

func (w *world) folder() s3.Folder {
	f := s3.Folder(w.t.TempDir())
	w.fatal(f.Mark())
	return f
}

// atEachTarget runs a test with an office that has backed up a row and a document to a node, a bucket and a folder.
func atEachTarget(t *testing.T, test func(t *testing.T, target *machine, o *office, paper digest.Digest)) {
	for name, target := range map[string]func(*world) *machine{
		"node":   func(w *world) *machine { return w.keeper("G", 0) },
		"bucket": func(w *world) *machine { return w.storeIn(&memory{objects: map[string][]byte{}}) },
		"folder": func(w *world) *machine { return w.storeIn(w.folder()) },
	} {
		t.Run(name, func(t *testing.T) {
			in(t, func(t *testing.T, w *world) {
				g, o := target(w), w.office("O")
				o.set("a", "honest work")
				paper := o.paper(1000)
				w.fatal(o.round(time.Minute))
				test(t, g, o, paper)
			})
		})
	}
}

func (o *office) order(order backupserver.Order) backupserver.Holding {
	o.w.t.Helper()
	order.Office = o.name
	h, err := backupserver.Route{Link: o.link, Via: o.w.via}.Send(o.w.t.Context(), o.w.keepers[0], order)
	o.w.fatal(err)
	return h
}

func (o *office) dropAll() {
	o.order(backupserver.Order{Streams: o.order(backupserver.Order{}).Heads, Tidy: true})
}

func (o *office) session() *backupserver.Session {
	c, err := backupserver.Route{Link: o.link, Via: o.w.via}.Dial(o.w.t.Context(), o.w.keepers[0])
	o.w.fatal(err)
	return c
}

func (o *office) signed(label string, v any) signed.Record {
	b, err := cbor.Marshal(v)
	o.w.fatal(err)
	r, err := signed.SignOne(o.id.Sign, label, b)
	o.w.fatal(err)
	return r
}

func wantDenial(t *testing.T, err error, want backupserver.Denial) {
	t.Helper()
	if denied, ok := errors.AsType[*backupserver.Denied](err); !ok || denied.Why != want {
		t.Errorf("error = %v, want %s", err, want)
	}
}

// restoreChosen is restore to a time or a point.
func (m *machine) restoreChosen(at time.Time, point string) *office {
	blobs, err := blob.Open(filepath.Join(m.dir, "blobs"))
	m.w.fatal(err)
	from := m.source(blobs)
	from.At = at
	from.Point = point
	f, err := from.Fetch(m.w.t.Context())
	m.w.fatal(errors.Join(err, blobs.Close()))

	_, err = m.opening().Open(m.w.t.Context(), m.w.officials(f.Request))
	m.w.fatal(err)
	return m.empty()
}

func TestADroppedBackupRestoresUntilItsLastDay(t *testing.T) {
	atEachTarget(t, func(t *testing.T, g *machine, o *office, _ digest.Digest) {
		w := o.w
		want := w.rows(o.store)
		head := o.order(backupserver.Order{}).Heads[0]
		o.dropAll()

		c := o.session()
		again := o.signed(backupserver.StartLabel, backupserver.Start{Version: 1, Office: o.name, Stream: head.Stream})
		wantDenial(t, c.Start(again), backupserver.OutOfTurn)
		c.Close()

		g.expireAfter(backupserver.Grace - time.Hour)
		back, found := o.burn().restore()
		if w.rows(back.store) != want || found.Files != 1 {
			t.Errorf("restored with %d documents, or other rows", found.Files)
		}

		g.expireAfter(time.Hour)
		if left := back.order(backupserver.Order{}).Bytes; left != 0 {
			t.Errorf("%d bytes are left after 30 days", left)
		}
	})
}

func TestFurtherStreamsAndOrdersDestroyNothing(t *testing.T) {
	atEachTarget(t, func(t *testing.T, g *machine, o *office, paper digest.Digest) {
		w := o.w
		want, before := w.rows(o.store), time.Now()
		o.set("a", "ransom")
		for range 5 {
			time.Sleep(time.Minute)
			o.beginAnew()
			w.fatal(o.round(time.Minute))
		}
		heads := o.order(backupserver.Order{}).Heads
		o.order(backupserver.Order{Keep: &heads[0], Streams: heads[1:], Files: []digest.Digest{paper}, Tidy: true})

		back := o.burn().restoreChosen(before, "")
		if w.rows(back.store) != want {
			t.Error("the rows are not those of before")
		}

		// The restored office needs the document again, so it does not expire.
		time.Sleep(time.Minute)
		w.fatal(back.round(time.Minute))
		g.expire()
		if _, found := back.burn().restore(); found.Files != 1 {
			t.Errorf("documents = %d, want 1", found.Files)
		}
	})
}

func TestASegmentIsRestoredWhateverTimeTheNextClaims(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		_, o, first := w.streamed() // both segments have the same time
		stream := o.order(backupserver.Order{}).Heads[0].Stream
		m := o.burn()

		from := m.source(nil)
		from.Point = fmt.Sprintf("%x:3", stream)
		if _, err := from.Fetch(t.Context()); !errors.Is(err, backup.ErrNoPoint) {
			t.Errorf("a segment that is not there: %v", err)
		}
		if back := m.restoreChosen(time.Time{}, fmt.Sprintf("%x:1", stream)); w.rows(back.store) != first {
			t.Error("the rows are not those of the first segment")
		}
	})
}

func TestWhatIsDroppedDoesNotGiveWayToTheQuota(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, _ := w.guarded()
		g.keep(400_000)
		o.dropAll()
		o.paper(200_000)
		wantDenial(t, o.round(time.Minute), backupserver.Full)
	})
}

func TestASecondServerOverwritesNoRecord(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := &memory{objects: map[string][]byte{}}
		w.storeIn(b)
		o := w.office("O")
		o.set("a", "1")
		w.fatal(o.round(time.Minute))

		stale := o.session()
		defer stale.Close()
		heads, _, err := stale.Heads(nil)
		w.fatal(err)
		records, err := stale.Read(backupserver.Place{Stream: heads[0].Stream, Number: 1})
		w.fatal(err)

		w.servers = nil
		w.server("S2", b)
		o.set("a", "2")
		w.fatal(o.round(time.Minute))
		key := b.keys("/000000000002")[0]
		want := b.all()[key]

		other, err := backupserver.ReadSegment(records[0])
		w.fatal(err)
		other.Number = 2
		other.Prev = heads[0].ID
		wantDenial(t, stale.Append(o.signed(backupserver.SegmentLabel, other)), backupserver.OutOfTurn)
		if !bytes.Equal(b.all()[key], want) {
			t.Error("the record is replaced")
		}
	})
}

func TestTheOfficeKnowsWhenTheLastCopyGoes(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		g, o, doomed := w.guarded()
		o.destroy(doomed)
		w.fatal(o.round(time.Minute))
		o.becomesClean()

		told, err := o.stream.LastCopy()
		w.fatal(err)
		kept, err := g.kept.Kept([]replication.Name{o.name})
		w.fatal(err)
		for _, at := range []time.Time{told, kept[0].DroppedUntil} {
			if (time.Until(at) - backupserver.Grace).Abs() > time.Minute {
				t.Errorf("the last copy goes in %v, want 30 days", time.Until(at))
			}
		}
	})
}

// fullDisk is a folder whose reserve takes all of its disk.
type fullDisk struct{ s3.Folder }

func (f fullDisk) Disk() (string, uint64) { return string(f.Folder), 1 << 62 }

func TestAFoldersDiskIsForecastAndItsReplacementFilled(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		f := w.folder()
		w.storeIn(fullDisk{f})
		o := w.office("O")
		o.paper(1000)
		w.fatal(o.round(time.Minute))
		if s := o.stream.Status(); s.FullIn == nil || *s.FullIn != 0 {
			t.Errorf("status = %+v, want a full disk", s)
		}

		w.fatal(errors.Join(os.RemoveAll(string(f)), os.Mkdir(string(f), 0o700)))
		if o.round(time.Minute) == nil {
			t.Fatal("an unmarked folder takes the backup")
		}
		w.fatal(f.Mark())
		o.comesBackWhole("on the replacement")
	})
}
