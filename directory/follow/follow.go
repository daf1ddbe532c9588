package follow

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync"
	"time"

	"motcua/directory/client"
	"motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/replication"
	"motcua/replication/link"
)

// Config says what a Follower keeps up to date. All fields are required.
type Config struct {
	Replica *replica.Replica
	Link    *link.Link
	Client  *client.Client
	// Dir is the node's data folder. Editions that contradict each other are kept in its subfolder "forks".
	Dir string
	// Installed is called after a newer edition was installed.
	Installed func() error
	// Answered is called whenever a directory server answers.
	Answered func()
	Log      *slog.Logger
}

// Follower keeps a node's edition of the directory up to date, and hands it to other nodes.
type Follower struct {
	cfg      Config
	editions *client.Editions // handed to other nodes
	newer    chan struct{}    // a peer has a newer edition
	sighted  chan struct{}    // a server of the directory may be in reach again
	// installing is held while an edition is taken, so that each is compared with the one before.
	installing sync.Mutex
}

// New returns a follower that answers other nodes at once. Run makes it fetch editions.
func New(cfg Config) *Follower {
	f := &Follower{
		cfg: cfg, editions: client.NewEditions(cfg.Replica, handsAtOnce),
		newer: make(chan struct{}, 1), sighted: make(chan struct{}, 1),
	}
	cfg.Link.OnContact(f.sight)
	cfg.Link.Handle(client.EditionProtocol, link.Known, f.handOut)
	return f
}

// Run fetches editions from the directory and from peers until ctx ends.
func (f *Follower) Run(ctx context.Context, peers Gossip) {
	var work sync.WaitGroup
	work.Go(func() { keepTrying(ctx, f.awaitEdition, f.sighted, f.cfg.Log) })
	work.Go(func() { f.takeFromPeers(ctx, peers) })
	work.Wait()
}

// Install verifies an edition, in any form that [edition.Receive] reads, and installs it if it is newer.
func (f *Follower) Install(b []byte) (newer bool, err error) {
	if newer, err = f.take(b); !newer {
		return false, err
	}
	f.cfg.Log.Debug("edition taken", "edition", f.cfg.Replica.Number())
	return true, f.cfg.Installed()
}

// Seen tells the follower that a peer is there, and which edition that peer holds.
func (f *Follower) Seen(name replication.Name, number uint64) {
	f.sight(name)
	if number > f.cfg.Replica.Number() {
		signal(f.newer)
	}
}

// Retry makes the follower ask the directory at once, if it waits after a failure.
func (f *Follower) Retry() { signal(f.sighted) }

func (f *Follower) sight(name replication.Name) {
	if f.cfg.Replica.IsMember(name) {
		f.Retry()
	}
}

// signal leaves a signal in a channel, unless one waits there already.
func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// The measures of keeping up. The edition of a whole province takes more than two minutes at 512 kbit/s.
const (
	editionRetry  = 5 * time.Second // after the directory was out of reach; longer each time
	longestRetry  = time.Minute
	editionTime   = 20 * time.Minute // for one transfer
	announcePause = time.Minute
	handsAtOnce   = 4 // editions handed to other nodes at once
)

// takeFrom asks for what is newer than the edition at hand and installs it. A delta that does not fit is asked for
// again, whole.
func (f *Follower) takeFrom(ask func(edition.Held) ([]byte, error)) error {
	held := f.cfg.Replica.Held()
	b, err := ask(held)
	if err != nil || len(b) == 0 {
		return err
	}
	_, err = f.Install(b)
	if !errors.Is(err, edition.ErrBase) && !errors.Is(err, edition.ErrStep) {
		return err
	}
	if b, err = ask(edition.Held{Number: held.Number, Epoch: held.Epoch}); err != nil || len(b) == 0 {
		return err
	}
	_, err = f.Install(b)
	return err
}

// take puts an edition in the place of an older one. Where the two contradict each other both are kept as evidence.
func (f *Follower) take(b []byte) (newer bool, err error) {
	f.installing.Lock()
	defer f.installing.Unlock()
	held, before := f.cfg.Replica.Held(), f.cfg.Replica.Bytes()
	err = f.cfg.Replica.Install(b)
	switch {
	case errors.Is(err, edition.ErrFork):
		f.keepFork(before, wholeOf(b))
	case errors.Is(err, edition.ErrOld):
		return false, nil
	case err == nil && !f.follows(held):
		f.keepFork(before, f.cfg.Replica.Bytes())
	}
	return err == nil, err
}

// keepTrying awaits something again and again. What fails is tried again after a while, longer each time and not at
// the same moment everywhere, but at once where something sighted gives hope.
func keepTrying(ctx context.Context, await func(context.Context) error, sighted <-chan struct{}, log *slog.Logger) {
	retry := editionRetry
	for ctx.Err() == nil {
		err := await(ctx)
		if err == nil {
			retry = editionRetry
			continue
		}
		log.Debug("no edition from the directory", "err", err)
		select {
		case <-ctx.Done():
		case <-sighted:
		case <-time.After(retry - rand.N(retry/4)):
			retry = min(2*retry, longestRetry)
		}
	}
}

func (f *Follower) awaitEdition(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, editionTime)
	defer cancel()
	return f.takeFrom(func(held edition.Held) ([]byte, error) {
		b, err := f.cfg.Client.AwaitEdition(ctx, held)
		if err == nil {
			f.cfg.Answered()
		}
		return b, err
	})
}
