package standby

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// primaryState is what the office's machine keeps.
type primaryState struct {
	Term int64 `json:"term"`
	// Secret is the digest of that of an open invitation, which holds until Expires.
	Secret  digest.Digest `json:"secret,omitzero"`
	Expires time.Time     `json:"expires,omitzero"`
	Move    bool          `json:"move,omitempty"`
	// Key and Addr are the follower's, once it has joined.
	Key  digest.Digest `json:"key,omitzero"`
	Addr string        `json:"addr,omitempty"`
	// Leased is set before a standby gets its first row: from then on it may take over by force.
	Leased bool `json:"leased,omitempty"`
	// Bar is the count that the directory is to
	// have. Barred is set once it has confirmed an odd one, and Recovery is its last recovery before that.
	Bar      int64  `json:"bar,omitempty"`
	Barred   bool   `json:"barred,omitempty"`
	Recovery uint64 `json:"recovery,omitempty"`
	// Left is when the office left this machine, and Forced tells how. Told is set once the follower knows it.
	Left   time.Time `json:"left,omitzero"`
	Forced bool      `json:"forced,omitempty"`
	Told   bool      `json:"told,omitempty"`
}

func primaryFileIn(dir string) datadir.JSONFile {
	return datadir.JSONFile{
		Path:   filepath.Join(dir, primaryFile),
		Remedy: "remove it only if you are sure that the office runs on no other machine",
	}
}

// farewell is the error with which a node ends whose office has left.
func (s primaryState) farewell(dir string) error {
	at := s.Left.In(directory.Zone).Format("02/01/2006 15:04")
	if s.Forced {
		return directory.Final(fmt.Errorf("the standby has taken this office over, as this machine learned on %s, "+
			"so it stops for good. Its folder may hold the last actions before the takeover: "+
			"look at them with motcua node read, and then delete it with motcua node wipe --data %s", at, dir))
	}
	return directory.Final(fmt.Errorf("this office moved to %s on %s, so this machine stops for good. "+
		"Once the office works there, delete its old data with motcua node wipe --data %s", s.Addr, at, dir))
}

// Primary is the side of the machine on which the office runs. It is safe for concurrent use.
type Primary struct {
	dir  string
	node Node
	gone chan struct{} // closed when the office has left
	wake job.Signal

	turn     chan struct{} // see takeTurn
	compared time.Time     // when the directory last had the right bar; it needs the turn

	mu      sync.Mutex
	state   primaryState
	changed chan struct{} // closed and replaced when anything here changes
	lease   time.Time     // its end, by the monotonic clock
	pausing int           // hand-overs that hold updates back
	heard   time.Time
	lag     lag       // as of heard
	started time.Time // of this run, or of its first standby's copy
	// tried is set once this run has asked the directory, even in vain. Until then a bar does not replace the lease:
	// a person may have overruled it while this machine was off.
	tried bool
}

// Node is what a primary needs of the running node.
type Node struct {
	Office   directory.OfficeCode
	Addr     string
	Ring     *machinekey.Ring
	Link     *transport.Transport
	Store    *store.Store
	Blobs    *blob.Store
	Registry Registry
	Log      *slog.Logger
	// Recovered returns the epoch in which the directory was last recovered.
	Recovered func() uint64
}

func newPrimary(dir string) *Primary {
	return &Primary{
		dir: dir, gone: make(chan struct{}), changed: make(chan struct{}), turn: make(chan struct{}, 1),
		started: time.Now(),
	}
}

// OpenPrimary reads the state in a locked data folder. Its error wraps [directory.ErrFinal] if the office has left.
func OpenPrimary(dir string) (*Primary, error) {
	p := newPrimary(dir)
	if err := primaryFileIn(dir).Load(&p.state); err != nil {
		return nil, err
	}
	if p.state.Told {
		return nil, p.state.farewell(dir)
	}
	if !p.state.Left.IsZero() {
		close(p.gone)
	}
	return p, nil
}

// Serve answers the follower from now on. Call it once, before all methods but Fence and Resolver.
func (p *Primary) Serve(n Node) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.node = n
	p.listen()
}

// listen opens the protocol only as far as it is needed: to strangers while an invitation is open.
func (p *Primary) listen() {
	switch {
	case !p.state.Secret.IsZero():
		p.node.Link.Handle(protocol, transport.Anyone, p.serve)
	case !p.state.Key.IsZero():
		p.node.Link.Handle(protocol, transport.Known, p.serve)
	default:
		p.node.Link.Handle(protocol, transport.Known, nil)
	}
}

func (p *Primary) now() primaryState {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.state
}

// announce wakes those who wait for a change. The lock is held.
func (p *Primary) announce() {
	close(p.changed)
	p.changed = make(chan struct{})
}

// change changes the state durably, unless edit fails.
func (p *Primary) change(edit func(*primaryState) error) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	next := p.state
	if err := edit(&next); err != nil || next == p.state {
		return err
	}
	err := primaryFileIn(p.dir).Save(next)
	leaves := p.state.Left.IsZero() && !next.Left.IsZero()
	if err != nil && !leaves { // a record of leaving may be on the disk in spite of the error
		return err
	}
	if leaves {
		close(p.gone)
	}
	if next.Leased && !p.state.Leased {
		p.started = time.Now()
	}
	p.state = next
	p.listen()
	p.announce()
	p.wake.Send()
	return err
}

var errLeft = errors.New("the office has left this machine")

// Invite returns an invitation for a move or a standby. It replaces an earlier one, and a move that was not finished.
func (p *Primary) Invite(ctx context.Context, move bool) (Invitation, error) {
	n := p.node
	v := Invitation{Office: n.Office, Addr: n.Addr, Key: p.key(), Secret: []byte(rand.Text()), Move: move}
	term := int64(0)
	if !move {
		var err error
		if term, err = termOf(n.Registry, n.Office).read(ctx); err != nil {
			return v, fmt.Errorf("invite a standby: the directory must be in reach: %w", err)
		}
	}
	return v, p.change(func(s *primaryState) error {
		switch {
		case !s.Left.IsZero(), s.Term > 0 && term > s.Term:
			return errLeft
		case s.Leased:
			return fmt.Errorf("invite a machine: the office has a standby at %s; let that take over, "+
				"or drop it first with motcua node standby --drop", s.Addr)
		}
		*s = primaryState{
			Term: max(s.Term, term), Secret: digest.Of(v.Secret), Expires: time.Now().Add(invitationLife), Move: move,
		}
		return nil
	})
}

func (p *Primary) key() digest.Digest { return machinekey.TLSID(p.node.Ring.Now().Public().TLS) }

// barForGood makes sure that a standby has not taken over, and never will. The caller has the turn.
func (p *Primary) barForGood(ctx context.Context) error {
	if !p.now().Leased {
		return nil
	}
	if err := p.askDirectory(ctx); err != nil || !p.now().Left.IsZero() {
		return err
	}
	return p.setBar(ctx, true)
}

// Drop forgets the follower or the invitation. The office needs no lease any more. Without the directory, a standby is
// dropped only if the caller risks two writers.
func (p *Primary) Drop(ctx context.Context, riskTwoWriters bool) error {
	defer p.takeTurn()()
	if err := p.barForGood(ctx); err != nil && !riskTwoWriters && p.now().Left.IsZero() {
		return fmt.Errorf("drop standby: the directory could not be asked whether the standby has taken over, so nothing "+
			"has changed: %w.\nIf it has, both machines would give codes, and the work on this one would be lost. "+
			"Make sure that it has not, switch it off, and repeat with --risk-two-writers", err)
	}
	err := p.change(func(s *primaryState) error {
		switch {
		case !s.Left.IsZero():
			return errLeft
		case s.Key.IsZero() && s.Secret.IsZero():
			return errors.New("drop standby: this office has none")
		case s.Leased:
			s.Term += dropStep
		}
		*s = primaryState{Term: s.Term}
		p.heard, p.lag = time.Time{}, lag{}
		return nil
	})
	p.node.Link.Recheck()
	return err
}

// Term grows with each forced takeover. Of two machines with the office's keys, that with the higher one is right.
func (p *Primary) Term() int64 { return p.now().Term }

// HasStandby tells whether another machine may take the office over.
func (p *Primary) HasStandby() bool { return p.now().Leased }

// Gone is closed when the office has left this machine. The node then stops its work, and calls [Primary.Depart].
func (p *Primary) Gone() <-chan struct{} { return p.gone }

// Depart returns nil if the office has not left. Otherwise it waits until the follower knows that, or ctx ends, and
// returns why the node stops.
func (p *Primary) Depart(ctx context.Context) error {
	s := p.now()
	if s.Left.IsZero() {
		return nil
	}
	if !s.Told {
		p.node.Log.Info("the office has left: this node only waits until the new machine has heard so", "to", s.Addr)
	}
	if p.await(ctx, func() bool { return p.state.Told }) != nil {
		return nil
	}
	return s.farewell(p.dir)
}

// Status is nil while no follower has joined.
func (p *Primary) Status() *Status {
	if p.now().Key.IsZero() {
		return nil
	}
	signed := signedIn(p.node.Store)
	p.mu.Lock()
	defer p.mu.Unlock()
	s := &Status{
		Move: p.state.Move, Other: p.state.Addr, Heard: p.heard, InContact: inContact(p.heard), Paused: !p.leased(),
		Lacks: lacking(signed, p.lag.Signed), Barred: p.state.Barred,
	}
	if p.lag.Whole {
		s.Until = p.heard.Add(-p.lag.Behind)
	}
	return s
}

// Paused tells whether the office stores no actions, for lack of a lease.
func (p *Primary) Paused() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return !p.leased()
}

// StandbyDown tells whether the office has a standby that has been silent for a minute.
func (p *Primary) StandbyDown() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.state.Leased && !p.state.Key.IsZero() && p.isDown()
}

// signedIn counts the records in a store's log; 0 where that is damaged, which package scrub reports.
func signedIn(s *store.Store) (n uint64) {
	_ = s.View(func(t *store.Tx) error {
		head, err := t.LogHead()
		n = head.Size
		return err
	})
	return n
}

// Resolver returns one that also knows the follower. A stranger's connections last only minutes.
func (p *Primary) Resolver(r replication.Resolver) replication.Resolver { return resolver{r, p} }

type resolver struct {
	replication.Resolver
	p *Primary
}

func (r resolver) Identify(key digest.Digest) (replication.Peer, error) {
	peer, err := r.Resolver.Identify(key)
	if err != nil && !key.IsZero() && key == r.p.now().Key {
		return replication.Peer{Name: "standby", Keys: &machinekey.Keys{}}, nil
	}
	return peer, err
}
