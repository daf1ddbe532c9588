package cluster

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

// leadership does what the leader is asked for: it has changes decided, and confirms reads.
type leadership struct {
	*member
	roster   *roster
	proposer *proposer
	// clockGood is when this server's clock was last found to agree with a majority's.
	clockGood atomic.Pointer[time.Time]
	// undecided maps the id of each request that is being decided to its *sharedDecision.
	undecided sync.Map
}

// lead does as leader what was asked. The error is errNotLeader when this server is not, or may no longer be.
func (ld *leadership) lead(ctx context.Context, a ask) (reply, error) {
	if ld.ctx.Err() != nil || ld.fit() != nil {
		return reply{}, errNotLeader
	}
	if a.Kind == 0 {
		index, err := ld.readIndex(ctx, a.Read)
		return reply{Index: index}, err
	}
	at, err := ld.entryTime(ctx)
	if err != nil {
		return reply{}, err
	}
	if err := ld.mayEnter(a); errors.Is(err, errNotLeader) {
		return reply{}, err
	} else if err != nil {
		f, ok := errors.AsType[*directory.Error](err)
		if !ok {
			f = directory.Errorf("propose", directory.Invalid, "%v", err)
		}
		return reply{Result: state.Result{Failure: f}}, nil
	}
	entry, err := command.Seal(a.Request, at, a.Kind, a.Body)
	if err != nil {
		return reply{}, err
	}
	response, err := ld.proposeOnce(ctx, a.Request, entry)
	if err != nil {
		return reply{}, err
	}
	r, err := resultOf(response)
	return reply{Result: r}, err
}

// sharedDecision is the outcome of an entry, for all who ask for the same request.
type sharedDecision struct {
	done chan struct{}
	decided
}

// proposeOnce has an entry decided, unless its request is being decided already. A node asks several servers when the
// directory is slow, and each copy would make it slower. The tables give a copy the answer of the first anyway.
func (ld *leadership) proposeOnce(ctx context.Context, id command.RequestID, entry []byte) (any, error) {
	mine := &sharedDecision{done: make(chan struct{})}
	if v, isCopy := ld.undecided.LoadOrStore(id, mine); isCopy {
		first := v.(*sharedDecision)
		select {
		case <-first.done:
			return first.response, first.err
		case <-ctx.Done():
			return nil, errNotLeader
		}
	}

	mine.response, mine.err = ld.proposer.propose(ctx, entry)
	ld.undecided.Delete(id)
	close(mine.done)
	return mine.response, mine.err
}

// mayEnter keeps out of the log what this server cannot read, which would stop every server, and what is malformed.
func (ld *leadership) mayEnter(a ask) (err error) {
	if a.cmd == nil {
		if a.cmd, err = command.Open(a.Kind, a.Body); err != nil {
			return err
		}
		if err := command.Check(a.cmd); err != nil {
			return err
		}
	}
	return ld.roster.mayPropose(a.cmd)
}

// readIndex returns the index that a reader must wait for, as leader.
//
// A linearizable read waits for a barrier in the log. Raft's VerifyLeader needs no disk, but it counts answers to
// requests that were sent before it was called. A leader that was paused finds such answers when it wakes, while
// another has long been elected.
func (ld *leadership) readIndex(ctx context.Context, l level) (uint64, error) {
	if ld.raft.State() != raft.Leader {
		return 0, errNotLeader
	}

	if l == linearizable {
		if _, err := ld.proposer.propose(ctx, nil); err != nil {
			return 0, err
		}
	}

	applied, _, err := ld.m.state()
	if err != nil {
		return 0, errNotLeader
	}
	return applied, nil
}
