package transport

import (
	"math/rand/v2"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/replication"
	"motcua/replication/job"
)

// The times of connections that carry nothing.
const (
	unusedTime = time.Minute // without a stream, after which a connection is closed by the side that dialled
	// how often those that are kept are looked after; twice as long each time one cannot be had
	stayFirst = 15 * time.Second
	stayLast  = 2 * time.Minute
)

// Stay keeps connections to these names open from now on, and dials again where one has ended. names is asked again
// and again, and must not block. Others reach a machine behind NAT through the connections that it keeps.
func (l *Transport) Stay(names func() []replication.Name) {
	l.work.Go(func() {
		wait := stayFirst
		for {
			if l.dialer.tend(names()) {
				wait = stayFirst
			} else {
				wait = job.Backoff{First: stayFirst, Max: stayLast}.Next(wait)
			}
			select {
			case <-time.After(wait*3/4 + rand.N(wait/2)):
			case <-l.ctx.Done():
				return
			}
		}
	})
}

// tend dials the names to which no connection is open. It tells whether all are connected now.
func (d *dialer) tend(names []replication.Name) bool {
	all := true
	ids := map[digest.Digest]bool{}
	for _, name := range names {
		t, err := d.target(name)
		if err != nil {
			continue // not known yet, or no more
		}
		ids[t.id] = true
		if d.pool.open(t.id) != nil {
			continue
		}
		if _, err := d.connect(d.ctx, t); err != nil {
			d.log.Debug("kept connection cannot be had", "peer", name, "err", err)
			all = false
		}
	}
	d.pool.setStays(ids)
	return all
}

// target finds out whom to dial for a name.
func (d *dialer) target(to replication.Name) (target, error) {
	p, err := d.cfg.Resolver.Resolve(to)
	if err != nil {
		return target{}, err
	}
	if !p.Revoked.IsZero() {
		return target{}, ErrRevoked
	}
	point, err := p.Keys.TLS.Bytes()
	if err != nil {
		return target{}, err
	}
	t := target{name: to, id: machinekey.TLSID(point)}
	if p.Addr != "" {
		t.addrs = append(t.addrs, p.Addr)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if h := d.hints[to]; h != "" && h != p.Addr {
		t.addrs = append(t.addrs, h)
	}
	return t, nil
}
