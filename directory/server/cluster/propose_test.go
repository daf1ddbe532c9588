package cluster

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// inARound is an entry that is decided a round of the servers after it was put.
type inARound struct {
	raft.ApplyFuture
	at time.Time
}

const roundTime = 2 * time.Millisecond

func (f inARound) Error() error  { time.Sleep(time.Until(f.at)); return nil }
func (f inARound) Response() any { return f.at }

// TestCallersShareRounds and do not wait for the round of the quickest among them; one who is alone waits for nobody.
func TestCallersShareRounds(t *testing.T) {
	for _, callers := range []int{1, 16} {
		synctest.Test(t, func(t *testing.T) {
			closed := make(chan struct{})
			defer close(closed)
			rounds := map[time.Time]int{}
			p := newProposer(closed, func([]byte) raft.ApplyFuture {
				at := time.Now().Add(roundTime)
				rounds[at]++
				return inARound{at: at}
			}, nil)
			go p.run()
			begin := time.Now()
			const calls = 50
			var work sync.WaitGroup
			for i := range callers {
				work.Go(func() {
					for range calls {
						time.Sleep(time.Duration(i) * 20 * time.Microsecond) // until its next
						if _, err := p.propose(t.Context(), []byte("entry")); err != nil {
							t.Error(err)
						}
					}
				})
			}
			work.Wait()
			if len(rounds) > calls+5 {
				t.Errorf("%d callers needed %d rounds for %d calls each", callers, len(rounds), calls)
			}
			if took := time.Since(begin); callers == 1 && took != calls*roundTime {
				t.Errorf("who is alone waited %v for %d rounds", took, calls)
			}
		})
	}
}
