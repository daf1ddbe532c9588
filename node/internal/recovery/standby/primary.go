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
	"motcua/crypto/identity"
	"motcua/crypto/job"
	"motcua/directory"
	"motcua/directory/folder"
	"motcua/node/blob"
	"motcua/node/store"
	"motcua/replication"
	"motcua/replication/link"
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
	// Left is when the office left this machine, and Forced tells how. Told is set once the follower knows it.
	Left   time.Time `json:"left,omitzero"`
	Forced bool      `json:"forced,omitempty"`
	Told   bool      `json:"told,omitempty"`
}

func primaryFileIn(dir string) folder.JSONFile {
	return folder.JSONFile{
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
			"once the office has compared its slips, delete it with motcua node wipe --data %s", at, dir))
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

	mu      sync.Mutex
	state   primaryState
	changed chan struct{} // closed and replaced when anything here changes
	lease   time.Time     // its end, by the monotonic clock
	pausing int           // hand-overs that hold updates back
	heard   time.Time
	lag     lag // as of heard
}

// Node is what a primary needs of the running node.
type Node struct {
	Office   directory.OfficeCode
	Addr     string
	Ring     *identity.Ring
	Link     *link.Link
	Store    *store.Store
	Blobs    *blob.Store
	Registry Registry
	Log      *slog.Logger
}

// OpenPrimary reads the state in a locked data folder. Its error wraps [directory.ErrFinal] if the office has left.
func OpenPrimary(dir string) (*Primary, error) {
	p := &Primary{dir: dir, gone: make(chan struct{}), changed: make(chan struct{})}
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
		p.node.Link.Handle(protocol, link.Anyone, p.serve)
	case !p.state.Key.IsZero():
		p.node.Link.Handle(protocol, link.Known, p.serve)
	default:
		p.node.Link.Handle(protocol, link.Known, nil)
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
		if term, err = readTerm(ctx, n.Registry, n.Office); err != nil {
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

func (p *Primary) key() digest.Digest { return identity.TLSID(p.node.Ring.Now().Public().TLS) }

// Drop forgets the follower or the invitation. The office needs no lease any more.
func (p *Primary) Drop(ctx context.Context) error {
	_ = p.askDirectory(ctx) // it may know of a takeover; with the line cut, the person answers for that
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
		Lacks: lacking(signed, p.lag.Signed),
	}
	if p.lag.Whole {
		s.Until = p.heard.Add(-p.lag.Behind)
	}
	return s
}

// signedIn counts the records in a store's log; 0 where that is damaged, which package upkeep reports.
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
		return replication.Peer{Name: "standby", Keys: &identity.Keys{}}, nil
	}
	return peer, err
}
