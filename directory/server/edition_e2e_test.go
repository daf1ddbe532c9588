//go:build e2e

package server_test

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/server"
	"motcua/directory/server/atrest"
	"motcua/directory/server/cluster"
	"motcua/directory/server/tables"
)

// counter is a log that counts messages.
type counter struct {
	slog.Handler
	n    atomic.Int64
	what string
}

// Enabled implements slog.Handler.
func (c *counter) Enabled(context.Context, slog.Level) bool { return true }

// Handle implements slog.Handler.
func (c *counter) Handle(_ context.Context, r slog.Record) error {
	if r.Level >= slog.LevelError && strings.Contains(r.Message, c.what) {
		c.n.Add(1)
	}
	return nil
}

// TestAnEditionTooLargeIsToldAndNotTriedAllTheTime: the first release has stored what no edition can hold.
func TestAnEditionTooLargeIsToldAndNotTriedAllTheTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, addrOf)
		told := &counter{Handler: slog.DiscardHandler, what: "no edition is cut"}
		w.log = slog.New(told)
		w.startAll()
		p := publication()
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", p)
		time.Sleep(5 * time.Second)
		before := must[server.Status](w, "dir-1", http.MethodGet, "/status", nil)

		p.Procedures = append(p.Procedures, landProcedure())
		p.Procedures[len(p.Procedures)-1].Code = "2.000001"
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", p) // so an edition is due
		w.stopAll()
		for _, name := range names {
			storeTooMuch(t, w.dirs[name])
		}
		w.startAll()

		time.Sleep(5 * time.Minute)
		s := must[server.Status](w, "dir-1", http.MethodGet, "/status", nil)
		if n := told.n.Load(); n < 3 || n > 8 {
			t.Errorf("told %d times within five minutes", n)
		}
		if s.EditionSize <= s.EditionMost || !s.Pending || before.EditionSize > 1<<20 || before.Pending {
			t.Errorf("before %d, then %d of %d, pending %v and %v", before.EditionSize, s.EditionSize, s.EditionMost,
				before.Pending, s.Pending)
		}
		w.stopAll()
	})
}

// storeTooMuch adds public rows to the tables of a stopped server. No running one takes so many.
func storeTooMuch(t *testing.T, dir string) {
	key, err := atrest.ReadKey(filepath.Join(dir, cluster.KeyFile))
	if err != nil {
		t.Fatal(err)
	}
	db, err := tables.OpenDB(filepath.Join(dir, "tables"), key, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	stored, err := tables.New(db, func(err error) { t.Error(err) })
	if err != nil {
		t.Fatal(err)
	}
	defer stored.Close()

	var snapshot bytes.Buffer
	err = stored.Update(func(b *tables.Batch, index uint64) (uint64, error) {
		for i := range edition.MaxBody>>16 + 24 {
			a := directory.Annex{Name: fmt.Sprint("large_", i), Body: []byte(`"` + strings.Repeat("x", 64<<10) + `"`)}
			row, err := cbor.Marshal(edition.AnnexRow(a))
			if err != nil {
				return index, err
			}
			b.Set("annex/"+a.Name, row)
		}
		_, err := tables.WriteSnapshot(&snapshot, b, index)
		return index, err
	})
	if err == nil {
		_, err = stored.Restore(&snapshot)
	}
	if err != nil {
		t.Fatal(err)
	}
}
