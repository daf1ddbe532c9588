package store

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"motcua/crypto/digest"
	"motcua/node/base/cache"
	"motcua/node/dossier"
)

// The bounds of the chains that stay in memory. An ordinary one has 30 KiB.
const (
	maxReplayed      = 64
	maxReplayedBytes = 256 << 10 // of one chain's records
)

// replays holds the chains that were read last. One page asks for its dossier a dozen times.
type replays struct {
	chains cache.LRU[digest.Digest, *replayed]
	count  atomic.Uint64
}

// replayed is a chain with its state. It never changes. The head's hash covers all events, so it is right in every
// transaction that has this head, and nothing has to invalidate it.
type replayed struct {
	events []dossier.Signed
	state  dossier.State
}

// Replays returns how often a store has read a chain, or its latest events, to replay them.
func Replays(s *Store) uint64 { return s.replays.count.Load() }

// Replay returns the events of a chain and its state; ErrNotFound if this node has none of it. Both are the caller's
// own, but for what the events refer to: do not change that.
func Replay(t *Tx, chain digest.Digest) ([]dossier.Signed, dossier.State, error) {
	head, err := t.Head(chain)
	if err != nil {
		return nil, dossier.State{}, err
	}
	if head.Length == 0 {
		return nil, dossier.State{}, fmt.Errorf("chain %s: %w", chain.Short(), ErrNotFound)
	}

	r := t.replays.known(chain)
	if r.state.Head != head.ID {
		if r, err = catchUp(t, chain, r, head); err != nil {
			return nil, dossier.State{}, err
		}
		t.replays.keep(chain, r)
	}

	state := r.state
	unshare(&state)
	return slices.Clone(r.events), state, nil
}

// catchUp replays the events that follow those of known. If they do not follow, it replays the whole chain.
func catchUp(t *Tx, chain digest.Digest, known *replayed, head Head) (*replayed, error) {
	if 0 < known.state.Length && known.state.Length < head.Length {
		if r, err := extend(t, chain, known); err == nil {
			return r, nil
		}
	}

	r, err := extend(t, chain, &replayed{})
	if err == nil {
		return r, nil
	}
	records, unread := t.Chain(chain)
	if unread != nil {
		return nil, unread
	}
	return nil, errors.Join(CheckLinks(t, chain, records), err)
}

func extend(t *Tx, chain digest.Digest, known *replayed) (*replayed, error) {
	records, err := t.ChainFrom(chain, known.state.Length)
	if err != nil {
		return nil, err
	}
	more, err := dossier.ReadChain(records)
	if err != nil {
		return nil, err
	}

	r := &replayed{events: slices.Concat(known.events, more), state: known.state}
	for _, e := range more {
		if r.state, err = dossier.Apply(r.state, e); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// known returns an empty chain for one that is not held. Nil holds none.
func (rs *replays) known(chain digest.Digest) *replayed {
	if rs != nil {
		if r, ok := rs.chains.Get(chain); ok {
			return r
		}
	}
	return &replayed{}
}

func (rs *replays) keep(chain digest.Digest, r *replayed) {
	if rs == nil {
		return
	}
	rs.count.Add(1)

	size := 0
	for _, e := range r.events {
		size += len(e.Record.Body) + len(e.Record.Signature)
	}
	if size <= maxReplayedBytes {
		rs.chains.Add(chain, r)
	}
}
