package gossip

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"

	"motcua/crypto/cbor"
	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// Linger is how long after Close a last goroutine may wait for an answer to its probe.
const Linger = 2 * probeInterval * maxAwareness

// maxAwareness is how much slower a member probes whose own line seems to be bad.
const maxAwareness = 4

// KeySize is the length of the province's gossip key in bytes.
const KeySize = 32

// The measures of gossip. They suit offices on slow lines: among few, a dead peer is noticed in half a minute.
const (
	probeInterval  = 5 * time.Second
	probeTimeout   = 3 * time.Second
	gossipInterval = probeInterval   // so that both wake the process together
	gossipNodes    = 30              // that are told each time
	pushPull       = 3 * time.Minute // memberlist makes it four times as long among 170 members
	rejoinInterval = 20 * time.Second
	settleInterval = 8 * time.Second // while the members that are seen become more
	settleRounds   = 4               // after they have
	rejoinAtOnce   = 3               // missing seeds tried per round at most; and how often all together try each
	streamInterval = time.Minute
	answeredTime   = 5 * time.Minute
	reclaimTime    = 10 * time.Second // after which a dead peer may come back elsewhere
	leaveTime      = time.Second
	waved          = 12 // members that hear news of ourselves at once
	updateTime     = time.Second
	packetSize     = transport.MaxPacket - 64
)

// retransmitMult has each member of a province pass a piece of news to twelve others or more, chosen by chance. Then
// somebody misses about one piece in 8,000. With six others it would be one in twenty.
const retransmitMult = 6

// Meta is what a member says of itself.
type Meta struct {
	Edition uint64 `cbor:"1,keyasint"`           // of the directory, that it holds
	Oldest  uint32 `cbor:"2,keyasint"`           // age of its oldest unsettled parcel in seconds, 0: none
	Version string `cbor:"3,keyasint"`           // of the program, at most 64 bytes
	Log     uint64 `cbor:"4,keyasint,omitempty"` // size of its log, in events, roughly
}

// maxVersion keeps a Meta far below the 512 bytes that memberlist has room for.
const maxVersion = 64

// Seed is a peer that should be there.
type Seed struct {
	Name replication.Name
	Addr string // host:port
}

// Member is a peer that is there, as far as gossip knows.
type Member struct {
	Name replication.Name
	Addr string
	Meta Meta
}

// Config is what gossip works with. All fields but OnPeer, Advertise and Log are required.
type Config struct {
	Name replication.Name
	Link *transport.Transport
	// Key is the province's gossip key, KeySize bytes.
	Key []byte
	// Advertise is where others reach us, host:port; "" is the address of the link's socket.
	Advertise string
	// Seeds returns the peers that ought to be there: those of the edition at hand.
	Seeds func() []Seed
	// OnPeer is called when a peer appears or says something new. It must neither block nor call gossip.
	OnPeer func(name replication.Name, meta Meta)
	Log    *slog.Logger
}

// Gossip is a running member.
type Gossip struct {
	cfg  Config
	log  *slog.Logger
	list *memberlist.Memberlist
	few  bool // the province has fewer than manyMembers

	ctx     context.Context
	stop    context.CancelFunc
	work    sync.WaitGroup
	changed job.Signal

	mu       sync.Mutex
	meta     Meta
	streamed time.Time                   // when a member was last asked by stream without a reason to
	there    map[replication.Name]Member // peers that are up: memberlist changes its own while we would read it
	answered map[replication.Name]time.Time
}

// New joins in at once, with the Meta given.
func New(cfg Config, meta Meta) (*Gossip, error) {
	if len(cfg.Key) != KeySize {
		return nil, fmt.Errorf("gossip: key of %d bytes, want %d", len(cfg.Key), KeySize)
	}
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	g := &Gossip{
		cfg: cfg, log: cfg.Log, meta: meta, there: map[replication.Name]Member{},
		answered: map[replication.Name]time.Time{}, few: len(cfg.Seeds()) < manyMembers,
	}
	g.ctx, g.stop = context.WithCancel(context.Background())
	carrier := newCarrier(g.ctx, cfg)
	list, err := memberlist.Create(g.config(carrier))
	if err != nil {
		g.stop()
		return nil, fmt.Errorf("gossip: %w", err)
	}
	g.list = list
	g.work.Go(g.run)
	return g, nil
}

func (g *Gossip) config(t memberlist.NodeAwareTransport) *memberlist.Config {
	c := memberlist.DefaultWANConfig()
	c.Name = string(g.cfg.Name)
	c.Label = "motcua"
	c.Transport = t
	c.SecretKey = slices.Clone(g.cfg.Key)
	c.RequireNodeNames = true
	c.ProbeInterval, c.ProbeTimeout = probeInterval, probeTimeout
	c.GossipInterval, c.PushPullInterval = gossipInterval, pushPull
	c.GossipNodes, c.RetransmitMult = gossipNodes, retransmitMult
	if !g.few {
		slowDown(c)
	}
	c.EnableCompression = false // it allocates 70 KB for each packet; compressed ones are still read
	c.AwarenessMaxMultiplier = maxAwareness
	c.DeadNodeReclaimTime = reclaimTime
	c.UDPBufferSize = packetSize
	c.DisableTcpPingsForNode = func(name string) bool { return !g.mayStream(replication.Name(name)) }
	c.Delegate = (*delegate)(g)
	c.Events = (*events)(g)
	c.Ping = (*pings)(g)
	c.Logger = log.New(logWriter{g.log}, "", 0)
	c.DNSConfigPath = "" // addresses are looked up by the link
	return c
}

// manyMembers is from how many on a member slows down.
const manyMembers = 30

// slowDown makes a member of a large province probe in every second round. The shortest and the longest time of a
// suspicion stay the same.
func slowDown(c *memberlist.Config) {
	c.ProbeInterval, c.SuspicionMult = 2*probeInterval, c.SuspicionMult/2
}

// mayStream tells whether a member that has not answered a packet is asked by stream too. That is what finds out where
// UDP does not pass; but a connection costs a hundred times the packet, and on a bad line one in ten packets is not
// answered.
func (g *Gossip) mayStream(name replication.Name) bool {
	if g.cfg.Link.ByTCP(name) {
		return true
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if time.Since(g.streamed) < streamInterval {
		return false
	}
	g.streamed = time.Now()
	return true
}

// Meta is what we say of ourselves.
func (g *Gossip) Meta() Meta {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.meta
}

// SetMeta changes what we say of ourselves; others hear of it within seconds.
func (g *Gossip) SetMeta(m Meta) {
	g.mu.Lock()
	same := g.meta == m
	g.meta = m
	g.mu.Unlock()
	if !same {
		g.changed.Send()
	}
}

// Members lists the peers that are up, ourselves left out, in order of name.
func (g *Gossip) Members() []Member {
	g.mu.Lock()
	out := slices.Collect(maps.Values(g.there))
	g.mu.Unlock()
	slices.SortFunc(out, func(a, b Member) int { return cmp.Compare(a.Name, b.Name) })
	return out
}

// Count is the number of peers that are up.
func (g *Gossip) Count() int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return len(g.there)
}

// IsUp tells whether a peer is among the [Gossip.Members].
func (g *Gossip) IsUp(name replication.Name) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	_, ok := g.there[name]
	return ok
}

// Answering lists the peers that have answered us themselves in the last minutes. A member may be there for others
// alone, and only through others for us.
func (g *Gossip) Answering() (out []replication.Name) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for name, at := range g.answered {
		if _, ok := g.there[name]; ok && time.Since(at) < answeredTime {
			out = append(out, name)
		}
	}
	return out
}

// Close says goodbye, if anybody hears it, and stops. Close it before the link. A probe under way ends by itself up to
// [Linger] later and does no harm; a test in virtual time sleeps for so long, because it must end with no goroutine
// left.
func (g *Gossip) Close() error {
	g.stop()
	g.work.Wait()
	if err := g.list.Leave(leaveTime); err != nil {
		g.log.Debug("gossip left without a goodbye", "err", err)
	}
	if err := g.list.Shutdown(); err != nil {
		return fmt.Errorf("close gossip: %w", err)
	}
	return nil
}

// wave pings some members, so that what waits to be told goes with the pings, before the next round of gossip.
func (g *Gossip) wave() {
	there := g.Members()
	for _, i := range rand.Perm(len(there))[:min(len(there), waved)] {
		if at, err := netip.ParseAddrPort(there[i].Addr); err == nil {
			go g.list.Ping(string(there[i].Name), net.UDPAddrFromAddrPort(at))
		}
	}
}

// hurry tells our news at once in a small province, where that reaches most members.
func (g *Gossip) hurry() {
	if g.few {
		g.wave()
	}
}

func decodeMeta(b []byte) (Meta, error) {
	var m Meta
	err := cbor.Unmarshal(b, &m)
	if errors.Is(err, cbor.ErrNewer) {
		return Meta{}, nil // it is there, whatever else it says
	}
	if err != nil {
		return m, fmt.Errorf("gossip: %w", err)
	}
	if len(m.Version) > maxVersion {
		return m, fmt.Errorf("gossip: version of %d bytes: %w", len(m.Version), cbor.ErrMalformed)
	}
	return m, nil
}

// delegate answers what memberlist asks about us.
type delegate Gossip

func (d *delegate) NodeMeta(limit int) []byte {
	m := (*Gossip)(d).Meta()
	m.Version = m.Version[:min(len(m.Version), maxVersion)]
	b, err := cbor.Marshal(m)
	if err != nil || len(b) > limit {
		return nil
	}
	return b
}

func (d *delegate) NotifyMsg([]byte)                {}
func (d *delegate) GetBroadcasts(_, _ int) [][]byte { return nil }
func (d *delegate) LocalState(bool) []byte          { return nil }
func (d *delegate) MergeRemoteState([]byte, bool)   {}

// pings notes who has answered.
type pings Gossip

func (p *pings) AckPayload() []byte { return nil }

func (p *pings) NotifyPingComplete(n *memberlist.Node, _ time.Duration, _ []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.answered[replication.Name(n.Name)] = time.Now()
}

// events passes on what memberlist has noticed. It holds its lock while it calls.
type events Gossip

func (e *events) NotifyJoin(n *memberlist.Node) { e.seen(n) }

func (e *events) NotifyUpdate(n *memberlist.Node) {
	e.seen(n)
	if replication.Name(n.Name) == e.cfg.Name {
		(*Gossip)(e).hurry()
	}
}

func (e *events) NotifyLeave(n *memberlist.Node) {
	e.mu.Lock()
	delete(e.there, replication.Name(n.Name))
	delete(e.answered, replication.Name(n.Name))
	e.mu.Unlock()
	e.log.Debug("peer is gone", "peer", n.Name)
	if replication.Name(n.Name) == e.cfg.Name {
		(*Gossip)(e).wave()
	}
}

func (e *events) seen(n *memberlist.Node) {
	name := replication.Name(n.Name)
	m, err := decodeMeta(n.Meta)
	if err != nil || name == e.cfg.Name {
		return
	}
	e.mu.Lock()
	e.there[name] = Member{name, n.Address(), m}
	e.mu.Unlock()
	e.cfg.Link.Hint(name, n.Address())
	if e.cfg.OnPeer != nil {
		e.cfg.OnPeer(name, m)
	}
}

// logWriter turns memberlist's log into debug lines of ours.
type logWriter struct{ log *slog.Logger }

func (w logWriter) Write(b []byte) (int, error) {
	w.log.Debug("memberlist", "msg", strings.TrimSpace(string(b)))
	return len(b), nil
}
