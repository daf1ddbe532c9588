package cluster

import (
	"context"
	"sync"

	"motcua/replication"
	"motcua/replication/rpc"
	"motcua/replication/transport"
)

// sessionProtocol carries what a server asks of the leader: one stream for all of it, with many questions under way,
// as many in one message as there are.
const sessionProtocol = "cluster/2"

// numbered is a question and its number, chosen by who asks.
type numbered struct {
	ID  uint64 `cbor:"1,keyasint"`
	Ask ask    `cbor:"2,keyasint"`
}

// answered is the answer to a question.
type answered struct {
	ID    uint64 `cbor:"1,keyasint"`
	Reply reply  `cbor:"2,keyasint"`
}

// questions and answers are the messages of a session, one kind in each direction.
type questions struct {
	All []numbered `cbor:"1,keyasint"`
}

type answers struct {
	All []answered `cbor:"1,keyasint"`
}

// The bounds of a session.
const (
	maxUnderWay = 1024      // questions; those beyond wait
	batchBytes  = 256 << 10 // after which a message is full
	batchCount  = 256       // likewise
	maxMessage  = batchBytes + maxAsk + maxReply + batchCount*64
)

func frameLimits() rpc.Limits {
	return rpc.Limits{Items: batchCount, Bytes: batchBytes, Timeout: dialPatience}
}

// session is a stream to the leader. Make it with sessions.to.
type session struct {
	stream *transport.Stream
	sender *rpc.Sender[numbered]
	gone   chan struct{} // closed when the stream has ended: what is not answered will not be

	mu      sync.Mutex
	waiting rpc.Pending[chan<- reply]
}

// sessions is the streams to other servers, one each at most.
type sessions struct {
	link *transport.Transport

	mu  sync.Mutex
	all map[string]*session
}

func newSessions(l *transport.Transport) *sessions {
	return &sessions{link: l, all: map[string]*session{}}
}

// open returns the session with a server, nil if there is none.
func (ss *sessions) open(name string) *session {
	ss.mu.Lock()
	defer ss.mu.Unlock()
	return ss.all[name]
}

// to opens the session with a server.
func (ss *sessions) to(ctx context.Context, name string) (*session, error) {
	stream, err := ss.link.Dial(ctx, replication.Name(name), sessionProtocol)
	if err != nil {
		return nil, err
	}
	s := &session{stream: stream, gone: make(chan struct{})}
	s.sender = rpc.NewSender(frameLimits(),
		func(q numbered) int { return len(q.Ask.Body) }, func(all []numbered) any { return questions{all} })
	ss.mu.Lock()
	defer ss.mu.Unlock()
	if first := ss.all[name]; first != nil {
		stream.Cancel()
		return first, nil
	}
	ss.all[name] = s
	go s.sender.Run(s.gone, stream, nil)
	go func() {
		rpc.Receive(stream, maxMessage, s.receive)
		close(s.gone)
		ss.forget(name, s)
	}()
	return s, nil
}

func (ss *sessions) forget(name string, s *session) {
	ss.mu.Lock()
	defer ss.mu.Unlock()
	if ss.all[name] == s {
		delete(ss.all, name)
	}
}

// leave ends the sessions with all but the leader.
func (ss *sessions) leave(leader string) {
	ss.mu.Lock()
	defer ss.mu.Unlock()
	for name, s := range ss.all {
		if name != leader {
			s.stream.Cancel()
		}
	}
}

// ask puts a question and waits for the answer, as long as the leader stays. The error is errNotLeader when there will
// be none.
func (s *session) ask(ctx context.Context, a ask, moved <-chan struct{}) (reply, error) {
	done := make(chan reply, 1)
	s.mu.Lock()
	id := s.waiting.Add(done)
	s.mu.Unlock()
	s.sender.Put(numbered{id, a})
	select {
	case r := <-done:
		return r, nil
	case <-s.gone:
	case <-moved:
	case <-ctx.Done():
	}
	s.sender.Withdraw(func(q numbered) bool { return q.ID == id }) // so no more questions wait than callers
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waiting.Take(id)
	return reply{}, errNotLeader
}

func (s *session) receive(m answers) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, a := range m.All {
		if done, ok := s.waiting.Take(a.ID); ok {
			done <- a.Reply
		}
	}
	return nil
}

// serveSession answers the questions of another server as they are decided, in any order.
func (ld *leadership) serveSession(ctx context.Context, from transport.Caller, s *transport.Stream) {
	if !ld.roster.isServer(string(from.Peer.Name)) {
		return
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(ld.ctx, s.Cancel)()
	under := make(chan struct{}, maxUnderWay) // a question counts until its answer goes out
	size := func(a answered) int { return len(a.Reply.Result.Value) }
	sender := rpc.NewSender(frameLimits(), size, func(all []answered) any {
		for range all {
			<-under
		}
		return answers{all}
	})
	go func() {
		defer cancel()
		sender.Run(ctx.Done(), s, nil)
	}()
	rpc.Receive(s, maxMessage, func(m questions) error {
		for _, q := range m.All {
			select {
			case under <- struct{}{}:
				go func() { sender.Put(answered{ID: q.ID, Reply: ld.leadOrNot(ctx, q.Ask)}) }()
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		return nil
	})
}

// leadOrNot does as leader what was asked; every error says that another is to be asked, or this one again.
func (ld *leadership) leadOrNot(ctx context.Context, a ask) reply {
	ctx, cancel := context.WithTimeout(ctx, dialPatience)
	defer cancel()
	r, err := ld.lead(ctx, a)
	if err != nil {
		return reply{NotLeader: true}
	}
	return r
}
