//go:build e2e

package server_test

import (
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory/server"
	"motcua/replication"
	"motcua/replication/gossip"
)

// move stops servers and starts them at other addresses, of which they alone are told.
func (w *world) move(to map[string]string) {
	w.t.Helper()
	for name := range to {
		w.stop(name)
	}
	for name, addr := range to {
		w.at[name] = addr
		w.startWith(name, nil)
	}
	for name := range to {
		w.ready(name)
	}
}

// chats has a node gossip, as an office's does.
func (n *node) chats() {
	n.w.t.Helper()
	seeds := func() (out []gossip.Seed) {
		for _, m := range n.replica.Members() {
			out = append(out, gossip.Seed{Name: replication.Name(m.Name), Addr: m.Addr})
		}
		return out
	}
	g, err := gossip.New(gossip.Config{Name: replication.Name(n.office), Link: n.link, Key: n.w.genesis.GossipKey,
		Advertise: n.addr, Seeds: seeds}, gossip.Meta{})
	if err != nil {
		n.w.t.Fatal(err)
	}
	n.w.t.Cleanup(func() { g.Close() })
}

// findsAll tells whether a node has an edition that says where the servers are.
func (n *node) findsAll(to map[string]string) {
	n.w.t.Helper()
	for deadline := time.Now().Add(5 * time.Minute); ; time.Sleep(time.Second) {
		wrong := ""
		for _, m := range n.replica.Members() {
			if want := to[m.Name]; want != "" && m.Addr != want {
				wrong += " " + m.Name
			}
		}
		if wrong == "" {
			return
		}
		if time.Now().After(deadline) {
			n.w.t.Fatalf("after five minutes the office looks in the wrong place for%s", wrong)
		}
		if b, err := n.AwaitEdition(n.w.t.Context(), n.replica.Held()); err == nil && len(b) > 0 {
			if err := n.replica.Install(b); err != nil {
				n.w.t.Fatal(err)
			}
		}
	}
}

// learnsAddresses waits until a server's own tables have the address of each server that has moved. An office may
// learn them first: a majority makes its edition, and Raft waits up to ten seconds to try a lost follower again.
func (w *world) learnsAddresses(name string) {
	w.t.Helper()
	isStale := func(s server.ServerStatus) bool { return w.at[s.Name] != "" && s.Addr != w.at[s.Name] }
	deadline := time.Now().Add(15 * time.Second)

	for {
		status := must[server.Status](w, name, http.MethodGet, "/status", nil)
		if status.Addr != w.at[name] {
			w.t.Fatalf("%s is at %s, want %s", name, status.Addr, w.at[name])
		}
		if !slices.ContainsFunc(status.Servers, isStale) {
			return
		}

		if time.Now().After(deadline) {
			w.t.Fatalf("the tables of %s say %+v, want %v", name, status.Servers, w.at)
		}
		time.Sleep(time.Second)
	}
}

// TestServersMove, the only one, one of several, and all at once: the others and the offices find them where they were
// not before, and what they do goes on.
func TestServersMove(t *testing.T) {
	for name, c := range map[string]struct {
		servers int
		moves   []map[string]string // one after the other
	}{
		"the only server": {1, []map[string]string{{"dir-1": "10.0.2.1:7500"}, {"dir-1": "10.0.3.1:7500"}}},
		"one at a time": {
			3, []map[string]string{{"dir-1": "10.0.2.1:7400"}, {"dir-2": "10.0.2.2:7400"}, {"dir-3": "10.0.2.3:7400"}},
		},
		"all at once": {
			3, []map[string]string{{"dir-1": "10.0.2.1:7400", "dir-2": "10.0.2.2:7400", "dir-3": "10.0.2.3:7400"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := found(t, c.servers)
				office := w.enrolled(t)
				office.chats()
				time.Sleep(30 * time.Second)
				for i, to := range c.moves {
					w.move(to)
					office.findsAll(to)
					for name := range to {
						w.learnsAddresses(name)
						w.write(name, i)
					}
				}
				w.restart("dir-1") // it is told its address once
				w.write("dir-1", 99)
			})
		})
	}
}
