//go:build e2e

package cluster

import (
	"fmt"
	"runtime"
	"sync"
	"testing"

	"github.com/hashicorp/raft"

	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/state"
)

// TestAReaderSeesWholeEntries, all of them up to one place and none beyond, while entries are applied and written to
// disk.
func TestAReaderSeesWholeEntries(t *testing.T) {
	m, _ := openMachine(t, openDB(t, t.TempDir()))
	const n = 3000
	done := make(chan struct{})
	var readers sync.WaitGroup
	for range 3 {
		readers.Go(func() {
			for last := uint64(0); ; {
				select {
				case <-done:
					return
				default:
				}
				if err := m.view(func(r state.Reader, index uint64) error {
					if index < last {
						t.Errorf("the tables go back from %d to %d", last, index)
					}
					last = index
					return wholeUpTo(t, r, index)
				}); err != nil {
					t.Error(err)
					return
				}
				runtime.Gosched() // or the writer waits for three whole time slices at each of its steps
			}
		})
	}
	m.ApplyBatch([]*raft.Log{entry(t, 1, &command.Found{Genesis: directorytest.Genesis(1)})})
	for i := uint64(2); i <= n; i += 3 {
		m.ApplyBatch([]*raft.Log{
			entry(t, i, publish(int(i))), entry(t, i+1, publish(int(i+1))), entry(t, i+2, publish(int(i+2))),
		})
	}
	close(done)
	readers.Wait()
	if err := m.view(func(r state.Reader, index uint64) error { return wholeUpTo(t, r, index) }); err != nil {
		t.Error(err)
	}
}

// wholeUpTo checks that there is an answer for each of the last entries, and none beyond.
func wholeUpTo(t *testing.T, r state.Reader, index uint64) error {
	for i := max(index, 5) - 4; i <= index+3; i++ {
		b, err := r.Get(fmt.Sprintf("recent/%05x", i))
		if err != nil {
			return err
		}
		if (b != nil) != (i <= index) {
			t.Errorf("at %d: entry %d is there: %v", index, i, b != nil)
		}
	}
	return nil
}
