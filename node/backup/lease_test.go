package backup_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/job"
)

// through has the offices reach their store through one server.
func (w *world) through(server *machine) { w.servers = []replication.Name{server.name} }

// hasOneStream checks that the office has never had to begin again.
func (o *office) hasOneStream(segments uint64) {
	o.w.t.Helper()
	if heads := o.order(backupserver.Order{}).Heads; len(heads) != 1 || heads[0].Number != segments {
		o.w.t.Errorf("heads = %+v, want one at %d", heads, segments)
	}
}

func TestAnOfficeChangesServers(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := w.strictStore()
		servers := []*machine{w.server("S1", b), w.server("S2", b), w.server("S3", b)}
		o := w.office("O")
		o.paper(1000)
		for i, n := range []int{0, 0, 1, 0, 2, 2, 1} {
			w.through(servers[n])
			o.act()
			for _, other := range servers {
				w.through(other)
				o.hasOneStream(uint64(i + 1))
			}
		}

		stored := int64(0)
		for key, object := range b.all() {
			if strings.Count(key, "/") > 1 { // neither lease nor summary
				stored += int64(len(object))
			}
		}
		w.through(servers[1])
		if counted := o.order(backupserver.Order{}).Bytes; counted != stored {
			t.Errorf("%d bytes are counted, and %d stored", counted, stored)
		}
		o.comesBackWhole("through three servers")
	})
}

func TestAServerKeepsItsLeaseOverARestart(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := w.strictStore()
		server := w.server("S1", b)
		o := w.office("O")
		o.act()

		server.serveStore(b)
		b.take()
		o.act()
		if got := b.take(); strings.Contains(got, "PUT heads") {
			t.Errorf("requests: %s", got)
		}
		o.hasOneStream(2)
	})
}

func TestARoundIsRepeatedAfterALostAnswer(t *testing.T) {
	for _, object := range []string{"/heads", "/segments/", "/streams/"} {
		in(t, func(t *testing.T, w *world) {
			b := w.strictStore()
			first, second := w.server("S1", b), w.server("S2", b)
			o := w.office("O")
			o.paper(1000)
			w.through(first)
			o.act()

			w.through(second)
			b.failNext(object)
			o.set("a", "1")
			wantDenial(t, o.round(time.Minute), backupserver.Failed)
			b.take()
			w.fatal(o.round(time.Minute))
			if again := strings.Contains(b.take(), "PUT heads"); again != (object == "/heads") {
				t.Errorf("%s: the lease is taken again: %v", object, again)
			}
			o.hasOneStream(2)
			o.comesBackWhole(object)
		})
	}
}

// slow is one server's way to a bucket. A request takes effect after some time.
type slow struct{ backupserver.Bucket }

const slowRequest = 300 * time.Millisecond

func (b slow) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	time.Sleep(slowRequest)
	return b.Bucket.Put(ctx, key, r, size)
}

func (b slow) Delete(ctx context.Context, key string) error {
	time.Sleep(slowRequest)
	return b.Bucket.Delete(ctx, key)
}

func (b slow) List(ctx context.Context, prefix, after string, each func(string, int64) bool) error {
	defer time.Sleep(slowRequest)
	return b.Bucket.List(ctx, prefix, after, each)
}

// One server deletes an expired stream and a document. At some moment of that, the office goes on through another:
// it offers that document again, adds segments, and drops a further stream.
func TestASweepUndoesNothingOfAnotherServer(t *testing.T) {
	for start := time.Duration(0); start < 9*time.Second; start += 700 * time.Millisecond {
		in(t, func(t *testing.T, w *world) {
			b := w.strictStore()
			sweeper, other := w.server("S1", slow{b}), w.server("S2", b)
			w.through(other)
			o := w.office("O")
			paper := o.paper(1000)
			beginAnew := func() []backupserver.Head {
				time.Sleep(time.Second)
				o.beginAnew()
				o.act()
				return o.order(backupserver.Order{}).Heads
			}
			o.act()
			heads := beginAnew()
			o.order(backupserver.Order{Keep: &heads[0], Streams: heads[1:], Files: []digest.Digest{paper}})

			var sweep sync.WaitGroup
			sweep.Go(func() { sweeper.expireAfter(backupserver.Grace + 3*time.Hour) })
			time.Sleep(start + time.Millisecond)
			other.skew.Store(sweeper.skew.Load())
			o.beginAnew()
			if o.round(time.Minute) != nil { // the sweep has just taken the lease
				o.beginAnew()
			}
			o.act()
			heads = beginAnew()
			o.order(backupserver.Order{Keep: &heads[0], Streams: heads[1:]})
			o.act()
			sweep.Wait()

			sweeper.expireAfter(0)
			if len(b.keys("/files/")) != 1 {
				t.Errorf("after %v: the document that was offered again is deleted", start)
			}
			w.through(sweeper)
			o.hasOneStream(2)
			other.expireAfter(backupserver.Grace + 3*time.Hour)
			if left := b.keys("/streams/"); len(left) != 3 {
				t.Errorf("after %v: the records are %v", start, left)
			}
			o.comesBackWhole(fmt.Sprint("after ", start))
		})
	}
}

func TestASweepLeavesTheLeaseToItsHolder(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := w.strictStore()
		holder, other := w.server("S1", b), w.server("S2", b)
		o := w.office("O")
		o.act()
		o.dropAll()

		b.take()
		other.expireAfter(backupserver.Grace + time.Hour)
		if got := b.take(); strings.Contains(got, "PUT") || strings.Contains(got, "DELETE") {
			t.Errorf("requests: %s", got)
		}
		holder.expire()
		if left := b.keys(""); len(left) > 0 {
			t.Errorf("left: %v", left)
		}
	})
}

func (b *strict) replace(key string, v any) {
	encoded, err := cbor.Marshal(v)
	if err == nil {
		err = b.memory.Put(b.t.Context(), key, bytes.NewReader(encoded), 0)
	}
	if err != nil {
		b.t.Fatal(err)
	}
}

// A server of 0.5 believes a list of heads, and deletes the records beyond it.
func TestNoListOfHeadsIsLeftBehindTheRecords(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := w.strictStore()
		w.server("S1", b)
		o := w.office("O")
		o.paper(1000)
		o.act()
		stale := o.order(backupserver.Order{}).Heads
		o.act()

		key := b.keys("/heads")[0]
		b.replace(key, stale)
		o.hasOneStream(2)
		o.act()
		if cbor.Unmarshal(b.all()[key], new([]backupserver.Head)) == nil {
			t.Error("the list is still there")
		}
		o.hasOneStream(3)
	})
}

// counting is a bucket that counts the keys that it lists.
type counting struct {
	backupserver.Bucket
	listed *int
}

func (b counting) List(ctx context.Context, prefix, after string, each func(string, int64) bool) error {
	return b.Bucket.List(ctx, prefix, after, func(key string, size int64) bool {
		*b.listed++
		return each(key, size)
	})
}

func TestALongStreamIsNotListedFromItsStart(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b, listed := w.strictStore(), 0
		w.server("S1", counting{b, &listed})
		o := w.office("O")
		o.act()

		const noted, last = 3000, 3002
		head := o.order(backupserver.Order{}).Heads[0]
		folder := strings.TrimSuffix(b.keys("/000000000001")[0], "000000000001")
		for n := uint64(2); n <= last; n++ {
			body, err := cbor.Marshal(backupserver.Segment{Version: 1, Stream: head.Stream, Number: n, Size: 1})
			w.fatal(err)
			b.replace(fmt.Sprintf("%s%012d", folder, n), signed.Record{Body: body})
		}
		b.replace(strings.Replace(b.keys("/heads")[0], "heads", "used", 1), 1)

		for claimed, most := range map[uint64]int{noted: 3, last + 1: last + 1} {
			head.Number = claimed
			b.replace(b.keys("/heads")[0], []backupserver.Head{head})
			listed = 0
			o.hasOneStream(last)
			if listed > most {
				t.Errorf("with a head at %d, %d keys are listed, want %d", claimed, listed, most)
			}
		}
	})
}

func TestADamagedStreamInAStoreIsCutBackForAllServers(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		b := w.strictStore()
		first, second := w.server("S1", b), w.server("S2", b)
		o := w.office("O")
		o.paper(1000)
		for range 3 {
			o.act()
		}
		b.replace(b.keys("/000000000002")[0], "damaged")

		w.through(second)
		go job.Run(t.Context(), nil, second.stores.Jobs()...)
		c := o.session()
		// Its failure has the stream checked.
		c.Read(backupserver.Place{Stream: o.order(backupserver.Order{}).Heads[0].Stream})
		c.Close()
		time.Sleep(time.Minute)

		w.through(first)
		o.hasOneStream(1)
		if aside := b.keys("/damaged/"); len(aside) != 2 {
			t.Errorf("set aside: %v", aside)
		}
		o.comesBackWhole("after the cut")
	})
}
