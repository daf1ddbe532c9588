package transport

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/quic-go/quic-go"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/replication"
	"motcua/replication/transport/datagram"
)

// Config says who a link is and whom it knows. Name, Identity, Resolver and Conn are required.
type Config struct {
	Name     replication.Name
	Identity *machinekey.Private
	// Ring holds Identity and is where another takes its place; by default there is none. Connections that are open go
	// on.
	Ring     *machinekey.Ring
	Resolver replication.Resolver
	// Conn is the socket, real or simulated; the link owns it and closes it.
	Conn net.PacketConn
	// Listener takes the connections of those for whom UDP does not pass, by TCP at the port number of Conn; the link
	// owns it and closes it. nil: nobody comes by TCP.
	Listener net.Listener
	// DialTCP goes out by TCP to an address where UDP does not pass. By default it is that of a net.Dialer where Conn
	// is a UDP socket, and none where it is simulated.
	DialTCP func(ctx context.Context, addr string) (net.Conn, error)
	// Machine has the names and IP addresses by which this machine is or was known. A peer at one of them is dialled
	// over loopback first, so it is reached whatever becomes of that address.
	Machine []string
	// Now tells when a replaced key's time is over; time.Now by default.
	Now func() time.Time
	// Ready is closed once all protocols have their handlers. Until then a caller of another one waits, and is not told
	// that it is unknown. It may be nil.
	Ready <-chan struct{}
	// Log defaults to nothing.
	Log *slog.Logger
}

// Access says who may use a protocol.
type Access uint8

// The accesses.
const (
	Known  Access = iota // peers that the resolver knows and whose key is not revoked
	Anyone               // strangers too: the protocol itself finds out whom it serves
)

// Caller is who opened a stream.
type Caller struct {
	Peer     replication.Peer // zero for a stranger
	TLSPoint []byte           // the key the handshake proved, as in machinekey.Public.TLS
	Addr     string           // host:port it comes from
}

// Handler serves one stream. The stream is closed when it returns; a handler that gives the stream away waits for
// [Stream.Done]. The context ends with the connection or the link.
type Handler func(ctx context.Context, from Caller, s *Stream)

// The bounds. A stranger's are those of someone who has yet to show a reason to be here.
const (
	dialTimeout     = 5 * time.Second
	livelyTime      = 5 * time.Second
	handshakeTime   = 10 * time.Second
	openingTimeout  = 10 * time.Second
	keepAlive       = 25 * time.Second // some NATs forget a mapping after 30
	strangerTime    = 2 * time.Minute
	strangerStreams = 4
	maxStreams      = 256
	maxConns        = 8    // of one peer
	maxIncoming     = 1024 // connections, handshakes included
	calmIncoming    = 512  // above it, callers first prove their address
	maxProtocol     = 64   // bytes of a protocol's name
)

// Transport is one socket's worth of peers. Make it with New; it is safe for concurrent use.
type Transport struct {
	*endpoint
	pool     *pool
	lanes    *laneTable
	acceptor *acceptor
	dialer   *dialer
	packets  chan Packet
	stop     context.CancelFunc
}

// quicTransport is a *quic.Transport. If a Link's fields or methods led to quic.Conn, Go would compile the generic
// types of quic-go again in every package that imports this one.
type quicTransport interface {
	WriteTo([]byte, net.Addr) (int, error)
	ReadNonQUICPacket(context.Context, []byte) (int, net.Addr, error)
	Close() error
}

// endpoint is what the parts of a link share: the socket, the keys and the link's lifetime. Each part has its own
// lock, and takes no other part's while it holds it.
type endpoint struct {
	cfg   Config
	log   *slog.Logger
	gate  *gate
	quic  quicTransport
	certs *certificates

	ctx     context.Context
	work    sync.WaitGroup
	closing sync.Mutex
	closed  bool
}

// trusts tells whether a peer's key opens connections. A revoked one never does, however far the clock is behind.
func (e *endpoint) trusts(p replication.Peer) bool {
	now := time.Now
	if e.cfg.Now != nil {
		now = e.cfg.Now
	}
	return p.Revoked.IsZero() && p.Trusted(now())
}

// newLink connects the parts. It starts nothing.
func newLink(cfg Config) *Transport {
	e := &endpoint{
		cfg: cfg, log: cfg.Log, gate: &gate{PacketConn: cfg.Conn}, certs: &certificates{ring: cfg.Ring, now: time.Now},
	}
	l := &Transport{endpoint: e, packets: make(chan Packet, packetQueue)}
	e.ctx, l.stop = context.WithCancel(context.Background())
	l.pool = &pool{endpoint: e, conns: map[digest.Digest][]*conn{}}
	l.lanes = &laneTable{endpoint: e, pool: l.pool, byTag: map[datagram.Tag]*lane{}, windows: map[digest.Digest]int{}}
	l.acceptor = &acceptor{
		endpoint: e, pool: l.pool, lanes: l.lanes, handlers: map[string]handler{},
		porch:     porch{most: maxHandshakes, mostFrom: maxHandshakesFrom},
		strangers: porch{most: maxStrangers, mostFrom: maxStrangersFrom},
	}
	l.dialer = &dialer{
		endpoint: e, pool: l.pool, lanes: l.lanes, serve: l.acceptor.serve, dials: map[digest.Digest]*dialling{},
		byTCP: map[digest.Digest]bool{}, hints: map[replication.Name]string{}, shunned: map[digest.Digest]bool{},
	}
	l.lanes.serve, l.lanes.detour = l.acceptor.serve, l.dialer.detour
	return l
}

// New listens on the socket at once.
func New(cfg Config) (*Transport, error) {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Ring == nil {
		cfg.Ring = machinekey.NewRing(cfg.Identity)
	}
	if _, real := cfg.Conn.(*net.UDPConn); real && cfg.DialTCP == nil {
		d := &net.Dialer{}
		cfg.DialTCP = func(ctx context.Context, addr string) (net.Conn, error) { return d.DialContext(ctx, "tcp", addr) }
	}
	key, err := resetKey(cfg.Identity)
	if err != nil {
		return nil, fmt.Errorf("open link: %w", err)
	}
	l := newLink(cfg)
	transport := &quic.Transport{
		Conn:                l.gate.conn(),
		StatelessResetKey:   key,
		VerifySourceAddress: l.acceptor.doubt,
		ConnContext:         l.acceptor.admit,
	}
	l.quic = transport
	listener, err := transport.Listen(listenTLS(l.certs), quicConfig())
	if err != nil {
		l.stop()
		return nil, fmt.Errorf("open link on %s: %w", cfg.Conn.LocalAddr(), err)
	}
	l.Handle(packetProtocol, Known, l.takePackets)
	l.Handle(jointProtocol, Known, l.acceptor.takeJoint)
	l.work.Go(func() { acceptQUIC(l.acceptor, listener) })
	l.work.Go(l.readPackets)
	if cfg.Listener != nil {
		l.work.Go(l.acceptor.acceptTCP)
	}
	return l, nil
}

// quicConfig keeps every peer's share of memory small: at most 4 MiB each.
func quicConfig() *quic.Config {
	return &quic.Config{
		HandshakeIdleTimeout:           handshakeTime,
		MaxIdleTimeout:                 60 * time.Second,
		KeepAlivePeriod:                keepAlive,
		InitialStreamReceiveWindow:     512 << 10, // a small parcel's offer goes without waiting for credit
		MaxStreamReceiveWindow:         1 << 20,
		InitialConnectionReceiveWindow: 1 << 20,
		MaxConnectionReceiveWindow:     4 << 20,
		MaxIncomingStreams:             maxStreams,
		MaxIncomingUniStreams:          -1,
	}
}

// Handle serves a protocol, named with its version as in "parcel/1". Call it before peers are expected to ask for it;
// handling a name again replaces its handler, and none takes the protocol away.
func (l *Transport) Handle(proto string, a Access, h Handler) {
	if proto == "" || len(proto) > maxProtocol {
		panic("link: protocol name " + proto)
	}
	l.acceptor.mu.Lock()
	defer l.acceptor.mu.Unlock()
	if h == nil {
		delete(l.acceptor.handlers, proto)
		return
	}
	l.acceptor.handlers[proto] = handler{a, h}
}

// OnContact has f called with the name of every known peer that connects to us. It must not block.
func (l *Transport) OnContact(f func(replication.Name)) {
	l.acceptor.mu.Lock()
	defer l.acceptor.mu.Unlock()
	l.acceptor.contacts = append(l.acceptor.contacts, f)
}

// Hint notes an address at which a name was seen, to be tried beside the resolver's. A wrong hint costs time, not
// trust.
func (l *Transport) Hint(name replication.Name, addr string) {
	l.dialer.mu.Lock()
	defer l.dialer.mu.Unlock()
	if _, ok := l.dialer.hints[name]; ok || len(l.dialer.hints) < maxIncoming {
		l.dialer.hints[name] = addr
	}
}

// Addr is the local address of the socket.
func (l *Transport) Addr() net.Addr { return l.cfg.Conn.LocalAddr() }

// SetLine pulls the cable (false) or plugs it in again (true): while it is out, every packet in and out is dropped.
// It is a drill, for demonstrations and tests.
func (l *Transport) SetLine(up bool) {
	l.gate.down.Store(!up)
	l.log.Info("line switched", "up", up)
}

// Line tells whether the line is up, as far as SetLine goes.
func (l *Transport) Line() bool { return !l.gate.down.Load() }

// Sent counts the bytes that went to other machines, without the headers of IP, UDP and TCP.
func (l *Transport) Sent() int64 { return l.gate.sent.Load() }

// background runs something that Close waits for. It tells whether the link is still open: otherwise nothing is run.
func (e *endpoint) background(f func()) bool {
	e.closing.Lock()
	defer e.closing.Unlock()
	if !e.closed {
		e.work.Go(f)
	}
	return !e.closed
}

// Recheck closes the connections of keys that the resolver no longer knows or says are revoked. Call it when an
// edition has come.
func (l *Transport) Recheck() {
	for _, c := range append(l.pool.all(), l.lanes.laneConns()...) {
		p, err := l.cfg.Resolver.Identify(c.id)
		switch {
		case err == nil && !l.trusts(p):
			c.refuse(Revoked)
		case err != nil && c.known.Load():
			c.refuse(NotAllowed)
		}
	}
}

// Connected lists the known peers with an open connection, in order.
func (l *Transport) Connected() []replication.Name { return l.namesOf(l.pool.appendKeys(nil)) }

// ConnectedToAny tells whether a connection is open to a peer that is wanted. It is cheap enough for every page.
func (l *Transport) ConnectedToAny(wanted func(replication.Name) bool) bool {
	var usual [32]digest.Digest
	for _, id := range l.pool.appendKeys(usual[:0]) {
		if p, err := l.cfg.Resolver.Identify(id); err == nil && wanted(p.Name) {
			return true
		}
	}
	return false
}

// TurnedAway returns the peers that said, when they were last dialled, that this machine's key is revoked.
func (l *Transport) TurnedAway() []replication.Name {
	l.dialer.mu.Lock()
	ids := slices.Collect(maps.Keys(l.dialer.shunned))
	l.dialer.mu.Unlock()
	return l.namesOf(ids)
}

func (l *Transport) namesOf(ids []digest.Digest) []replication.Name {
	var names []replication.Name
	for _, id := range ids {
		if p, err := l.cfg.Resolver.Identify(id); err == nil {
			names = append(names, p.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names) // a peer that has taken new keys may be connected under both
}

// Close tells every peer goodbye, closes the socket and waits for the handlers to return.
func (l *Transport) Close() error {
	l.closing.Lock()
	if l.closed {
		l.closing.Unlock()
		return nil
	}
	l.closed = true
	l.closing.Unlock()
	for _, c := range l.pool.all() {
		c.s.Close(codeClosed, "")
	}
	l.stop()
	err := errors.Join(l.quic.Close(), l.cfg.Conn.Close())
	if l.cfg.Listener != nil {
		err = errors.Join(err, l.cfg.Listener.Close())
	}
	l.work.Wait()
	close(l.packets)
	return err
}
