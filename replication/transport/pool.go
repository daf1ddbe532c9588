package transport

import (
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
)

// pool holds the open connections, and closes those that nobody needs.
type pool struct {
	*endpoint

	mu    sync.Mutex
	conns map[digest.Digest][]*conn // by TLS id, newest last
	stays map[digest.Digest]bool    // keys to which a connection is kept
}

// keep puts an open connection among those of its peer, and takes it out when it ends. A peer that opens too many
// loses the oldest. It tells whether the link is still open.
func (p *pool) keep(c *conn) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.background(func() { p.watch(c) }) {
		return false
	}
	c.used.Store(time.Now().UnixMilli())
	conns := append(slices.Clone(p.conns[c.id]), c)
	if len(conns) > maxConns {
		go conns[0].s.Close(codeClosed, "")
		conns = conns[1:]
	}
	p.conns[c.id] = conns
	return true
}

func (p *pool) forget(c *conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	rest := slices.DeleteFunc(slices.Clone(p.conns[c.id]), func(o *conn) bool { return o == c })
	if len(rest) == 0 {
		delete(p.conns, c.id)
		return
	}
	p.conns[c.id] = rest
}

// retire stops using a connection that did not answer. Its other streams go on to their own end.
func (p *pool) retire(c *conn) {
	p.forget(c)
	c.retired.Store(true)
	if c.streams.Load() == 0 {
		c.s.Close(codeClosed, "")
	}
}

// open returns the newest open connection to a key, nil if there is none: whoever dials again has a reason.
func (p *pool) open(id digest.Digest) *conn {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range slices.Backward(p.conns[id]) {
		if c.s.Context().Err() == nil {
			return c
		}
	}
	return nil
}

// all lists the open connections.
func (p *pool) all() []*conn {
	p.mu.Lock()
	defer p.mu.Unlock()
	var all []*conn
	for _, cs := range p.conns {
		all = append(all, cs...)
	}
	return all
}

// appendKeys appends the keys to which a connection is open.
func (p *pool) appendKeys(keys []digest.Digest) []digest.Digest {
	p.mu.Lock()
	defer p.mu.Unlock()

	keys = slices.Grow(keys, len(p.conns))
	for id := range p.conns {
		keys = append(keys, id)
	}
	return keys
}

func (p *pool) setStays(ids map[digest.Digest]bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stays = ids
}

// waysTo lists the kept, direct connections to third machines, through which a key may be reached.
func (p *pool) waysTo(key digest.Digest) (ways []*conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id := range p.stays {
		if cs := p.conns[id]; id != key && len(cs) > 0 && !cs[len(cs)-1].joined() {
			ways = append(ways, cs[len(cs)-1])
		}
	}
	return ways
}

// watch waits for the end of a connection, and brings it about if this side dialled and needs it no more: keeping a
// hundred connections alive would cost a line more than what they carry.
func (p *pool) watch(c *conn) {
	defer p.forget(c)
	if !c.dialled {
		<-c.s.Context().Done()
		return
	}
	for idle := time.Duration(0); ; {
		select {
		case <-c.s.Context().Done():
			return
		case <-time.After(unusedTime - min(idle, unusedTime-time.Second)):
		}
		p.mu.Lock()
		kept := p.stays[c.id] && slices.Index(p.conns[c.id], c) == len(p.conns[c.id])-1
		p.mu.Unlock()
		if idle = c.idle(); idle >= unusedTime && !kept {
			c.s.Close(codeClosed, "")
		}
	}
}
