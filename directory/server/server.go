package server

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/client"
	"motcua/directory/datadir"
	"motcua/directory/health"
	"motcua/directory/provision"
	"motcua/directory/release/depot"
	"motcua/directory/server/cluster"
	"motcua/directory/server/monitor"
	"motcua/replication"
	"motcua/replication/clonecheck"
	"motcua/replication/gossip"
	"motcua/replication/job"
	"motcua/replication/storage/badgerfiles"
	"motcua/replication/storage/disk"
	"motcua/replication/transport"
)

// Config says which server this is. Dir, Conn, Genesis and Identity are required.
type Config struct {
	Dir  string
	Conn net.PacketConn // the one socket for other machines; the server closes it
	// TCP is for those of them for which UDP does not pass, at the port number of Conn; the server closes it. It may
	// be nil.
	TCP net.Listener
	// Browsers come here to be passed on to offices; Run closes it. It may be nil.
	Browsers net.Listener
	// Genesis of the province; Identity is that of one of its members, or of one whom Welcome lets join.
	Genesis  directory.Genesis
	Identity *machinekey.Private
	// Welcome is what a server that joins was given, nil for those of the genesis. It is kept in the folder.
	Welcome *Welcome
	// Addr is where other machines reach the server from now on, host:port; empty: where they did.
	Addr string
	// KeyFile and SyncFirst are those of cluster.Config.
	KeyFile   string
	SyncFirst bool
	// Level is that of cluster.Config; 0 for that of this version.
	Level   uint32
	Version string           // of the program, told to peers
	Log     *slog.Logger     // default: nothing
	Now     func() time.Time // default time.Now
	// OfficeRate is how many requests a second an office may make of this server, ten seconds' worth of them at once;
	// 0 means 50.
	OfficeRate int
	// Free tells how many bytes are left on the disk of a folder; by default the operating system is asked.
	Free func(dir string) (uint64, error)
	// Jobs are further jobs that the server runs, and shows in its status.
	Jobs []job.Job
	// Backup tells how the daily backup stands, which one of Jobs writes; nil for none. It must not wait.
	Backup func() health.Backup
	// Tokens checks the tokens of the national identity. Without it, none is believed.
	Tokens TokenChecker
}

// GenesisFile is the name in the data folder under which a server keeps its genesis.
const GenesisFile = "genesis.kept"

// Server is a directory server. Make it with New, then Run it. It opens, connects and runs the parts; no part knows
// it.
type Server struct {
	cfg     Config
	log     *slog.Logger
	started time.Time

	roster  *roster
	link    *transport.Transport
	gossip  *gossip.Gossip
	monitor *monitor.Monitor
	gateway *provision.Service
	depot   *depot.Depot
	limits  *limits
	jobs    *job.Runner

	store        *store
	member       *membership
	duties       *duties
	shelf        *shelf
	custody      *custody
	nodes        *nodeService
	accountAdmin *accountAdmin
	publicAdmin  *publicAdmin
	keyAdmin     *keyAdmin
	joins        *joinService
	typist       *typist
}

// newServer makes the parts that need neither disk nor network.
func newServer(cfg Config) *Server {
	s := &Server{cfg: cfg, log: cfg.Log, started: cfg.Now(), limits: newLimits(cfg.Now, cfg.OfficeRate)}
	s.jobs = job.NewRunner(s.log)
	s.store = &store{log: s.log}
	s.member = &membership{
		store: s.store, log: s.log, dir: cfg.Dir, genesis: cfg.Genesis, addr: cfg.Addr,
		identity: cfg.Identity, welcome: cfg.Welcome, rotated: make(chan struct{}),
	}
	s.duties = &duties{store: s.store, member: s.member, log: s.log, now: cfg.Now, ready: make(chan struct{})}
	s.duties.retirer = &retirer{store: s.store, now: cfg.Now}
	s.shelf = newShelf(s.store, s.log)
	s.nodes = &nodeService{
		store: s.store, member: s.member, limits: s.limits, log: s.log, now: cfg.Now,
		accounts: &accountService{store: s.store, limits: s.limits, log: s.log},
		tokens:   cfg.Tokens, passwords: passwordChecker{slots: make(chan struct{}, hashesAtOnce)},
	}
	s.accountAdmin = &accountAdmin{store: s.store, log: s.log, now: cfg.Now}
	s.publicAdmin = &publicAdmin{store: s.store, now: cfg.Now}
	s.joins = &joinService{member: s.member, admit: s.letJoin, log: s.log, now: cfg.Now}
	return s
}

// New opens the data folder and starts to take part; peers are answered at once. Run does the rest and must follow. On
// an error nothing is left open.
func New(cfg Config) (*Server, error) {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	s := newServer(cfg)
	err := s.open()
	if err == nil {
		return s, nil
	}
	if s.link == nil { // which else closes the sockets
		err = errors.Join(err, cfg.Conn.Close())
		if cfg.TCP != nil {
			err = errors.Join(err, cfg.TCP.Close())
		}
	}
	return nil, errors.Join(fmt.Errorf("open directory server: %w", err), s.close())
}

func (s *Server) open() (err error) {
	if err := s.prepareFolder(); err != nil {
		return err
	}
	if s.member.self, err = s.member.whoAmI(); err != nil {
		return err
	}
	if err := s.member.move(); err != nil {
		return err
	}
	if err := s.room(); err != nil {
		return err
	}
	if s.nodes.sights, err = openSights(s.cfg.Dir); err != nil {
		return err
	}
	if s.roster, err = newRoster(s.member.firstServers()); err != nil {
		return err
	}
	name := replication.Name(s.member.self.Name)
	s.link, err = transport.New(transport.Config{
		Name: name, Identity: s.member.identity, Resolver: s.roster,
		Conn: s.cfg.Conn, Listener: s.cfg.TCP, Log: s.log,
	})
	if err != nil {
		return err
	}
	s.store.cluster, err = cluster.Open(cluster.Config{
		Dir: s.cfg.Dir, Self: s.member.self.Name, Genesis: s.cfg.Genesis, Link: s.link, Log: s.log, Now: s.cfg.Now,
		Base: s.member.base(), Join: s.member.welcome != nil, Version: s.cfg.Version, Level: s.cfg.Level,
		KeyFile: s.cfg.KeyFile, SyncFirst: s.cfg.SyncFirst,
	})
	if err != nil {
		return err
	}
	// The roster must know the nodes before they knock: one that knocks too early is sent away as a stranger.
	if err := s.refresh(); err != nil {
		return err
	}
	s.typist = openTypist(s)
	return s.serve()
}

// serve starts to answer nodes, machines that enrol, and stewards.
func (s *Server) serve() (err error) {
	s.link.Handle(client.Protocol, transport.Known, s.nodes.serve)
	s.link.Handle(client.SessionProtocol, transport.Known, s.nodes.converse)
	s.link.Handle(client.EditionProtocol, transport.Known, s.shelf.handOut)
	s.link.Handle(client.NewsProtocol, transport.Known, s.store.pushNews)
	s.link.Handle(client.LostEditionProtocol, transport.Known, (&lostEditions{nodes: s.nodes}).serve)
	client.ServeTime(s.link, s.nodes.now)
	clonecheck.Serve(s.link, s.log)
	s.link.Splice()
	openGateway(s)
	if err := s.openCustody(); err != nil {
		return err
	}
	s.gossip, err = gossip.New(gossip.Config{
		Name: replication.Name(s.Name()), Link: s.link, Key: s.cfg.Genesis.GossipKey, Advertise: s.member.self.Addr,
		Seeds: s.seeds, Log: s.log, OnPeer: func(name replication.Name, _ gossip.Meta) { s.custody.relay.Seen(name) },
	}, gossip.Meta{Version: s.cfg.Version})
	if err != nil {
		return err
	}
	s.monitor = &monitor.Monitor{
		File: filepath.Join(s.cfg.Dir, sightingsFile), Link: s.link, Gossip: s.gossip, Now: s.cfg.Now, Log: s.log,
	}
	s.publicAdmin.watch = s.custody.watch
	s.depot = depot.New(depot.Config{
		Dir: filepath.Join(s.cfg.Dir, depotFolder), Recovery: s.cfg.Genesis.Recovery, Link: s.link,
		Sightings: s.monitor.Sightings,
	})
	depot.ServeFiles(s.link, catalogueFiles{s.store}.local)
	s.keyAdmin = &keyAdmin{store: s.store, member: s.member, link: s.link, gossip: s.gossip, now: s.cfg.Now}
	enrolments := &enrolService{store: s.store, member: s.member, keyAdmin: s.keyAdmin, shelf: s.shelf, log: s.log}
	s.link.Handle(client.EnrolProtocol, transport.Anyone, enrolments.enrol)
	for _, protocol := range retiredEnrolProtocols {
		s.link.Handle(protocol, transport.Anyone, enrolments.turnAway)
	}
	s.link.Handle(joinProtocol, transport.Anyone, s.joins.serve)
	door := stewardDoor{s.store, s.member, s.limits, s.log, s.cfg.Now, s.Admin()}
	s.link.Handle(admin.Protocol, transport.Anyone, door.serve)
	return nil
}

// prepareFolder checks that the folder is a server's, and of this province.
func (s *Server) prepareFolder() error {
	if err := datadir.Prepare(s.cfg.Dir, datadir.Server, datadir.ClearServer); err != nil {
		return err
	}
	want, err := s.cfg.Genesis.Bytes()
	if err != nil {
		return err
	}
	path := filepath.Join(s.cfg.Dir, GenesisFile)
	have, err := os.ReadFile(path)
	switch {
	case errors.Is(err, os.ErrNotExist):
		return disk.WriteFile(path, want)
	case err != nil:
		return err
	case !bytes.Equal(have, want):
		return fmt.Errorf("data folder %s belongs to another genesis: give this server the genesis it began with, "+
			"or an empty folder", s.cfg.Dir)
	}
	return nil
}

// goodbye is how long the gossip may take to say that this server leaves.
const goodbye = 1500 * time.Millisecond

func (s *Server) close() error {
	var errs []error
	left := make(chan error, 1)
	if s.gossip != nil {
		go func() { left <- s.gossip.Close() }()
		select {
		case err := <-left:
			left <- err
		case <-time.After(goodbye): // it waits for a peer that is away; closing the link ends that
		}
	} else {
		left <- nil
	}
	if s.store.cluster != nil {
		errs = append(errs, s.store.cluster.Close())
	}
	if s.link != nil {
		errs = append(errs, s.link.Close())
	}
	return errors.Join(append(errs, <-left)...)
}

// Ready is closed when the province is founded, its tables are migrated, and this server knows a leader.
func (s *Server) Ready() <-chan struct{} { return s.duties.ready }

// Probe returns nil once this server has shown that it works, with or without a majority. It waits while it hangs.
func (s *Server) Probe(ctx context.Context) error { return s.store.cluster.Probe(ctx) }

// Name is the server's name on the network.
func (s *Server) Name() string { return s.member.self.Name }

// Run serves until ctx ends, or until this server can go on no longer, then closes everything. Call it once.
func (s *Server) Run(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	synced := badgerfiles.NewFailure("") // of the parcels and backups that it keeps for offices, too
	defer synced.Watch(s.cfg.Dir)()
	var work sync.WaitGroup
	full := make(chan error, 1)
	own := []job.Job{s.rosterJob(), s.duties.job(), s.reformAdmin().job(), s.roomJob(full), s.typist.job()}
	own = append(own, s.wayBackJob(), s.duties.retirer.job())
	work.Go(func() { s.jobs.Run(ctx, slices.Concat(own, s.custody.start(ctx), s.monitor.Jobs(), s.cfg.Jobs)...) })
	if s.cfg.Browsers != nil {
		work.Go(func() { s.gateway.Pass(ctx, s.cfg.Browsers) })
	}
	var err error
	select {
	case <-ctx.Done():
	case <-s.store.cluster.Failed():
		err = s.store.cluster.Err()
	case <-synced.Done():
		err = synced.Err()
	case err = <-full:
	case <-s.member.rotated:
		err = ErrRotated
	}
	stop()
	work.Wait()
	if r, ok := errors.AsType[*cluster.Replaced](err); ok {
		err = s.member.takeReplacement(r)
	}
	return errors.Join(err, s.close())
}

// SetLine pulls this server's cable or plugs it in again, as a drill.
func (s *Server) SetLine(up bool) { s.link.SetLine(up) }

// HurryJobs starts at once every job that waits for a time. It is for whoever has made [Config.Now] skip.
func (s *Server) HurryJobs() { s.jobs.Hurry() }
