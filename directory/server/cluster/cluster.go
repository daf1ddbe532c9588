package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/types"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/server/raftlog"
	"motcua/replication/transport"
)

// Config says which server this is. Dir, Self, Genesis and Link are required.
type Config struct {
	// Dir is the server's data folder. It is locked until Close.
	Dir     string
	Self    string // name among the members of the genesis
	Genesis directory.Genesis
	Link    *transport.Transport
	// Log defaults to nothing, Now to time.Now. Now stamps the changes this server decides as a leader.
	Log *slog.Logger
	Now func() time.Time
	// SnapshotEvery is after how many entries the log is shortened; 0 means 16,384. Half as many are kept for servers
	// that were away.
	SnapshotEvery uint64
	// Base is the members known before there are tables; none: those of the genesis. A server that joins has it from its
	// welcome.
	Base []directory.Member
	// Join: this server is none of those that begin the province. It waits to be sent the log.
	Join bool
	// Version of the program, told to the other servers.
	Version string
	// Level is the upgrade level that this server is to say it understands; 0: command.Level. With less it passes for
	// a server of an earlier version.
	Level uint32
	// KeyFile holds the key of tables and log, and must be there. Empty: [KeyFile] in Dir, made at the first start.
	KeyFile string
	// SyncFirst has a leader sync an entry before Raft hears that it is stored, as Raft's contract asks. A change then
	// waits for two syncs in a row. Without it the leader's disk and the others' write at the same time.
	SyncFirst bool

	files types.VFS // of the log; the disk's but in tests
}

// The bounds of Raft's requests.
const (
	rpcTimeout = 2 * time.Second
	maxPool    = 8
	maxAppend  = raftlog.MaxBatch
	// maxInFlight is how many requests to a follower may be under way: one, which turns pipelining off. In raft 1.8.0 a
	// pipeline whose follower refuses while further requests are under way blocks for ever: the sender waits for the
	// decoder, the decoder for a consumer that has left, and what would free them is the sender's own return. The
	// follower is then told nothing more, and Shutdown waits for the sender.
	maxInFlight = 1
)

// closePatience is how long Close waits for what it stops.
const closePatience = 15 * time.Second

// Cluster is this server's part in the directory.
type Cluster struct {
	*member
	roster     *roster
	contacts   *contacts
	healer     *healer
	leadership *leadership
	forwarder  *forwarder
	reconciler *reconciler
	layer      *layer

	stop      context.CancelFunc
	proposing sync.WaitGroup
	once      sync.Once
}

// newCluster connects the parts. It opens nothing.
func newCluster(cfg Config) *Cluster {
	m := &member{cfg: cfg, log: cfg.Log, genesis: cfg.Genesis.Digest()}
	c := &Cluster{member: m, roster: &roster{member: m}}
	m.ctx, c.stop = context.WithCancel(context.Background())
	c.contacts = &contacts{
		member: m, roster: c.roster, started: make(chan struct{}), gate: gate{opened: make(chan struct{})},
		peers: peers{met: map[string]error{}}, busy: busy{names: map[string]bool{}},
	}
	c.healer = &healer{member: m, roster: c.roster}
	apply := func(entry []byte) raft.ApplyFuture { return m.raft.Apply(entry, rpcTimeout) }
	barrier := func() raft.Future { return m.raft.Barrier(rpcTimeout) }
	c.leadership = &leadership{member: m, roster: c.roster, proposer: newProposer(m.ctx.Done(), apply, barrier)}
	c.forwarder = &forwarder{member: m, leadership: c.leadership, sessions: newSessions(cfg.Link)}
	c.reconciler = &reconciler{member: m, roster: c.roster, contacts: c.contacts, leadership: c.leadership}
	c.layer = newLayer(c.contacts)
	return c
}

// Open starts the server's part. The link must already be open; its handlers are set here. Close it before the link.
func Open(cfg Config) (*Cluster, error) {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.files == nil {
		cfg.files = raftlog.DiskFiles()
	}
	if cfg.Level == 0 {
		cfg.Level = command.Level
	}
	if _, ok := cfg.Genesis.Member(cfg.Self); !ok && !cfg.Join {
		return nil, fmt.Errorf("open cluster: %s is not a member of the genesis", cfg.Self)
	}
	c := newCluster(cfg)
	if err := c.open(); err != nil {
		return nil, errors.Join(fmt.Errorf("open cluster: %w", err), c.Close())
	}
	return c, nil
}

func (c *Cluster) open() (err error) {
	f := Folder{Dir: c.cfg.Dir, KeyFile: c.cfg.KeyFile, Log: c.log}
	if c.folder, err = f.unlock(c.cfg.Genesis.Recovery, nil); err != nil {
		return err
	}
	logs, hlog := f.path(logFolder), raftlog.NewLogger(c.log)
	if c.places, err = openPlaces(logs, c.folder.key); err != nil {
		return err
	}
	if c.contacts.witness, err = openWitness(c.cfg.Dir); err != nil {
		return err
	}
	c.healer.witness = c.contacts.witness
	if err := c.healer.openTables(); err != nil {
		return err
	}
	c.contacts.witness.know(c.roster.founding())
	if l := c.roster.level(); l > c.cfg.Level {
		return directory.Errorf("open tables", directory.Newer,
			"the directory is at upgrade level %d, this version understands %d: upgrade this server", l, c.cfg.Level)
	}
	if err := c.keepWayBack(); err != nil {
		return err
	}
	if err := c.openLog(logs, c.cfg.files, hlog); err != nil {
		return err
	}
	cache, err := raft.NewLogCache(2*maxAppend, c.logs)
	if err != nil {
		return err
	}
	c.trans = raftTransport{fit: c.fit, onDisk: c.logs.onDisk,
		takeSnapshot: func() { c.raft.Snapshot() },
		NetworkTransport: raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
			Stream: c.layer, MaxPool: maxPool, MaxRPCsInFlight: maxInFlight, Timeout: rpcTimeout, Logger: hlog,
		})}
	conf := c.raftConfig()
	conf.Logger = hlog
	if err := c.bootstrap(conf, cache, c.places); err != nil {
		return err
	}
	mine, err := standing(cache, c.wal, c.places)
	if err != nil {
		return err
	}
	c.cfg.Link.Handle(membersProtocol, transport.Anyone, c.contacts.answerTell)
	c.cfg.Link.Handle(raftProtocol, transport.Known, c.layer.serve)
	if c.raft, err = raft.NewRaft(conf, c.m, cache, c.wal, c.places, c.trans); err != nil {
		return err
	}
	if !c.cfg.SyncFirst {
		c.logs.raft.Store(c.raft)
	}
	c.cfg.Link.Handle(askProtocol, transport.Known, c.answer)
	c.cfg.Link.Handle(sessionProtocol, transport.Known, c.leadership.serveSession)
	go c.forwarder.watchLeader(c.forwarder.observeLeader())
	c.proposing.Go(c.leadership.proposer.run)
	close(c.contacts.started)
	c.work.Go(func() { c.contacts.passGate(mine) })
	c.work.Go(c.joinElections)
	c.work.Go(c.tend)
	return nil
}

func (c *Cluster) raftConfig() *raft.Config {
	every := cmp.Or(c.cfg.SnapshotEvery, 16<<10)
	conf := raft.DefaultConfig()
	conf.LocalID = raft.ServerID(c.cfg.Self)
	conf.HeartbeatTimeout, conf.ElectionTimeout = startTimeout, startTimeout // until joinElections
	conf.LeaderLeaseTimeout, conf.CommitTimeout = electionTimeout, commitTimeout
	conf.MaxAppendEntries, conf.BatchApplyCh = maxAppend, true
	conf.SnapshotThreshold, conf.TrailingLogs, conf.SnapshotInterval = every, every/2, time.Minute
	conf.NoLegacyTelemetry = true
	// The tables persist, so a snapshot is not loaded at every start, but only when one came from another server and is
	// not in the tables yet.
	conf.NoSnapshotRestoreOnStart = !c.healer.restore
	return conf
}

// bootstrap gives a new log its first entry, the members of the genesis: the same on every server, so that any may do
// it.
func (c *Cluster) bootstrap(conf *raft.Config, logs raft.LogStore, snaps raft.SnapshotStore) error {
	known, err := raft.HasExistingState(logs, c.wal, snaps)
	if err != nil || known || c.cfg.Join {
		return err
	}
	return raft.BootstrapCluster(conf, logs, c.wal, snaps, c.trans, voters(c.cfg.Genesis.Members...))
}

// voters returns the configuration in which the members, and nobody else, vote.
func voters(members ...directory.Member) (servers raft.Configuration) {
	for _, m := range members {
		servers.Servers = append(servers.Servers, raft.Server{
			Suffrage: raft.Voter, ID: raft.ServerID(m.Name), Address: raft.ServerAddress(m.Name),
		})
	}
	return servers
}

// Close stops this server's part; a leader hands over first. It is safe to call more than once. It gives up after 15
// seconds; the error then says that something still runs. The files are left open under it, as in a power cut, and the
// process must end.
func (c *Cluster) Close() error {
	var err error
	c.once.Do(func() {
		c.handOver()
		c.stop()
		closed := make(chan error, 1)
		go func() { closed <- c.closeAll() }()
		timer := time.NewTimer(closePatience)
		defer timer.Stop()
		select {
		case err = <-closed:
		case <-timer.C:
			err = fmt.Errorf("it does not stop within %s: end the process; nothing acknowledged is lost", closePatience)
		}
	})
	if err != nil {
		return fmt.Errorf("close cluster: %w", err)
	}
	return nil
}

// closeAll closes what is open, from Raft down to the files that it writes.
func (c *Cluster) closeAll() (err error) {
	if c.raft != nil {
		// Raft answers all that it was given, but not once it is told to stop. The streams to the followers are closed,
		// so a leader gives the changes under way up when its lease ends.
		c.proposing.Wait()
		c.finish()
		stopped := c.raft.Shutdown()
		err = c.trans.Close() // first: Raft may be in the middle of reading a snapshot from a peer that is away
		c.work.Wait()
		err = errors.Join(err, stopped.Error(), c.contacts.witness.save())
	} else if c.trans.NetworkTransport != nil {
		err = c.trans.Close()
	}
	return errors.Join(err, c.closeFiles())
}

// finish lets what is committed be applied.
func (c *Cluster) finish() {
	if c.logs.settle() != nil {
		return // told where it arose
	}
	index, err := c.lastCommand(c.raft.CommitIndex())
	patience := time.After(time.Second)
	for err == nil {
		var applied uint64
		var moved <-chan struct{}
		if applied, moved, err = c.m.state(); applied >= index {
			return
		}
		select {
		case <-moved:
		case <-patience:
			return
		}
	}
}

// Status is what a person who looks after the server wants to see.
type Status struct {
	Name      string `json:"name"`
	Leader    string `json:"leader"`
	State     string `json:"state"`
	Term      uint64 `json:"term"`
	LastLog   uint64 `json:"last_log"`
	Committed uint64 `json:"committed"`
	Applied   uint64 `json:"applied"` // of the tables
	Failure   string `json:"failure,omitempty"`
	SyncFirst bool   `json:"sync_first,omitempty"` // as in Config
	// KeyApart tells that the data folder does not hold the key of its tables and log.
	KeyApart bool `json:"key_apart,omitempty"`
}

// Status returns the state of this server.
func (c *Cluster) Status() Status {
	leader, _ := c.Leader()
	applied, _, err := c.m.state()
	s := Status{
		Name: c.cfg.Self, Leader: leader, State: c.raft.State().String(), Term: c.raft.CurrentTerm(),
		LastLog: c.raft.LastIndex(), Committed: c.committed(), Applied: applied,
		SyncFirst: c.cfg.SyncFirst, KeyApart: c.cfg.KeyFile != "" && !exists(c.folder.path(KeyFile)),
	}
	if err != nil {
		s.Failure = err.Error()
	}
	return s
}

// Snapshot shortens the log now, as happens by itself from time to time.
func (c *Cluster) Snapshot() error {
	if err := c.raft.Snapshot().Error(); err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return fmt.Errorf("snapshot: %w", err)
	}
	return nil
}
