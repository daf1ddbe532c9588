//go:build e2e

package server_test

import (
	"net/http"
	"testing"
	"testing/synctest"

	"motcua/directory"
	"motcua/directory/server"
)

// disasters are what may become of a directory of three servers. Each leaves some that run, and returns one of them.
var disasters = []struct {
	name   string
	strike func(w *world) string
}{
	{"none", func(w *world) string { return "dir-2" }},
	{"a server changed its keys", func(w *world) string {
		w.rotated("dir-1")
		return "dir-1"
	}},
	{"every server was replaced", func(w *world) string {
		for i, name := range names {
			next := []string{"dir-4", "dir-5", "dir-6"}[i]
			w.grow(name, next)
			w.shrink(next, name)
		}
		return "dir-5"
	}},
	{"the majority was lost", func(w *world) string {
		w.stopAll()
		if err := server.Recover(w.recovery("dir-3", recoveryKey)); err != nil {
			w.t.Fatal(err)
		}
		w.startWith("dir-3", nil)
		w.ready("dir-3")
		return "dir-3"
	}},
	{"all were lost", func(w *world) string {
		b := w.backup("dir-1")
		w.stopAll()
		w.restoreAs("dir-7", b)
		return "dir-7"
	}},
	{"all were lost, and the one that was restored was replaced", func(w *world) string {
		b := w.backup("dir-1")
		w.stopAll()
		w.restoreAs("dir-7", b)
		w.grow("dir-7", "dir-8")
		w.shrink("dir-8", "dir-7")
		return "dir-8"
	}},
}

// TestOfficesJoinAfterEachDisaster: an office that had no machine gets one, and one that had gets another.
func TestOfficesJoinAfterEachDisaster(t *testing.T) {
	for _, d := range disasters {
		t.Run(d.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := found(t, 3)
				must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
				w.join(other, 1).link.Close()
				at := d.strike(w)
				for host, office := range []directory.OfficeCode{commune, other} {
					n := w.joinWith(w.tokenAt(at, server.TokenRequest{Office: office}), 10+host)
					if me, ok := n.replica.Node(office); !ok || me.Identity.ID() != n.id.Public().ID() {
						t.Errorf("%s has joined, and its edition does not know it", office)
					}
				}
			})
		})
	}
}
