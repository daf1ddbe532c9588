// Package replica is a node's read replica of the public tables: the newest edition that it has verified, on disk and
// in memory. It answers from memory, so an office works when its line is cut. [Replica.Number] tells which edition it
// holds.
//
// # What it promises
//
//   - It installs only a newer edition that a majority of the directory's members has signed. It does not matter
//     whether a server, another node or a USB stick brings it.
//   - If it has missed changes of the members, it follows their signed successions from the members that it trusts.
//   - A key that it knows to be revoked stays revoked after a recovery of the directory.
//   - An installed edition survives a crash.
//   - A version that retires from the editions stays on disk while dossiers use it. Any other is taken from whoever
//     brings it, if the edition names its digest.
//   - A reader sees one whole edition, never a mixture of two.
//
// # Limits
//
// It does not fetch editions: package follow does. It does not know whether a newer edition exists.
package replica

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/directory/edition"
	"motcua/replication"
)

// format marks the folder of a replica.
const format = "motcua directory replica 1"

// Replica is one verified copy. It is safe for concurrent use.
type Replica struct {
	dir     string
	genesis directory.Genesis
	now     atomic.Pointer[view]
	retired retiredFolder
	fetch   atomic.Pointer[func(digest.Digest)]

	watching sync.Mutex
	changed  chan struct{}

	mu    sync.Mutex                 // held while installing
	chain []edition.SignedSuccession // that lead from the genesis to the members trusted now
	trust edition.Trust
	keys  *keyring
	steps []edition.Step // that lead to the edition in use, oldest first
	lost  []lostEdition  // at most one for each recovery, oldest first
}

var _ replication.Resolver = (*Replica)(nil)

// Open opens the copy in a folder, making both when they are missing; there is then no edition and only the members of
// the genesis are known. What is on disk is verified again, from the members of the genesis.
func Open(dir string, g directory.Genesis) (*Replica, error) {
	if err := g.Validate(); err != nil {
		return nil, fmt.Errorf("open replica: %w", err)
	}
	if err := datadir.Prepare(dir, format); err != nil {
		return nil, fmt.Errorf("open replica: %w", err)
	}
	r := &Replica{dir: dir, genesis: g, changed: make(chan struct{}), keys: newKeyring()}
	r.retired.dir = filepath.Join(dir, retiredName)
	var err error
	if r.chain, r.trust, err = readChain(dir, g); err != nil {
		return nil, fmt.Errorf(
			"open replica: %w; remove the file and the edition beside it, and the node fetches both anew", err)
	}
	if r.lost, err = readLost(dir, g); err != nil {
		return nil, fmt.Errorf("open replica: %w", err)
	}
	s, at, err := r.readStored()
	if errors.Is(err, os.ErrNotExist) {
		v, err := r.view(&edition.Edition{Members: r.trust.Members}, nil)
		if err != nil {
			return nil, fmt.Errorf("open replica: %w", err)
		}
		r.now.Store(v)
		return r, nil
	}
	if _, unreadable := errors.AsType[*os.PathError](err); unreadable {
		return nil, fmt.Errorf("open replica: %w", err)
	}
	var v *view
	if err == nil {
		v, err = r.reopen(s, at)
	}
	if err != nil {
		return nil, fmt.Errorf("open replica: %s: %w; remove the file, and the node fetches the edition anew",
			filepath.Join(dir, editionFile), err)
	}
	r.now.Store(v)
	r.steps = readSteps(dir, v)
	return r, nil
}

// reopen verifies the edition on disk again, from the members of its own epoch: the chain may have gone on.
func (r *Replica) reopen(s edition.Signed, at stored) (*view, error) {
	s.Chain = edition.After(r.chain, 0, s.Epoch)
	e, t, err := s.Follow(edition.TrustOf(r.genesis))
	if err != nil {
		return nil, err
	}
	r.trust.Number, r.trust.Digest = t.Number, t.Digest

	if at.procedures, err = edition.SpanOf(e, s.Body); err != nil {
		return nil, err
	}
	v, err := r.view(e, nil)
	if err != nil {
		return nil, err
	}

	s.Body = nil
	v.signed, v.digest, v.stored = s, t.Digest, at
	return v, nil
}

// view indexes an edition. Its catalogue is same, or else the one that it brings.
func (r *Replica) view(e *edition.Edition, same *catalogue) (_ *view, err error) {
	if same == nil {
		if same, err = newCatalogue(e.Procedures); err != nil {
			return nil, err
		}
	}

	signedNodes := e.Nodes
	e.Nodes, e.Procedures = r.withLostRevocations(signedNodes), nil
	v, err := newView(e, same, r.keys)
	if err == nil {
		v.signedNodes = signedNodes
	}
	return v, err
}

// announce wakes those who watch.
func (r *Replica) announce() {
	r.watching.Lock()
	defer r.watching.Unlock()
	close(r.changed)
	r.changed = make(chan struct{})
}

// Watch returns a channel that is closed when the next edition is installed, or a retired row comes or is wanted.
func (r *Replica) Watch() <-chan struct{} {
	r.watching.Lock()
	defer r.watching.Unlock()
	return r.changed
}

// Number is the number of the edition in use, 0 for none.
func (r *Replica) Number() uint64 { return r.now.Load().e.Number }

// Cut is when the edition in use was cut, Unix milliseconds, 0 for none.
func (r *Replica) Cut() int64 { return r.now.Load().e.Cut }

// Epoch is that of the members who signed the edition in use.
func (r *Replica) Epoch() uint64 { return r.now.Load().e.Epoch }

// Recovered is the epoch in which the directory was last recovered, 0 for never: what it knew beside the editions may
// be older than what others know.
func (r *Replica) Recovered() uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, s := range slices.Backward(r.chain) {
		if v, err := edition.ReadSuccession(s.Body); err == nil && v.Recovery {
			return v.Epoch
		}
	}
	return 0
}

// Bytes are those of the edition in use, with all the successions that lead from the genesis to the members who signed
// it, to be handed on as they are; nil for none.
func (r *Replica) Bytes() []byte { return r.BytesFor(0) }

// BytesFor is Bytes for a reader that trusts the members of an epoch: it is spared the successions that it has.
func (r *Replica) BytesFor(epoch uint64) []byte {
	b, err := r.whole(epoch)
	if err != nil {
		return nil // the file is gone or damaged: the next edition replaces it
	}
	return b
}

// Contradicted returns the edition that was in use before, as [Replica.Bytes] did, if the present one has the next
// number and does not go on from it. The two prove a fork. Otherwise, and after a restart, it returns nil.
// The bytes are empty if the file was damaged.
func (r *Replica) Contradicted() []byte { return r.now.Load().contradicted }

// Genesis is what trust starts from.
func (r *Replica) Genesis() directory.Genesis { return r.genesis }
