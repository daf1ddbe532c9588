package backupserver

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/replication"
)

// leaseBucket is a bucket that has only a lease. A write takes effect after some time.
type leaseBucket struct {
	Bucket
	refuses bool // a second write within a second

	mu      sync.Mutex
	lease   []byte
	written time.Time
}

func (b *leaseBucket) Put(_ context.Context, _ string, r io.Reader, _ int64) (err error) {
	time.Sleep(100 * time.Millisecond)

	b.mu.Lock()
	defer b.mu.Unlock()
	if b.refuses && time.Since(b.written) < time.Second {
		return errors.New("too many requests")
	}
	b.written = time.Now()
	b.lease, err = io.ReadAll(r)
	return err
}

func (b *leaseBucket) Get(_ context.Context, key string, _ int64) (io.ReadCloser, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if key != headsKey || b.lease == nil {
		return nil, fs.ErrNotExist
	}
	return io.NopCloser(bytes.NewReader(b.lease)), nil
}

func (b *leaseBucket) List(context.Context, string, string, func(string, int64) bool) error {
	return nil
}

func TestOneOfTwoServersThatTakeOverAtOnceGetsTheLease(t *testing.T) {
	for refuses, want := range map[bool]replication.Name{true: "earlier", false: "later"} {
		synctest.Test(t, func(t *testing.T) {
			b := &leaseBucket{refuses: refuses}
			var servers sync.WaitGroup
			for _, name := range []replication.Name{"earlier", "later"} {
				s := &bucketShelf{bucketState: new(bucketState), ctx: t.Context(), b: b, self: name, local: new(folder)}
				servers.Go(func() {
					if err := s.hold(); (err == nil) != (name == want) {
						t.Errorf("the bucket refuses: %v; the %s server gets the error %v", refuses, name, err)
					}
				})
				time.Sleep(time.Millisecond)
			}
			servers.Wait()
		})
	}
}
