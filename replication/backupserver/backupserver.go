package backupserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
	"motcua/replication/transport"
)

// Config is what a guardian works with. Dir, Link, Resolver and Serves are required.
type Config struct {
	Dir      string
	Link     *transport.Transport
	Resolver replication.Resolver
	// Serves tells whether this is the guardian of an office.
	Serves func(replication.Name) bool
	// Succeeds tells whether an office has taken over from one that has closed; nil: none has.
	Succeeds func(heir, closed replication.Name) bool
	Key      *KeyFile // nil: it hands no key on
	// Quota is how many bytes an office may have kept; 0 for 64 GiB.
	Quota int64
	// Reserve is how many bytes of the disk are left to the machine's own work; 0 for 4 GiB.
	Reserve uint64
	// Limits returns quota and reserve as they are set at the moment. If it is not nil, it takes the place of both.
	Limits func() (quota int64, reserve uint64)
	// Free tells how many bytes are left on the disk of a folder; nil asks the operating system.
	Free func(dir string) (uint64, error)
	Log  *slog.Logger // default: nothing
	// Now is the clock by which what was dropped expires; nil for the machine's.
	Now func() time.Time
	// BeforeStore is called each time before an office reaches a store. The office waits for it. It may be nil.
	BeforeStore func(ctx context.Context, store, office replication.Name)
	// Self names this server among those that share a store. Without it, each start takes the leases over again.
	Self replication.Name
}

// Server keeps backups. It is safe for concurrent use.
type Server struct {
	cfg     Config
	log     *slog.Logger
	fetched chan replication.Name  // whose streams are to be checked
	wake    *job.Signal            // there is one in fetched
	bucket  func() (Bucket, error) // nil unless it is a store

	mu      sync.Mutex
	folders map[string]func() (*folder, error)
	visits  map[string]*visit // under way, by folder
}

func (cfg Config) withDefaults() Config {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Free == nil {
		cfg.Free = disk.Free
	}
	if cfg.Limits == nil {
		cfg.Limits = func() (int64, uint64) { return cmp.Or(cfg.Quota, 64<<30), cmp.Or(cfg.Reserve, 4<<30) }
	}
	return cfg
}

func newGuardian(cfg Config, wake *job.Signal) (*Server, error) {
	if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("open guardian: %w", err)
	}
	return &Server{
		cfg: cfg, log: cfg.Log, fetched: make(chan replication.Name, maxFetched), wake: wake,
		folders: map[string]func() (*folder, error){}, visits: map[string]*visit{},
	}, nil
}

// Open opens the guardian's folder, making it if there is none, and serves the link.
func Open(cfg Config) (*Server, error) {
	g, err := newGuardian(cfg.withDefaults(), new(job.Signal))
	if err != nil {
		return nil, err
	}
	cfg.Link.Handle(Protocol, transport.Known, g.serve)
	cfg.Link.Handle(ForgetProtocol, transport.Known, g.serveOrder)
	return g, nil
}

// shelf opens the backup of an office. That of a store serves as long as ctx lasts.
func (g *Server) shelf(ctx context.Context, office replication.Name) (shelf, error) {
	return g.shelfIn(ctx, folderName(office), nil)
}

// shelfIn opens the backup in a folder. Seen is a store's lease if the caller has read it, else nil.
func (g *Server) shelfIn(ctx context.Context, folder string, seen *sighting) (shelf, error) {
	f, err := g.unloadedShelf(ctx, folder)
	if err != nil || f.store == nil {
		return f, err
	}
	if err := f.store.load(seen); err != nil {
		return shelf{}, err
	}
	return f.store.shelf(), nil
}

// unloadedShelf makes no request. So that of a store knows no heads yet.
func (g *Server) unloadedShelf(ctx context.Context, folder string) (shelf, error) {
	f, err := g.folder(folder)
	if err != nil {
		return shelf{}, err
	}
	if g.bucket == nil {
		return f.shelf(), nil
	}

	b, err := g.bucket()
	if err != nil {
		return shelf{}, err
	}
	s := &bucketShelf{
		bucketState: new(bucketState), ctx: ctx, b: b, prefix: folder + "/", self: g.cfg.Self, local: f, log: g.log,
	}
	return s.shelf(), nil
}

// serves tells whether an office may read and write. One that has a backup here may, until it has moved it away.
func (g *Server) serves(office replication.Name) bool {
	if g.cfg.Serves(office) {
		return true
	}
	if g.bucket != nil || !g.hasFolder(office) {
		return false
	}
	f, err := g.folder(folderName(office))
	return err == nil && len(f.list()) > 0
}

// hasFolder tells whether there may be something of an office.
func (g *Server) hasFolder(office replication.Name) bool {
	if g.bucket != nil {
		return true
	}
	_, err := os.Stat(filepath.Join(g.cfg.Dir, folderName(office)))
	return !errors.Is(err, fs.ErrNotExist)
}

// folder opens the folder of an office by its folderName, once. That visits each file, and holds up no other office.
func (g *Server) folder(name string) (*folder, error) {
	g.mu.Lock()
	open := g.folders[name]
	if open == nil {
		open = sync.OnceValues(func() (*folder, error) {
			f, err := openFolder(filepath.Join(g.cfg.Dir, name))
			if err != nil { // the next caller tries again
				g.mu.Lock()
				defer g.mu.Unlock()
				delete(g.folders, name)
			}
			return f, err
		})
		g.folders[name] = open
	}
	g.mu.Unlock()
	return open()
}

// Kept is what a guardian has of an office.
type Kept struct {
	Office  replication.Name `json:"office"`
	Bytes   int64            `json:"bytes"`
	Streams int              `json:"streams"`
	Until   time.Time        `json:"until"` // the newest segment has everything up to then
	Stream  string           `json:"stream,omitempty"`
	// DroppedUntil is when the last of what the office has dropped is deleted; zero for nothing. Bytes includes that.
	DroppedUntil time.Time `json:"dropped_until,omitzero"`
}

// Kept tells what is kept of some offices; of those with nothing it says nothing.
func (g *Server) Kept(offices []replication.Name) ([]Kept, error) {
	return g.KeptContext(context.Background(), offices)
}

// KeptContext is [Server.Kept] for a store, which may be slow to answer.
func (g *Server) KeptContext(ctx context.Context, offices []replication.Name) ([]Kept, error) {
	out := make([]Kept, len(offices))
	err := inParallel(len(offices), func(i int) error {
		if !g.hasFolder(offices[i]) {
			return nil
		}
		f, err := g.shelf(ctx, offices[i])
		if err != nil {
			return err
		}
		d, err := f.drops()
		if err != nil {
			return err
		}

		k := Kept{Office: offices[i], Bytes: f.bytes()}
		if times := d.times(); len(times) > 0 {
			k.DroppedUntil = time.Unix(slices.Max(times), 0).Add(Grace)
		}
		if heads := f.live(d); len(heads) > 0 {
			k.Streams, k.Until, k.Stream = len(heads), time.Unix(heads[0].Made, 0), fmt.Sprintf("%x", heads[0].Stream)
		}
		out[i] = k
		return nil
	})
	return slices.DeleteFunc(out, func(k Kept) bool { return k.Bytes == 0 }), err
}
