package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"motcua/crypto/digest"
	"motcua/directory/command"
	"motcua/directory/state"
	"motcua/replication/transport"
)

// reply is the leader's answer. NotLeader: ask another.
type reply struct {
	NotLeader bool         `cbor:"1,keyasint,omitempty"`
	Result    state.Result `cbor:"2,keyasint"`
	Index     uint64       `cbor:"3,keyasint,omitempty"`
	Clock     int64        `cbor:"4,keyasint,omitempty"` // Unix milliseconds
	Size      int64        `cbor:"5,keyasint,omitempty"` // of the tables that follow, bytes
	Origin    *origin      `cbor:"6,keyasint,omitempty"` // of the tables that follow
}

// origin is whose tables are.
type origin struct {
	Genesis  digest.Digest `cbor:"1,keyasint"`
	Founding digest.Digest `cbor:"2,keyasint"`
}

// Bounds of the two in bytes.
const (
	maxAsk   = command.MaxBytes + 1024
	maxReply = 64 << 10
)

// How long to wait before the leader is looked for again.
const (
	retryPause        = 50 * time.Millisecond
	longestRetryPause = time.Second
)

// errNotLeader: whoever was asked is not the leader, or ceased to be before it could tell.
var errNotLeader = errors.New("not the leader")

// NewRequest makes a request id at random.
func NewRequest() command.RequestID {
	var id command.RequestID
	rand.Read(id[:])
	return id
}

// Propose has a change decided and returns what was decided. It goes on asking until it has the answer or ctx ends:
// then the error has the code NoLeader and the change may or may not be made later; repeat it with the same id to find
// out. A change that may not be made is a Result with a Failure, not an error.
func (c *Cluster) Propose(ctx context.Context, id command.RequestID, cmd command.Command) (state.Result, error) {
	body, err := command.Body(cmd)
	if err != nil {
		return state.Result{}, err
	}
	a := ask{Kind: cmd.Kind(), Request: id, Body: body, cmd: cmd}
	r, err := c.forwarder.ask(ctx, cmd.Kind().String(), a)
	return r.Result, err
}

// answer serves what other servers ask.
func (c *Cluster) answer(ctx context.Context, from transport.Caller, s *transport.Stream) {
	if !c.roster.isServer(string(from.Peer.Name)) {
		return
	}
	var a ask
	s.SetDeadline(time.Now().Add(dialPatience))
	if s.Receive(&a, maxAsk) != nil {
		return
	}
	if a.Kind == 0 && a.Read == clock {
		s.Send(reply{Clock: c.cfg.Now().UnixMilli()})
		return
	}
	defer context.AfterFunc(c.ctx, s.Cancel)()
	if a.Kind == 0 && a.Read == wholeTables {
		c.healer.sendTables(s, from)
		return
	}
	ctx, cancel := context.WithTimeout(ctx, dialPatience)
	defer cancel()
	r, err := c.leadership.lead(ctx, a)
	if errors.Is(err, errNotLeader) {
		r.NotLeader = true
	} else if err != nil {
		return // the asker comes again
	}
	s.Send(r)
}

// proposer puts entries into the log group by group: what comes while one is decided waits, and goes together. A round
// of the servers costs much the same for one entry as for many.
type proposer struct {
	apply   func(entry []byte) raft.ApplyFuture
	barrier func() raft.Future
	waiting chan proposal
	closed  <-chan struct{}
}

type proposal struct {
	entry []byte       // nil asks for a barrier, which its group shares
	done  chan decided // takes one
}

// decided is the answer of the tables to an entry.
type decided struct {
	response any
	err      error
}

// The bounds of a group.
const (
	maxGroup      = 4096                  // entries; as many more may wait, beyond that their callers do
	groupPatience = 10 * time.Millisecond // for those who may come
)

func newProposer(
	closed <-chan struct{}, apply func(entry []byte) raft.ApplyFuture, barrier func() raft.Future,
) *proposer {
	return &proposer{apply, barrier, make(chan proposal, maxGroup), closed}
}

func (p *proposer) run() {
	var callers int        // that had an answer last time, or waited for one
	var took time.Duration // the last group
	for {
		select {
		case first := <-p.waiting:
			group := p.group(first, callers, min(took/2, groupPatience))
			begin := time.Now()
			callers, took = len(group)+p.decide(group), time.Since(begin)
		case <-p.closed:
			return
		}
	}
}

// group is all that waits. Whoever has just had an answer tends to ask again, and is waited for, though not long:
// without that the quickest goes alone, and all others wait for its round.
func (p *proposer) group(first proposal, expected int, patience time.Duration) []proposal {
	all := []proposal{first}
	var late <-chan time.Time
	for len(all) < maxGroup {
		next, ok := more(p.waiting)
		if !ok && len(all) >= expected {
			break
		}
		if !ok {
			if late == nil {
				late = time.After(patience)
			}
			select {
			case next = <-p.waiting:
			case <-late:
				return all
			case <-p.closed:
				return all
			}
		}
		all = append(all, next)
	}
	return all
}

// decide has a group decided, and tells how many waited when it was, before the first of the group could come back.
func (p *proposer) decide(group []proposal) (waited int) {
	barrier := sync.OnceValue(p.barrier)
	futures := make([]raft.Future, len(group))
	for i, one := range group {
		if one.entry == nil {
			futures[i] = barrier()
		} else {
			futures[i] = p.apply(one.entry)
		}
	}

	for i, f := range futures { // they are settled in the order of the log
		d := decided{err: f.Error()}
		if i == 0 {
			waited = len(p.waiting)
		}
		if applied, ok := f.(raft.ApplyFuture); ok && d.err == nil {
			d.response = applied.Response()
		}
		group[i].done <- d
	}
	return waited
}

// propose has an entry decided. It tells the loss of leadership apart; whether the entry was committed is then
// unknown, and the same request is put again.
func (p *proposer) propose(ctx context.Context, entry []byte) (any, error) {
	one := proposal{entry, make(chan decided, 1)}
	select {
	case p.waiting <- one:
	case <-p.closed:
		return nil, errNotLeader
	case <-ctx.Done():
		return nil, errNotLeader
	}
	select {
	case d := <-one.done:
		if d.err != nil {
			return nil, errNotLeader // every error of a future says so, or that the leader is too busy: come again
		}
		return d.response, nil
	case <-p.closed:
		return nil, errNotLeader
	case <-ctx.Done():
		return nil, errNotLeader
	}
}

// more takes what is there already.
func more[T any](from <-chan T) (v T, ok bool) {
	select {
	case v = <-from:
		return v, true
	default:
		return v, false
	}
}
