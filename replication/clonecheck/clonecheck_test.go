package clonecheck_test

import (
	"fmt"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/machinekey"
	"motcua/replication"
	"motcua/replication/clonecheck"
	"motcua/replication/replicationtest"
	"motcua/replication/transport"
)

// world is an arbiter, and the key of an office.
type world struct {
	t      *testing.T
	net    *replicationtest.Network
	book   *replicationtest.Book
	office *machinekey.Private
	hosts  int
}

// run is a machine with the office's key.
type run struct {
	addr    string
	stopped chan *clonecheck.Machine
}

func inWorld(t *testing.T, f func(w *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, net: replicationtest.NewNetwork(), book: replicationtest.NewBook()}
		w.net.SetWeather(replicationtest.Weather{Latency: 5 * time.Millisecond})
		w.office = w.enrol("office", "")
		clonecheck.Serve(w.link("arbiter", w.enrol("arbiter", "10.0.0.1:1"), "10.0.0.1:1"), slog.New(slog.DiscardHandler))
		f(w)
	})
}

func (w *world) enrol(name replication.Name, addr string) *machinekey.Private {
	id, err := machinekey.Generate()
	if err != nil {
		w.t.Fatal(err)
	}
	w.book.Add(name, addr, id.Public())
	return id
}

func (w *world) link(name replication.Name, id *machinekey.Private, addr string) *transport.Transport {
	l, err := transport.New(transport.Config{Name: name, Identity: id, Resolver: w.book, Conn: w.net.Listen(addr)})
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() { l.Close() })
	return l
}

func (w *world) start(started time.Time) run {
	w.hosts++
	r := run{fmt.Sprintf("10.0.1.%d:1", w.hosts), make(chan *clonecheck.Machine, 1)}
	arbiters := func() []replication.Name { return []replication.Name{"arbiter"} }
	c := clonecheck.NewClaim(w.link("office", w.office, r.addr), started, arbiters)
	go func() { r.stopped <- c.Hold(w.t.Context(), func(clonecheck.Machine) {}) }()
	time.Sleep(time.Second / 4)
	return r
}

func TestTheLaterMachineStops(t *testing.T) {
	for _, later := range []time.Duration{time.Hour, 0, -time.Hour} {
		inWorld(t, func(w *world) {
			now := time.Now()
			stays, stops := w.start(now), w.start(now.Add(later))
			if later < 0 {
				stays, stops = stops, stays
			}
			if len(stays.stopped) > 0 || len(stops.stopped) == 0 || (<-stops.stopped).Addr != stays.addr {
				w.t.Errorf("the newcomer started %v later: the wrong machine stops, or none", later)
			}
		})
	}
}

// Runs that have crashed while they waited for the seat must not stop the one that lives.
func TestCrashesInARowStopNobody(t *testing.T) {
	inWorld(t, func(w *world) {
		for round := range 10 {
			for range 3 {
				w.net.Cut(w.start(time.Now()).addr)
			}
			last := w.start(time.Now())
			if time.Sleep(15 * time.Second); len(last.stopped) > 0 {
				w.t.Fatalf("round %d: stopped for %+v", round, <-last.stopped)
			}
			w.net.Cut(last.addr)
		}
	})
}

func TestACopyWithAWrongClockDoesNotStopTheMachineThatWorks(t *testing.T) {
	for _, years := range []int{-10, 10} {
		inWorld(t, func(w *world) {
			works := w.start(time.Now())
			time.Sleep(time.Minute)
			if second := w.start(time.Now().AddDate(years, 0, 0)); len(works.stopped) > 0 || len(second.stopped) == 0 {
				w.t.Errorf("the copy's clock is %d years off: the wrong machine stops, or none", years)
			}
		})
	}
}
