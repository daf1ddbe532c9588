package server_test

import (
	"context"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/server"
)

// typed puts a request as a server's own socket does.
func (w *world) typed(name, path, body string) int {
	ctx := admin.WithShell(context.Background(), admin.Shell{User: "root", Login: "hoa\n\x1b[2J"})
	r, rec := httptest.NewRequestWithContext(ctx, "POST", path, strings.NewReader(body)), httptest.NewRecorder()
	r.Header.Set("Content-Type", "application/json")
	w.up[name].Admin().ServeHTTP(rec, r)
	return rec.Code
}

func TestWhatIsTypedReachesEveryServerOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, addrOf)
		defer w.stopAll()
		w.startAll()
		must[server.Published](w, "dir-1", "POST", "/publish", publication())
		office := string(publication().Offices[0].Code)
		if done, refused := w.typed("dir-1", "/token", `{"office":"`+office+`"}`),
			w.typed("dir-1", "/token", `{"office":"H32.none"}`); done != 200 || refused/100 != 4 {
			t.Fatal(done, refused)
		}
		w.typed("dir-1", "/offices", `{"dry_run":true}`)
		time.Sleep(5 * time.Second)

		// Without a majority nobody knows whether a change will be made. Its line outlasts a restart.
		w.stop("dir-2")
		w.stop("dir-3")
		time.Sleep(10 * time.Second) // a leader still answers reads for a moment
		if status := w.typed("dir-1", "/account/reset", `{"who":"056090001234"}`); status/100 != 5 {
			t.Fatal("without a majority:", status)
		}
		w.stopAll()
		w.startAll()
		time.Sleep(2 * time.Minute)
		for name := range w.up {
			got := must[[]directory.Operation](w, name, "GET", "/operations", nil)
			if len(got) != 2 || !got[0].Unsure || got[0].Command != "account reset" || got[0].About != "…234" {
				t.Fatalf("%s: %+v", name, got)
			}
			if o := got[1]; o.Unsure || o.About != office || o.By.Name != "root" || o.By.Machine != "dir-1" ||
				!strings.HasPrefix(o.Login, "hoa") || strings.ContainsAny(o.Login, "\n\x1b") {
				t.Errorf("%s: %+v", name, o)
			}
		}
	})
}

func TestAServerPassesItsProbeWithoutAMajority(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, addrOf)
		defer w.stopAll()
		w.startAll()
		for _, name := range []string{"dir-1", "dir-2", "dir-3"} {
			for other, s := range w.up {
				ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
				if err := s.Probe(ctx); err != nil {
					t.Errorf("%s, one of %d: %v", other, len(w.up), err)
				}
				cancel()
			}
			w.stop(name)
		}
	})
}
