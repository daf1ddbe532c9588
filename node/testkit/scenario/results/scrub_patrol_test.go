package results_test

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/node/backup/scrub"
	"motcua/node/store"
	"motcua/replication/job"
	"motcua/replication/storage/badgerfiles"
)

func TestATableThatIsDamagedInUseEndsTheStore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		check := func(errs ...error) {
			t.Helper()
			if err := errors.Join(errs...); err != nil {
				t.Fatal(err)
			}
		}
		dir := t.TempDir()
		s, err := store.Open(dir, store.Options{NoMerging: true})
		check(err)
		check(s.Update(t.Context(), func(tx *store.Tx) error { return tx.Set("a", []byte("b")) }), s.Close())
		s, err = store.Open(dir, store.Options{NoMerging: true})
		check(err)
		defer s.Close()
		k, err := scrub.New(t.Context(), scrub.Config{Store: s, Now: time.Now, Log: slog.Default()})
		check(err)
		table, err := os.OpenFile(filepath.Join(dir, "db", "000001.sst"), os.O_RDWR, 0)
		check(err)
		defer table.Close()
		time.AfterFunc(time.Second, func() { table.WriteAt(make([]byte, 8), 4) }) // after the reading of the start
		ctx, stop := context.WithTimeout(t.Context(), 2*badgerfiles.PatrolEvery)
		defer stop()
		runKeeper(ctx, k, s)
		if !errors.Is(s.Err(), store.ErrDamaged) {
			t.Errorf("the store goes on: %v", s.Err())
		}
	})
}

// runKeeper runs a keeper's jobs and its store's patrol until ctx ends.
func runKeeper(ctx context.Context, k *scrub.Keeper, s *store.Store) {
	var patrol sync.WaitGroup
	defer patrol.Wait()
	patrol.Go(func() { s.Care().Patrol(ctx) })
	job.Run(ctx, nil, k.Jobs()...)
}
