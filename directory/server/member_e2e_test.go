//go:build e2e

package server_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/replica"
	"motcua/directory/server"
)

// TestAProvinceGrowsReplacesAndShrinks: from one server to three and five, a dead one is replaced, and back to three,
// while changes are made and a node sleeps through all of it.
func TestAProvinceGrowsReplacesAndShrinks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := found(t, 1)
		w.write("dir-1", 1)
		r, err := replica.Open(t.TempDir(), w.genesis)
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Install(w.edition("dir-1", 0, 0)); err != nil {
			t.Fatal(err)
		}
		for i, name := range []string{"dir-2", "dir-3", "dir-4", "dir-5"} {
			w.grow("dir-1", name)
			w.write(name, 10+i)
		}
		if v := w.voters("dir-3"); len(v) != 5 {
			t.Fatalf("voters: %v", v)
		}
		w.stop("dir-1") // for ever
		must[struct{}](w, "dir-2", http.MethodPost, "/leave", server.LeaveRequest{
			Name: "dir-1", Reason: "its machine is broken",
		})
		w.grow("dir-2", "dir-6")
		w.await("dir-2", "dir-1", "")
		w.shrink("dir-3", "dir-2")
		w.shrink("dir-3", "dir-4")
		if v := w.voters("dir-6"); !slices.Equal(v, []string{"dir-3", "dir-5", "dir-6"}) {
			t.Fatalf("voters: %v", v)
		}
		w.write("dir-6", 99)
		if err := r.Install(w.edition("dir-5", r.Number(), 7)); err != nil {
			t.Fatalf("a node that slept through eight changes of the servers: %v", err)
		}
		if n := len(r.Members()); n != 3 || r.Epoch() < 7 {
			t.Errorf("it knows %d servers, epoch %d", n, r.Epoch())
		}
		w.restart("dir-3", "dir-5", "dir-6")
		w.write("dir-5", 100)
		w.refusesTheDeparted("dir-1")
	})
}

// TestRollingUpgrade: servers are upgraded one after the other while changes are made. What was confirmed is there at
// the end.
func TestRollingUpgrade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := foundAt(t, 3, command.OldestLevel)
		w.write("dir-1", 0)
		a := w.enrolled(t)
		writer := startWriter(a)
		for _, name := range names {
			before := writer.made.Load()
			w.restart(name)
			writer.reaches(before + 5)
		}
		w.wantLevel("dir-2", command.Level)
		w.grow("dir-1", "dir-5")
		writer.check(t)
		w.stop("dir-3")
		_, err := server.New(server.Config{
			Dir: w.dirs["dir-3"], Conn: w.net.Listen(addrOf("dir-3")), Genesis: w.genesis, Identity: w.ids["dir-3"],
			Level: command.OldestLevel, Free: w.free("dir-3"),
		})
		if directory.CodeOf(err) != directory.Newer {
			t.Errorf("an earlier version is started again: %v", err)
		}
	})
}

// writer makes accounts one after the other, and remembers which were confirmed.
type writer struct {
	node       *node
	made       atomic.Int64
	confirmed  []string
	done, stop chan struct{}
}

func startWriter(n *node) *writer {
	w := &writer{node: n, done: make(chan struct{}), stop: make(chan struct{})}
	go w.run()
	return w
}

func (w *writer) run() {
	defer close(w.done)
	for i := 0; ; i++ {
		select {
		case <-w.stop:
			return
		default:
		}
		login := fmt.Sprintf("citizen%d", i)
		ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
		if _, err := w.node.Register(ctx, citizen(login)); err == nil {
			w.confirmed = append(w.confirmed, login)
			w.made.Add(1)
		}
		cancel()
	}
}

// reaches waits until so many changes were made.
func (w *writer) reaches(n int64) {
	for range 600 {
		if w.made.Load() >= n {
			return
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// check ends the writer: everything that was confirmed is there.
func (w *writer) check(t *testing.T) {
	t.Helper()
	close(w.stop)
	<-w.done
	if len(w.confirmed) < 15 {
		t.Errorf("only %d changes were made", len(w.confirmed))
	}
	for _, login := range w.confirmed {
		_, err := w.node.AccountByID(client.WithKnown(t.Context(), client.Known{}), citizen(login).ID)
		for directory.CodeOf(err) == directory.Exhausted { // an office reads accounts at a pace
			time.Sleep(time.Second)
			_, err = w.node.AccountByID(client.WithKnown(t.Context(), client.Known{}), citizen(login).ID)
		}
		if err != nil {
			t.Fatalf("%s was confirmed and is gone: %v", login, err)
		}
	}
}

// enrolled enrols a node of the commune.
func (w *world) enrolled(t *testing.T) *node {
	t.Helper()
	must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
	return w.join(commune, 1)
}
