package backupserver

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// StoreProtocol reaches a store through a server. The caller names the store and one of [Protocol] and
// [ForgetProtocol]. The server sends a [Reply], and then that protocol is spoken.
const StoreProtocol = "guardian-store/1"

type storeRequest struct {
	Store    replication.Name `cbor:"1,keyasint"`
	Protocol string           `cbor:"2,keyasint"`
}

// IsStore tells whether a guardian's name is that of an S3 store.
func IsStore(name replication.Name) bool { return strings.HasPrefix(string(name), "s3:") }

// ErrElsewhere is the error of a store that only another server reaches. The office goes on to the next server.
var ErrElsewhere = errors.New("its folder is on another server")

// Route is how a machine reaches guardians.
type Route struct {
	Link *transport.Transport
	// Via returns the servers through which a store is reached, none if it is unknown. It may be nil.
	Via func(store replication.Name) []replication.Name
}

type opener func(ctx context.Context, to replication.Name, protocol string) (*transport.Stream, error)

func (r Route) open(
	ctx context.Context, to replication.Name, protocol string, open opener,
) (*transport.Stream, error) {
	if !IsStore(to) {
		return open(ctx, to, protocol)
	}
	var servers []replication.Name
	if r.Via != nil {
		servers = r.Via(to)
	}
	failed := fmt.Errorf("store %s: %w", to, replication.ErrUnknown)
	best := 0
	for _, server := range servers {
		s, err := open(ctx, server, StoreProtocol)
		if err == nil {
			err = askForStore(ctx, s, storeRequest{to, protocol})
		}
		if err == nil {
			return s, nil
		}
		if relevance(err) < best {
			continue
		}
		best = relevance(err)
		// Only an outage is wrapped: that a server is revoked or too old says nothing of the store.
		failed = fmt.Errorf("no server of the directory reaches the store; the log of %s may say why (%v)", server, err)
		if errors.Is(err, transport.ErrUnreachable) {
			failed = fmt.Errorf("no server of the directory reaches the store: %w", err)
		}
	}
	return nil, failed
}

// relevance ranks the errors of servers by how much they say of a store.
func relevance(err error) int {
	denied, answered := errors.AsType[*Denied](err)
	switch {
	case !answered:
		return 1
	case *denied == Denied{NotServed}: // the folder is on another server
		return 0
	}
	return 2
}

func askForStore(ctx context.Context, s *transport.Stream, q storeRequest) error {
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(commitTime)
	var r Reply
	err := s.Send(q)
	if err == nil {
		err = s.Receive(&r, maxMessage)
	}
	if err == nil && r.No != "" {
		err = &Denied{r.No}
	}
	if err != nil {
		s.Cancel()
	}
	return err
}

// Stores makes guardians of S3 stores. This machine has their keys, and passes on what offices send. An office
// reaches only its own backup, as at any guardian. It is safe for concurrent use.
type Stores struct {
	cfg    Config
	bucket func(replication.Name) (Bucket, error)
	wake   job.Signal

	mu        sync.Mutex
	guardians map[replication.Name]*Server
}

// partLife is how long a file may lie on its way to a store.
const partLife = 24 * time.Hour

// OpenStores serves the link. [Config.Dir] takes files on their way. Bucket returns the client of a store.
func OpenStores(cfg Config, bucket func(store replication.Name) (Bucket, error)) *Stores {
	s := &Stores{cfg: cfg.withDefaults(), bucket: bucket, guardians: map[replication.Name]*Server{}}
	s.cfg.Self = cmp.Or(cfg.Self, replication.Name(rand.Text()))
	cfg.Link.Handle(StoreProtocol, transport.Known, s.serve)
	return s
}

// Guardian returns the guardian of a store.
func (s *Stores) Guardian(name replication.Name) (*Server, error) {
	if _, err := s.bucket(name); err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if g := s.guardians[name]; g != nil {
		return g, nil
	}
	cfg := s.cfg
	cfg.Dir, cfg.Log = filepath.Join(cfg.Dir, folderName(name)), cfg.Log.With("guardian", name)
	g, err := newGuardian(cfg, &s.wake)
	if err != nil {
		return nil, err
	}
	g.bucket = func() (Bucket, error) { return s.bucket(name) }
	s.guardians[name] = g
	return g, nil
}

func (s *Stores) serve(ctx context.Context, from transport.Caller, st *transport.Stream) {
	defer context.AfterFunc(ctx, st.Cancel)()
	st.SetStall(commitTime)
	var q storeRequest
	if st.Receive(&q, maxRequest) != nil || q.Protocol != Protocol && q.Protocol != ForgetProtocol {
		st.Cancel()
		return
	}
	var seen sighting
	g, err := s.Guardian(q.Store)
	if err == nil {
		seen, err = g.reachBucket(ctx, from.Peer.Name) // if this server cannot, the office tries the next
	}
	if err == nil && s.cfg.BeforeStore != nil {
		s.cfg.BeforeStore(ctx, q.Store, from.Peer.Name)
	}
	var r Reply
	if errors.Is(err, ErrElsewhere) {
		r.No = NotServed
	} else if err != nil {
		s.cfg.Log.Error("a store for backups cannot be used", "guardian", q.Store, "peer", from.Peer.Name, "err", err)
		r.No = Failed
	}
	switch {
	case st.Send(r) != nil || err != nil:
	case q.Protocol == Protocol:
		g.converse(ctx, from, st, &seen)
	default:
		g.serveOrder(ctx, from, st)
	}
}

// reachBucket tries the store by reading an office's lease.
func (g *Server) reachBucket(ctx context.Context, office replication.Name) (sighting, error) {
	b, err := g.bucket()
	if err != nil {
		return sighting{}, err
	}
	return (&bucketShelf{ctx: ctx, b: b, prefix: folderName(office) + "/"}).readLease()
}

// Jobs check streams when they are fetched, and delete files that never got to a store.
func (s *Stores) Jobs() []job.Job {
	return []job.Job{
		{Name: "guardian/store-parts", Do: s.dropOldParts, Delay: lookEvery, Every: lookEvery},
		{Name: "guardian/store-fetched", Do: s.checkFetched, Wake: s.wake.Sent},
	}
}

func (s *Stores) checkFetched(ctx context.Context) (failed error) {
	s.mu.Lock()
	all := slices.Collect(maps.Values(s.guardians))
	s.mu.Unlock()
	for _, g := range all {
		failed = errors.Join(failed, g.checkFetched(ctx))
	}
	return failed
}

func (s *Stores) dropOldParts(context.Context) error {
	return filepath.WalkDir(s.cfg.Dir, func(path string, e fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = e.Info()
		}
		if err == nil && !info.IsDir() && time.Since(info.ModTime()) > partLife {
			err = os.Remove(path)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
}
