package cluster_test

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory/server/cluster"
)

// spoilTables makes the tables in a folder such that they do not open.
func spoilTables(t *testing.T, dir string) {
	t.Helper()
	manifest := filepath.Join(dir, "tables", "db", "MANIFEST")
	if err := os.WriteFile(manifest, []byte("nothing that Badger knows"), 0o600); err != nil {
		t.Fatal(err)
	}
}

// TestDamagedTablesAreFetchedFromAnother, where the log no longer reaches back to its beginning, and while the others
// serve.
func TestDamagedTablesAreFetchedFromAnother(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, l := provinceAfter(t, 40, 120)
		bad := p.other(l)
		if err := p.up[bad].Snapshot(); err != nil {
			t.Fatal(err)
		}
		p.stop(bad)
		spoilTables(t, p.dirs[bad])
		stop := p.writing(l)
		p.start(bad)
		time.Sleep(2 * time.Second)
		p.holds(stop())
		if _, err := os.Stat(filepath.Join(p.dirs[bad], "tables.damaged")); err != nil {
			t.Errorf("the damaged tables are not set aside: %v", err)
		}
		if n := p.fields(bad, cluster.Local); n != 120 {
			t.Errorf("%d fields of 120", n)
		}
	})
}

// TestAnOldCopyWithFetchedTablesIsRefused: an old copy whose tables do not open is given those of another server. They
// do not make up for what its log has lost.
func TestAnOldCopyWithFetchedTablesIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, l := provinceAfter(t, 40, 60)
		bad := p.other(l)
		time.Sleep(3 * time.Second)
		if err := p.up[bad].Snapshot(); err != nil {
			t.Fatal(err)
		}
		for name := range p.dirs {
			if name != l && name != bad {
				p.stop(name) // so that what follows needs the one that is put back
			}
		}
		time.Sleep(3 * time.Second)
		p.stop(bad)
		old := t.TempDir()
		if err := os.CopyFS(old, os.DirFS(p.dirs[bad])); err != nil {
			t.Fatal(err)
		}
		p.start(bad)
		time.Sleep(3 * time.Second)
		for i := range 30 {
			p.propose(l, field(100+i))
		}
		time.Sleep(3 * time.Second)
		p.stop(bad)
		p.stop(l)
		p.dirs[bad] = old
		spoilTables(t, old)
		p.start(l)
		time.Sleep(time.Second)
		p.start(bad)
		time.Sleep(20 * time.Second)
		if err := p.up[bad].Err(); err == nil || !strings.Contains(err.Error(), "old copy") {
			t.Errorf("an old copy takes part with the tables of another: %v, %+v", err, p.up[bad].Status())
		}
	})
}

// TestManyAskTheLeaderAtOnce through followers, large questions among them, and all are answered.
func TestManyAskTheLeaderAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3)
		p.startAll()
		p.found()
		l := p.leader()
		from := p.up[p.other(l)]
		const askers, each = 40, 5
		var work sync.WaitGroup
		for range askers {
			work.Go(func() {
				for range each {
					if _, err := from.Propose(t.Context(), cluster.NewRequest(), p.account()); err != nil {
						t.Error(err)
					}
				}
			})
		}
		work.Wait()
		p.holds(askers * each)
	})
}
