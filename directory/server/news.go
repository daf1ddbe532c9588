package server

import (
	"context"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/replication/transport"
)

// newsTime bounds how long the answer to a change of an account waits until the nodes have heard of it.
const newsTime = 200 * time.Millisecond

// listeners are the streams on which nodes hear news of accounts.
type listeners struct {
	offices sessionCount

	mu    sync.Mutex
	heard map[*transport.Stream]uint64 // up to which place in the log
	moved chan struct{}                // closed when one has heard more; nil while nobody waits
}

// pushNews serves [client.NewsProtocol] until the stream breaks. A server that knows no leader says so: its heartbeat
// would tell the node that no account has changed, which it cannot know.
func (s *store) pushNews(ctx context.Context, from transport.Caller, st *transport.Stream) {
	office := directory.OfficeCode(from.Peer.Name)
	if office.Validate() != nil || !s.listeners.offices.enter(office) {
		return
	}
	defer s.listeners.offices.leave(office)
	defer s.listeners.note(func(heard map[*transport.Stream]uint64) { delete(heard, st) })
	defer context.AfterFunc(ctx, st.Cancel)()
	st.SetStall(requestTime)
	for first := true; ; first = false {
		var after uint64
		if st.Receive(&after, 16) != nil {
			return
		}
		s.listeners.note(func(heard map[*transport.Stream]uint64) { heard[st] = after })
		news := s.awaitNews(ctx, after, first)
		if leader, _ := s.cluster.Leader(); leader == "" {
			news = client.AccountNews{Adrift: true}
		}
		if st.Send(news) != nil {
			return
		}
	}
}

// awaitNews returns the news after a place as soon as there are any, and else with the next heartbeat.
func (s *store) awaitNews(ctx context.Context, after uint64, atOnce bool) client.AccountNews {
	begun := time.Now()
	ids, upto, whole, more := s.cluster.AccountsChanged(after)
	if whole && len(ids) == 0 && !atOnce {
		select {
		case <-more:
		case <-time.After(client.UntilHeartbeat()):
		case <-ctx.Done():
		}
		ids, upto, whole, _ = s.cluster.AccountsChanged(after)
	}
	if !whole || len(ids) > client.MaxNews {
		ids, whole = nil, false
	}
	return client.AccountNews{Upto: upto, Changed: ids, Gap: !whole, Held: uint32(time.Since(begun).Milliseconds())}
}

func (l *listeners) note(change func(heard map[*transport.Stream]uint64)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.heard == nil {
		l.heard = map[*transport.Stream]uint64{}
	}
	if change(l.heard); l.moved != nil {
		close(l.moved)
		l.moved = nil
	}
}

// behind returns a channel that is closed when a node has heard more, nil if all have heard of a place.
func (l *listeners) behind(index uint64) <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, heard := range l.heard {
		if heard >= index {
			continue
		}
		if l.moved == nil {
			l.moved = make(chan struct{})
		}
		return l.moved
	}
	return nil
}

// awaitListeners waits until the nodes at this server have heard of a change of accounts, for newsTime at most. So
// whoever is told that a password is changed finds the old sessions ended at every office with a good line.
func (s *store) awaitListeners(ctx context.Context, index uint64) {
	if ids, _, _, _ := s.cluster.AccountsChanged(index - 1); len(ids) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, newsTime)
	defer cancel()
	for moved := s.listeners.behind(index); moved != nil; moved = s.listeners.behind(index) {
		select {
		case <-moved:
		case <-ctx.Done():
			return
		}
	}
}
