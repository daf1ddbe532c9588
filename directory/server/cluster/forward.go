package cluster

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/server/tables"
)

// forwarder brings changes and reads to the leader, whichever server that is.
type forwarder struct {
	*member
	leadership *leadership // asked while this server leads
	sessions   *sessions
	news       news
}

// ask is what one server asks of the leader: a change, or, where Kind is 0, the index that a read must wait for.
type ask struct {
	Kind    command.Kind      `cbor:"1,keyasint,omitempty"`
	Request command.RequestID `cbor:"2,keyasint"`
	Body    []byte            `cbor:"3,keyasint,omitempty"`
	Read    level             `cbor:"4,keyasint,omitempty"`

	cmd command.Command // that Body is of, where it was asked for on this server
}

func (f *forwarder) askOnce(ctx context.Context, a ask, moved <-chan struct{}) (reply, error) {
	name, self := f.Leader()
	switch {
	case self:
		return f.leadership.lead(ctx, a)
	case name == "" || name == f.cfg.Self:
		return reply{}, errNotLeader
	}
	r, err := f.askPeer(ctx, name, a, moved)
	if err != nil || r.NotLeader {
		return reply{}, errNotLeader
	}
	return r, nil
}

// askPeer asks the leader. It waits no longer than that one leads: the dead do not say that they are.
func (f *forwarder) askPeer(ctx context.Context, name string, a ask, moved <-chan struct{}) (r reply, err error) {
	ctx, cancel := context.WithTimeout(ctx, dialPatience)
	defer cancel()
	s, err := f.sessionTo(ctx, name, moved)
	if err != nil {
		return r, err
	}
	return s.ask(ctx, a, moved)
}

// observeLeader has Raft report each change of the leader from this moment on.
func (f *forwarder) observeLeader() (*raft.Observer, <-chan raft.Observation) {
	seen := make(chan raft.Observation, 1) // more than one at a time says no more
	o := raft.NewObserver(seen, false, func(o *raft.Observation) bool {
		_, ok := o.Data.(raft.LeaderObservation)
		return ok
	})
	f.raft.RegisterObserver(o)
	return o, seen
}

// watchLeader tells whoever waits when the leader changes, and leaves the sessions with those that lead no more.
func (f *forwarder) watchLeader(o *raft.Observer, seen <-chan raft.Observation) {
	defer f.raft.DeregisterObserver(o)
	for {
		select {
		case <-seen:
			f.news.tell()
			name, _ := f.Leader()
			f.sessions.leave(name)
		case <-f.ctx.Done():
			f.news.tell()
			f.sessions.leave("")
			return
		}
	}
}

// ask finds the leader and asks it, again and again: at once when the leader changes, and else ever less often.
func (f *forwarder) ask(ctx context.Context, op string, a ask) (reply, error) {
	for pause := retryPause; ; pause = min(2*pause, longestRetryPause) {
		if err := f.Err(); err != nil {
			return reply{}, directory.Errorf(op, directory.Internal, "%v", err)
		}
		moved := f.news.next()
		r, err := f.askOnce(ctx, a, moved)
		if err == nil {
			return r, nil
		}
		if !errors.Is(err, errNotLeader) {
			return reply{}, err
		}
		select {
		case <-moved:
		case <-time.After(pause):
		case <-f.ctx.Done():
			return reply{}, tables.ErrClosed
		case <-ctx.Done():
			return reply{}, directory.Errorf(op, directory.NoLeader,
				"no majority of the directory's servers can be reached just now: try again later")
		}
	}
}

// sessionTo returns the session with the leader, and opens it if need be.
func (f *forwarder) sessionTo(ctx context.Context, name string, moved <-chan struct{}) (*session, error) {
	if s := f.sessions.open(name); s != nil {
		return s, nil
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-moved:
			cancel()
		case <-ctx.Done():
		}
	}()
	return f.sessions.to(ctx, name)
}

// news says when there is another leader, or none.
type news struct {
	mu    sync.Mutex
	moved chan struct{}
}

func (n *news) next() <-chan struct{} {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.moved == nil {
		n.moved = make(chan struct{})
	}
	return n.moved
}

func (n *news) tell() {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.moved != nil {
		close(n.moved)
		n.moved = nil
	}
}
