package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory/client"
	"motcua/directory/health"
	"motcua/directory/replica/follow"
	"motcua/node/account/session"
	"motcua/node/casework/attachment"
	"motcua/node/casework/attachment/malware"
	"motcua/node/mail"
	"motcua/node/office"
	"motcua/node/office/migration"
	"motcua/node/office/services"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/gossip"
	"motcua/replication/relay"
	"motcua/replication/transfer"
	"motcua/replication/transport"
)

// checksAtOnce bounds the memory that password checks take: 19 MiB each. One is the desk's alone.
const checksAtOnce = 3

// Open opens the data folder and the link, replays the backup if that is ahead, and serves peers; Run does the rest.
// On an error nothing is left open.
func Open(cfg Config) (_ *Server, err error) {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	opened := closers{cfg.closeSockets}
	defer func() {
		if err != nil {
			err = errors.Join(err, opened.close())
		}
	}()
	f, err := openFolder(cfg, &opened)
	if err != nil {
		return nil, err
	}
	keys, err := openRotation(f)
	if err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}
	if err := keys.adopt(); err != nil { // a crash may have come between the edition and this
		return nil, err
	}

	handled := make(chan struct{})
	l, err := transport.New(transport.Config{
		Name: f.self(), Identity: f.ring.Now(), Ring: f.ring, Resolver: f.primary.Resolver(f.replica),
		Conn: f.cfg.Conn, Listener: f.cfg.TCP, Now: f.cfg.Now, Log: f.log, Ready: handled,
		Machine: hostOf(f.cfg.Dir).machine(),
	})
	if err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}
	opened.add(l.Close)
	if err := f.replayBackup(context.Background(), l); err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}

	f.guardNumbers()
	n, err := connect(f, l, keys, &opened)
	if err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}
	close(handled)
	return n, nil
}

// connect makes the parts of a node, each from those above it.
func connect(f *folder, l *transport.Transport, keys *rotation, opened *closers) (_ *Server, err error) {
	// These three are called back by parts that they need themselves, so they are declared before they are made.
	var (
		copies  backups           // the office asks them for lost files; they tell the office of an old disk
		carrier *transfer.Service // the office and the relays wake it; it takes the office's parcels to the relays
		n       *Server           // the office, the follower and the updates call it, and only once Open has returned
	)
	calls := client.New(l, f.replica)
	post := &mail.Post{Up: l.Line, Dir: f.cfg.Dir}
	o := office.New(office.Config{
		Code: f.enrolment.Office, Identity: f.ring.Now(), Ring: f.ring, Store: f.store, Blobs: f.blobs, Spool: f.spool,
		Directory: f.replica, Catalogue: f.replica, Province: f.replica, Nodes: f.replica,
		Procedures: f.replica.Procedures, OpenOffices: f.replica.Offices, Offices: f.offices,
		Calls: office.CallsOf(calls), Witness: calls, Registry: calls, Peers: peers{l},
		Passwords: session.NewPasswords(checksAtOnce), Carrier: post, Portal: f.enrolment.Portal,
		Scans: f.cfg.Scans, Addresses: attachment.Addresses{
			Phones: f.cfg.Phones, Pages: f.cfg.HTTP, Portal: f.enrolment.Portal, Interfaces: net.InterfaceAddrs,
		},
		Now: f.cfg.Now, Clock: f.clock, Log: f.log,
		Backup: func(ctx context.Context, blob digest.Digest, size int64, w io.Writer) error {
			return copies.backup.File(ctx, blob, size, w)
		},
		IsUp:     func(office replication.Name) bool { return l.Line() && n.gossip.IsUp(office) },
		Wake:     func(to replication.Name) { carrier.Wake(to) },
		Progress: func(to replication.Name, q replication.Queued) replication.Progress { return carrier.Progress(to, q) },
	})
	services.Declare(o, nil)
	if err := migration.Run(context.Background(), o, f.cfg.Dir); err != nil {
		return nil, err
	}
	o.Begin()
	scanner := malware.Attach(&o.Ledger, f.cfg.Clamd)
	o.Reach.SetRecovery(f.replica.Recovered())
	if copies, err = f.openBackups(l, o); err != nil {
		return nil, err
	}
	keeper, err := f.openUpkeep(o, copies.backup)
	if err != nil {
		return nil, err
	}
	relays := relay.NewClient(relay.ClientConfig{
		Link: l, Relays: f.relaysFor, Own: func() []replication.Name { return f.relaysFor(f.self()) }, Log: f.log,
		Settle: func(ctx context.Context, rs ...signed.Record) (int, error) { return carrier.Settle(ctx, rs...) },
	})
	carrier = transfer.New(transfer.Config{
		Self: f.self(), Identity: f.ring.Now(), Ring: f.ring, Link: l, Spool: f.spool, Outbox: o.Post.Outbox(),
		Inbox: o.Arrivals.Inbox(), Resolver: f.replica, Relay: relays, Log: f.log,
	})
	ownRelay, err := f.openRelay(l)
	if err != nil {
		return nil, err
	}
	certificates, err := f.openHTTPS(l)
	if err != nil {
		return nil, err
	}
	inForce, err := f.openSetup(l, o, carrier, post)
	if err != nil {
		return nil, err
	}
	online := sync.OnceFunc(copies.backup.Online)
	p := &parts{
		folder: f, link: l, calls: calls, office: o, courier: carrier, relays: relays, relay: ownRelay, backups: copies,
		upkeep: keeper, drills: f.newDriller(o, copies.backup), setup: inForce, https: certificates, post: post,
		scanner: scanner,
		updates: f.newUpdates(l, o, func() bool { return n.DirectoryInReach() }),
		follower: follow.New(follow.Config{
			Replica: f.replica, Link: l, Client: calls, Dir: f.cfg.Dir, Log: f.log,
			Installed: func() error { return n.useEdition() },
			Answered: func() {
				o.Reach.HeardFrom(env.TheDirectory)
				online()
			},
		}),
	}
	p.loadSettings()
	p.serveStandby()
	g, err := p.servePeers()
	if err != nil {
		return nil, err
	}
	opened.add(g.Close)
	n = newServer(p, g, keys, *opened)
	return n, nil
}

// loadSettings connects the office to the outside systems that the folder names.
func (n *parts) loadSettings() {
	s := sendSettings{n}
	s.loadTaxGateway()
	s.loadReceiptProvider()
	outside{n}.connect()
	outside{n}.connectPlatform()
	outside{n}.connectBank()
	s.loadSigning()
}

// servePeers answers other machines, and then tells them by gossip that this node is there.
func (n *parts) servePeers() (*gossip.Gossip, error) {
	n.link.Stay(n.keeps)
	n.link.Splice()
	client.ServeTime(n.link, func() time.Time { return sureTime(n.clock.Status()) })
	n.link.Handle(health.Protocol, transport.Known, n.servePulse)
	n.link.Handle(peer.Protocol, transport.Known, n.answer)
	return gossip.New(gossip.Config{
		Name: n.self(), Link: n.link, Key: n.genesis.GossipKey, Advertise: n.enrolment.Addr, Seeds: n.seeds,
		OnPeer: n.seen, Log: n.log,
	}, n.meta())
}

// closers close what a node has opened. They are in the order of opening.
type closers []func() error

func (cs *closers) add(close func() error) { *cs = append(*cs, close) }

// close closes in the opposite order, once.
func (cs *closers) close() error {
	var errs []error
	for _, close := range slices.Backward(*cs) {
		errs = append(errs, close())
	}
	*cs = nil
	return errors.Join(errs...)
}

// closeSockets closes the sockets for other machines if the link has not.
func (cfg Config) closeSockets() error {
	var errs []error
	for _, c := range []io.Closer{cfg.Conn, cfg.TCP} {
		if c == nil {
			continue
		}
		if err := c.Close(); !errors.Is(err, net.ErrClosed) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}
