package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/disk"
	"motcua/crypto/identity"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/follow"
	"motcua/directory/health"
	"motcua/directory/replica"
	"motcua/node/blob"
	"motcua/node/drill"
	"motcua/node/guardian"
	"motcua/node/https"
	"motcua/node/internal/clock"
	"motcua/node/notice"
	"motcua/node/office"
	"motcua/node/papers"
	"motcua/node/peer"
	"motcua/node/session"
	"motcua/node/setup"
	"motcua/node/store"
	"motcua/node/update"
	"motcua/node/upkeep"
	"motcua/node/visitor"
	"motcua/replication"
	"motcua/replication/courier"
	"motcua/replication/gossip"
	keeping "motcua/replication/guardian"
	"motcua/replication/link"
	"motcua/replication/relay"
	"motcua/replication/seat"
	"motcua/replication/spool"
)

// Config is how a node is run.
type Config struct {
	Dir  string
	Conn net.PacketConn // for other machines; the server closes it
	// TCP is for those of them for which UDP does not pass, at the port number of Conn; the server closes it. It may
	// be nil.
	TCP net.Listener
	// HTTP is where browsers connect; nil: no pages are served (a simulation).
	HTTP net.Listener
	// HTTPS is nil where a proxy serves it, or nobody.
	HTTPS *HTTPS
	// Pages makes the handler of the pages. It may be nil where HTTP is.
	Pages func(*office.Office, *Server) (http.Handler, error)
	// Phones is where phones connect that take pictures of papers; it may be nil. PhonePages narrows the pages for it.
	Phones     net.Listener
	PhonePages func(http.Handler) http.Handler
	// Scans is the folder into which the office's scanner writes, "" for none.
	Scans string
	// Store are the settings of the store; zero is right.
	Store store.Options
	// Addr and Portal are where the node is reached from now on; empty: where it was.
	Addr, Portal string
	// Program and Release are the path and the semantic version of the program, for updates.
	Program, Release string
	// Version of the program, told to peers.
	Version string
	Now     func() time.Time // the machine's clock; default time.Now
	Log     *slog.Logger     // default: nothing
}

// parts is what a node has opened. Open sets each field once.
type parts struct {
	cfg       Config
	log       *slog.Logger
	enrolment enrolment
	genesis   directory.Genesis
	ring      *identity.Ring

	clock    *clock.Clock // once it is open, cfg.Now is the office's time and not the machine's
	replica  *replica.Replica
	store    *store.Store
	blobs    *blob.Store
	spool    *spool.Spool
	link     *link.Link
	calls    *client.Client
	follower *follow.Follower
	courier  *courier.Courier
	relays   *relay.Client
	relay    *relay.Relay

	backupKey *keeping.KeyFile
	guardian  *keeping.Guardian // of others
	backup    *guardian.Streamer
	gossip    *gossip.Gossip
	office    *office.Office
	upkeep    *upkeep.Keeper
	drills    *drill.Driller
	setup     *setup.Setup
	https     *https.Keeper // nil where the node does not serve it
	post      notice.Post   // to applicants
}

// Server is a node.
type Server struct {
	*parts
	rotation rotation
	settings settings
	tools    tools
	updates  *update.Taker
	sessions session.Verified

	ready   chan struct{}
	started time.Time
	close   []func() error // in the order of opening
}

func newServer(p *parts) *Server {
	n := &Server{parts: p, settings: settings{p}, ready: make(chan struct{})}
	n.rotation = rotation{parts: p, rotated: make(chan struct{}), rotate: make(chan struct{}, 1)}
	n.tools = tools{p}
	return n
}

// checksAtOnce bounds the memory that password checks take: 19 MiB each. One is the desk's alone.
const checksAtOnce = 3

// Open opens the data folder and the link, and serves peers at once; Run does the rest. On an error nothing is left
// open.
func Open(cfg Config) (*Server, error) {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	n := newServer(&parts{cfg: cfg, log: cfg.Log})
	n.started = cfg.Now()
	n.opened(n.closeSockets)
	for _, step := range []func() error{n.openFolder, n.openStores, n.connect, n.openUpkeep} {
		if err := step(); err != nil {
			return nil, errors.Join(err, n.closeAll())
		}
	}
	return n, nil
}

// closeSockets closes the sockets for other machines if the link has not.
func (n *Server) closeSockets() error {
	var errs []error
	for _, c := range []io.Closer{n.cfg.Conn, n.cfg.TCP} {
		if c == nil {
			continue
		}
		if err := c.Close(); !errors.Is(err, net.ErrClosed) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

func (n *Server) opened(close func() error) { n.close = append(n.close, close) }

// closeAll closes in the opposite order of opening.
func (n *Server) closeAll() error {
	var errs []error
	for i := len(n.close) - 1; i >= 0; i-- {
		errs = append(errs, n.close[i]())
	}
	n.close = nil
	return errors.Join(errs...)
}

func (n *parts) path(name string) string { return filepath.Join(n.cfg.Dir, name) }

// openFolder reads who this node is.
func (n *Server) openFolder() (err error) {
	if n.enrolment, n.genesis, err = loadEnrolment(n.cfg.Dir); err != nil {
		return err
	}
	if err := checkRestored(n.cfg.Dir); err != nil {
		return err
	}
	lock, err := disk.Lock(n.cfg.Dir)
	if err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	n.opened(lock.Close)
	if err := n.enrolment.move(n.cfg.Dir, n.cfg.Addr, n.cfg.Portal); err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	if err := n.rotation.openKeys(); err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	if n.replica, err = replica.Open(n.path(replicaFolder), n.genesis); err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	n.keepSpares()
	return n.rotation.adopt() // a crash may have come between the edition and this
}

func (n *Server) openStores() (err error) {
	o := n.cfg.Store
	if o.Log == nil {
		o.Log = n.log
	}
	if n.store, err = store.Open(n.path(storeFolder), o); err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	n.opened(n.store.Close)
	unwatch := n.store.WatchSyncs(n.cfg.Dir)
	n.opened(func() error { unwatch(); return nil })
	if n.blobs, err = blob.Open(n.path(blobFolder)); err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	n.opened(n.blobs.Close)
	if n.spool, err = spool.Open(n.path(spoolFolder)); err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	return nil
}

// connect joins the rooms over the link.
func (n *Server) connect() (err error) {
	openClock(n)
	self := replication.Name(n.enrolment.Office)
	n.link, err = link.New(link.Config{
		Name: self, Identity: n.ring.Now(), Ring: n.ring, Resolver: n.replica, Conn: n.cfg.Conn,
		Listener: n.cfg.TCP, Now: n.cfg.Now, Log: n.log,
	})
	if err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	n.opened(n.link.Close)
	n.calls = client.New(n.link, n.replica)
	n.office = office.New(office.Config{
		Code: n.enrolment.Office, Identity: n.ring.Now(), Ring: n.ring, Store: n.store, Blobs: n.blobs, Spool: n.spool,
		Directory: n.replica,
		Catalogue: n.replica, Calls: office.CallsOf(n.calls),
		Nodes: n.replica, Procedures: n.replica.Procedures, OpenOffices: n.replica.Offices,
		Province: n.replica, Witness: n.calls, Peers: peers{n.link}, Offices: n.offices,
		Passwords: session.NewPasswords(checksAtOnce), Carrier: &n.post, Portal: n.enrolment.Portal,
		Backup: func(ctx context.Context, blob digest.Digest, size int64, w io.Writer) error {
			return n.backup.File(ctx, blob, size, w)
		},
		Scans: n.cfg.Scans, Addresses: papers.Addresses{
			Phones: n.cfg.Phones, Pages: n.cfg.HTTP, Portal: n.enrolment.Portal, Interfaces: net.InterfaceAddrs,
		},
		Registry: n.calls, Clock: n.clock,
		Now: n.cfg.Now, Log: n.log, Wake: func(to replication.Name) { n.courier.Wake(to) },
		Progress: func(to replication.Name, q replication.Queued) replication.Progress { return n.courier.Progress(to, q) },
	})
	n.office.Reach.SetRecovery(n.replica.Recovered())
	n.openRelays()
	n.courier = courier.New(courier.Config{
		Self: self, Identity: n.ring.Now(), Ring: n.ring, Link: n.link, Spool: n.spool, Outbox: n.office.Post.Outbox(),
		Inbox:    n.office.Arrivals.Inbox(),
		Resolver: n.replica, Relay: n.relays, Log: n.log,
	})
	if err := errors.Join(n.openRelay(), n.openBackup()); err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	if err := openSetup(n); err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	n.settings.loadTaxGateway()
	outside{n.parts}.connect()
	n.settings.loadSigning()
	n.openFollower()
	n.link.Stay(n.keeps)
	n.link.Splice()
	n.openUpdates()
	client.ServeTime(n.link, func() time.Time { return sureTime(n.clock.Status()) })
	n.link.Handle(health.Protocol, link.Known, n.servePulse)
	n.link.Handle(health.FormsProtocol, link.Known, func(context.Context, link.Caller, *link.Stream) {})
	n.link.Handle(peer.Protocol, link.Known, n.answer)
	n.gossip, err = gossip.New(gossip.Config{
		Name: self, Link: n.link, Key: n.genesis.GossipKey, Advertise: n.enrolment.Addr, Seeds: n.seeds,
		OnPeer: n.seen, Log: n.log,
	}, n.meta())
	if err != nil {
		return fmt.Errorf("open node: %w", err)
	}
	n.opened(n.gossip.Close)
	return nil
}

// Prove signs a session anew, in which a second factor was just shown.
func (n *Server) Prove(s session.Session) (string, error) {
	return session.Prove(n.ring.Now(), s, n.cfg.Now())
}

// Issue signs a session of an account that has just proven itself here.
func (n *Server) Issue(a directory.Account) (string, error) {
	return session.Issue(n.ring.Now(), n.enrolment.Office, a, n.cfg.Now())
}

// keys are those of an office whose node is trusted now. A server of the directory is no office: it signs nobody in.
func (n *Server) keys(code directory.OfficeCode) (*identity.Keys, error) {
	if code == n.enrolment.Office {
		return &identity.Keys{TLS: &n.ring.Now().TLS.PublicKey}, nil // sessions need no other
	}
	if node, ok := n.replica.Node(code); !ok || node.Revoked != 0 {
		return nil, fmt.Errorf("node of %s: %w", code, session.ErrInvalid)
	}
	p, err := n.replica.Resolve(replication.Name(code))
	if err != nil {
		return nil, err
	}
	if !p.Revoked.IsZero() || p.Keys == nil { // by an edition that came between the two
		return nil, fmt.Errorf("node of %s: %w", code, session.ErrInvalid)
	}
	return p.Keys, nil
}

// seeds are the peers that ought to be there: the directory's servers, and the other offices, so that they find each
// other again after a power cut that the directory has not survived.
func (n *Server) seeds() (out []gossip.Seed) {
	for _, m := range n.replica.Members() {
		out = append(out, gossip.Seed{Name: replication.Name(m.Name), Addr: m.Addr})
	}
	for _, p := range n.replica.Nodes() {
		if p.Office != n.enrolment.Office && p.Addr != "" {
			out = append(out, gossip.Seed{Name: replication.Name(p.Office), Addr: p.Addr})
		}
	}
	return out
}

// offices are those with a node that is trusted.
func (n *Server) offices() (out []replication.Name) {
	for _, p := range n.replica.Nodes() {
		if p.Revoked == 0 {
			out = append(out, replication.Name(p.Office))
		}
	}
	return out
}

// Ready is closed when the node answers people and peers.
func (n *Server) Ready() <-chan struct{} { return n.ready }

// Office is the use cases of this node.
func (n *Server) Office() *office.Office { return n.office }

// Replica is the node's copy of the public tables.
func (n *Server) Replica() *replica.Replica { return n.replica }

// Line tells whether the line is up, as far as drills go.
func (n *Server) Line() bool { return n.link.Line() }

// Run serves until ctx ends, then closes everything. Call it once.
func (n *Server) Run(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	var work sync.WaitGroup
	errs := make(chan error, 4)
	claim := seat.NewClaim(n.link, n.started, n.servers)
	work.Go(func() { errs <- n.keepSeat(ctx, claim) })
	work.Go(func() { n.clock.Run(ctx, otherClocks(n)) })
	work.Go(func() { n.upkeep.Run(ctx) })
	work.Go(func() { n.upkeep.AwaitRefill(ctx); n.office.Background(ctx) }) // acts wait for Background
	work.Go(func() { n.follower.Run(ctx, n.gossip) })
	work.Go(func() { n.tell(ctx) })
	work.Go(func() {
		claim.Await(ctx) // a second machine must not draw the post to itself
		n.follower.KeepPlace(ctx, n.enrolment.Office, n.enrolment.Addr, n.enrolment.Portal)
	})
	work.Go(func() { n.rotation.keepKeys(ctx) })
	work.Go(func() { n.relays.Run(ctx) })
	work.Go(func() { n.keepParcels(ctx) })
	work.Go(func() { n.backup.Run(ctx) })
	work.Go(func() { n.drills.Run(ctx) })
	work.Go(func() { n.setup.Run(ctx) })
	work.Go(func() { n.guardian.Run(ctx) })
	work.Go(func() { errs <- n.courier.Run(ctx) })
	work.Go(func() { errs <- n.servePages(ctx) })
	work.Go(func() { errs <- n.updates.Run(ctx) })
	var err error
	select {
	case <-ctx.Done():
	case err = <-errs:
	case <-n.store.Failed():
		err = n.store.Err()
	}
	stop()
	work.Wait()
	if err == nil {
		err = n.updates.Stopped()
	}
	return errors.Join(err, n.closeAll())
}

// The bounds of a browser's connection.
const (
	headTime  = 10 * time.Second
	bodyTime  = 30 * time.Minute // a scan over a slow line
	idleTime  = 2 * time.Minute
	maxHeader = 16 << 10
	closeTime = 5 * time.Second
)

// servePages serves browsers until ctx ends.
func (n *Server) servePages(ctx context.Context) error {
	if n.cfg.HTTP == nil {
		close(n.ready)
		<-ctx.Done()
		return nil
	}
	h, err := n.cfg.Pages(n.office, n)
	if err != nil {
		return fmt.Errorf("serve pages: %w", err)
	}
	all := entrances(n, h)
	close(n.ready)
	var work sync.WaitGroup
	defer work.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	ended := make(chan error, len(all))
	for l, h := range all {
		work.Go(func() { ended <- n.serveHTTP(ctx, l, h) })
	}
	if n.https != nil {
		work.Go(func() { n.https.Run(ctx) })
	}
	return <-ended
}

func (n *parts) serveHTTP(ctx context.Context, l net.Listener, h http.Handler) error {
	srv := &http.Server{
		Handler: h, ReadHeaderTimeout: headTime, ReadTimeout: bodyTime, WriteTimeout: bodyTime, IdleTimeout: idleTime,
		MaxHeaderBytes: maxHeader, ErrorLog: slog.NewLogLogger(visitor.Hide(n.log).Handler(), slog.LevelDebug),
	}
	done := make(chan struct{})
	context.AfterFunc(ctx, func() {
		defer close(done)
		last, cancel := context.WithTimeout(context.Background(), closeTime)
		defer cancel()
		if srv.Shutdown(last) != nil {
			srv.Close()
		}
	})
	if err := srv.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serve pages: %w", err)
	}
	<-done
	return nil
}
