package server

import (
	"context"
	"sync"

	"motcua/directory/edition"
	"motcua/directory/state"
	"motcua/replication/transport"
)

// editionsAtOnce bounds the editions on their way to nodes at one time: all of a province that wakes together.
const editionsAtOnce = 512

// news is the newest complete edition as it was last told, for those who wait for another: the tables move on with
// every entry of the log, editions seldom.
type news struct {
	mu      sync.Mutex
	head    state.Head
	changed chan struct{} // closed with the next
}

func newNews() *news { return &news{changed: make(chan struct{})} }

// next is closed once another edition is complete than those which the tables held before the call.
func (n *news) next() <-chan struct{} {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.changed
}

// tell says which edition is the newest now, and whether it is another than before.
func (n *news) tell(h state.Head) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if h == n.head {
		return false
	}
	n.head = h
	close(n.changed)
	n.changed = make(chan struct{})
	return true
}

// lacking spares a reader the successions that it has.
func lacking(s edition.Signed, epoch uint64) edition.Signed {
	s.Chain = edition.After(s.Chain, epoch, s.Epoch)
	return s
}

// handOut serves questions for editions.
func (k *shelf) handOut(ctx context.Context, from transport.Caller, st *transport.Stream) {
	if err := k.editions.Serve(ctx, from, st); err != nil {
		k.log.Debug("edition not handed out", "peer", from.Peer.Name, "err", err)
	}
}
