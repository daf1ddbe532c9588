//go:build e2e

package server_test

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory/admin"
	"motcua/directory/server"
	"motcua/directory/state"
	"motcua/replication/replicationtest"
)

// TestAWeekIsReportedInOneExchange: 20,000 changes over a poor line, while a server is lost in the middle.
func TestAWeekIsReportedInOneExchange(t *testing.T) {
	const week = 20_000
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, addrOf)
		w.net.SetWeather(replicationtest.Weather{Loss: 0.01, Latency: 20 * time.Millisecond, Jitter: 10 * time.Millisecond})
		w.startAll()
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		n := w.join(commune, 1)
		b := weeks(week)
		b.after = func(parts int) {
			if parts == 20 {
				go w.stop("dir-2")
			}
		}
		began := time.Now()
		if err := n.ReportAll(t.Context(), b.pending, b.sent); err != nil {
			t.Fatal(err)
		}
		t.Logf("%d tracks in %d parts in %v of virtual time", week, b.parts, time.Since(began).Round(time.Millisecond))
		if len(b.told) != week || b.parts > week/100 {
			t.Errorf("%d of %d told in %d parts", len(b.told), week, b.parts)
		}
		for _, code := range []string{b.waits[0].Code, b.waits[week-1].Alias} {
			if v, err := n.Lookup(t.Context(), code); err != nil || v.State != "accepted" {
				t.Errorf("%s at any server: %+v, %v", code, v, err)
			}
		}
		time.Sleep(10 * time.Second) // dir-1 counts its own tables, and may be a follower
		open := must[[]state.OpenTracks](w, "dir-1", http.MethodPost, "/tracks/open",
			admin.TracksRequest{Ended: []string{"returned"}})
		if none := must[[]state.OpenTracks](w, "dir-1", http.MethodPost, "/tracks/open",
			admin.TracksRequest{Root: other}); len(none) != 0 {
			t.Errorf("another office has %+v", none)
		}
		if len(open) != 1 || open[0].Count != week || open[0].Root != commune {
			t.Errorf("of %d open dossiers %+v are counted", week, open)
		}
	})
}
