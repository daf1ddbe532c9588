package follow

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"motcua/directory/client"
	"motcua/directory/edition"
	"motcua/directory/release/depot"
	"motcua/directory/replica"
	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// Config says what a Follower keeps up to date. All fields are required.
type Config struct {
	Replica *replica.Replica
	Link    *transport.Transport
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
	newer    job.Signal       // a peer has a newer edition
	sighted  job.Signal       // a server of the directory may be in reach again
	// installing is held while an edition is taken, so that each is compared with the one before.
	installing sync.Mutex
	// readersWaitFrom is from when on a reader waits for a retired version again, in Unix milliseconds.
	readersWaitFrom atomic.Int64
}

// New returns a follower that answers other nodes at once. Its jobs fetch editions.
func New(cfg Config) *Follower {
	f := &Follower{
		cfg: cfg, editions: client.NewEditions(cfg.Replica, handsAtOnce),
	}
	cfg.Link.OnContact(f.sight)
	cfg.Link.Handle(client.EditionProtocol, transport.Known, f.handOut)
	cfg.Replica.FetchWith(f.fetchForReader)
	depot.ServeFiles(cfg.Link, cfg.Replica.RetiredBytes)
	return f
}

// Jobs fetch editions from the directory and from peers, and have revived keys revoked again.
func (f *Follower) Jobs(peers Gossip) []job.Job {
	return []job.Job{editionJob(f.awaitEdition, &f.sighted), f.peersJob(peers), f.revivedJob()}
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
		f.newer.Send()
	}
}

// Retry makes the follower ask the directory at once, if it waits after a failure.
func (f *Follower) Retry() { f.sighted.Send() }

func (f *Follower) sight(name replication.Name) {
	if f.cfg.Replica.IsMember(name) {
		f.Retry()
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
	err = f.cfg.Replica.Install(b)
	switch {
	case errors.Is(err, edition.ErrFork):
		f.keepFork(f.cfg.Replica.Bytes(), wholeOf(b))
	case errors.Is(err, edition.ErrOld):
		return false, nil
	case err == nil && f.cfg.Replica.Contradicted() != nil:
		f.keepFork(f.cfg.Replica.Contradicted(), f.cfg.Replica.Bytes())
	}
	return err == nil, err
}

// editionJob awaits one edition after the other. After a failure it waits, longer each time and not equally long
// everywhere, but only until a server is sighted.
func editionJob(await func(context.Context) error, sighted *job.Signal) job.Job {
	return job.Job{
		Name: "directory/edition", Do: await, Every: job.AtOnce, Wake: sighted.Sent,
		Retry: job.Backoff{First: editionRetry, Max: longestRetry}, Jitter: 0.25, Quiet: true,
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
