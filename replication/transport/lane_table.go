package transport

import (
	"context"
	"net"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/replication/ratelimit"
	"motcua/replication/transport/datagram"
)

// laneTable holds the lanes, hands them their packets, and shares memory and the line among them.
type laneTable struct {
	*endpoint
	pool *pool
	// serve and detour run for as long as a lane is in use.
	serve  func(*conn)
	detour func(*lane)
	roof   roof
	gones  ratelimit.Limiter

	mu      sync.Mutex
	byTag   map[datagram.Tag]*lane
	windows map[digest.Digest]int // of the last lane to a key
	share   share
}

// lay readies the lane of a connection that is about to be kept, if the peer knows lanes too.
func (lt *laneTable) lay(c *conn) {
	q := c.udp()
	state := c.s.TLS()
	if q == nil {
		return
	}
	secret, err := state.ExportKeyingMaterial(laneLabel, nil, 2*datagram.Secret)
	if err != nil {
		lt.log.Error("no lane", "err", err)
		return
	}
	n := &lane{table: lt, base: c, addr: q.RemoteAddr(), changed: make(chan struct{})}
	if n.out, n.in, err = laneKeys(secret, c.dialled); err != nil {
		lt.log.Error("no lane", "err", err)
		return
	}
	n.ctx, n.end = context.WithCancelCause(lt.ctx)
	n.c = &conn{s: n, id: c.id, point: c.point, base: c}
	n.c.known.Store(c.known.Load())
	c.lane = n
	lt.mu.Lock()
	defer lt.mu.Unlock()
	if lt.background(n.watch) {
		lt.byTag[n.in.Tag()] = n
		lt.byTag[n.out.Tag()] = n
	}
}

// lineConfig is what is known of the line to a peer, and the room that a lane has which begins now.
func (lt *laneTable) lineConfig(c *conn, rtt time.Duration) (config datagram.Config, room int) {
	lt.mu.Lock()
	defer lt.mu.Unlock()
	lt.share.enter(c.id)
	config = datagram.Config{Dialler: c.dialled, RTT: rtt}
	if rtt > 0 {
		config.Window = lt.windows[c.id] * 3 / 4
	}
	return config, lt.share.of(c.id)
}

// remove forgets a lane that has ended.
func (lt *laneTable) remove(n *lane, used bool) {
	lt.mu.Lock()
	defer lt.mu.Unlock()
	delete(lt.byTag, n.in.Tag())
	delete(lt.byTag, n.out.Tag())
	if used {
		lt.share.leave(n.c.id)
	}
}

// keepWindow notes a lane's window, for the next lane to the same key.
func (lt *laneTable) keepWindow(key digest.Digest, window int) {
	lt.mu.Lock()
	defer lt.mu.Unlock()
	if _, ok := lt.windows[key]; ok || len(lt.windows) < maxIncoming {
		lt.windows[key] = window
	}
}

// laneConns lists the lanes, which may have outlived the connections beside them.
func (lt *laneTable) laneConns() []*conn {
	lt.mu.Lock()
	defer lt.mu.Unlock()
	var all []*conn
	for tag, n := range lt.byTag {
		if tag == n.in.Tag() {
			all = append(all, n.c)
		}
	}
	return all
}

// toLane hands a packet to the lane whose tag it bears.
func (lt *laneTable) toLane(from net.Addr, packet []byte) {
	tag, ok := datagram.TagOf(packet)
	if !ok {
		return
	}
	lt.mu.Lock()
	n, room := lt.byTag[tag], 0
	if n != nil {
		room = lt.share.of(n.c.id)
	}
	lt.mu.Unlock()
	switch {
	case n != nil:
		n.receive(from, packet, room)
	case lt.gones.Allow(time.Now(), goneAnswers.Of("")):
		lt.quic.WriteTo(append([]byte{goneMark}, tag[:]...), from) // smaller than what it answers
	}
}

// laneGone takes a peer's word that it has no lane to which our packets belong.
func (lt *laneTable) laneGone(packet []byte) {
	var tag datagram.Tag
	if len(packet) != 1+len(tag) {
		return
	}
	copy(tag[:], packet[1:])
	lt.mu.Lock()
	n := lt.byTag[tag]
	lt.mu.Unlock()
	if n != nil && n.out.Tag() == tag {
		n.gone()
	}
}
