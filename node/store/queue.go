package store

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/replication"
)

// queue is what waits in the outbox, in memory: the courier asks for it after every parcel, and in the database
// thousands of settled entries would stand before the first that waits. It is read from there at the start, and again
// after a repair.
type queue struct {
	mu    sync.Mutex
	peers map[replication.Name][]queued // in the order of replication.Outbox.Queue
	stale bool
	// fresh are small parcels that came since the start: most are sent at once, and need not be read from the database
	// for it.
	fresh map[digest.Digest]replication.Parcel
}

// maxFresh bounds the parcels that are kept in memory, of some 6 KB each.
const maxFresh = 128

// queued is a parcel that waits.
type queued struct {
	last    bool // behind all that is not
	large   bool
	created int64
	id      digest.Digest
	about   digest.Digest
}

func (q queued) compare(o queued) int {
	return cmp.Or(later(q.last, o.last), later(q.large, o.large), cmp.Compare(q.created, o.created),
		compareIDs(q.id, o.id))
}

// later orders what is behind what is not.
func later(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

func (q *queue) put(p replication.Parcel, o Outgoing) {
	e := queued{o.Last, !p.Manifest.Small(), p.Manifest.Created, p.ID(), o.About}
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.peers == nil {
		return // not read yet
	}
	to := p.Manifest.To
	if i, found := slices.BinarySearchFunc(q.peers[to], e, queued.compare); !found {
		q.peers[to] = slices.Insert(q.peers[to], i, e)
	}
	if !e.large && len(q.fresh) < maxFresh {
		if q.fresh == nil {
			q.fresh = map[digest.Digest]replication.Parcel{}
		}
		q.fresh[e.id] = p
	}
}

// parcel returns a parcel that waits, false if it is not in memory.
func (q *queue) parcel(id digest.Digest) (replication.Parcel, bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	p, ok := q.fresh[id]
	return p, ok
}

func (q *queue) remove(to replication.Name, created int64, id digest.Digest) {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.fresh, id)
	for _, e := range []queued{{}, {large: true}, {last: true}, {last: true, large: true}} {
		e.created, e.id = created, id
		if i, found := slices.BinarySearchFunc(q.peers[to], e, queued.compare); found {
			q.peers[to] = slices.Delete(q.peers[to], i, i+1)
		}
	}
	if len(q.peers[to]) == 0 {
		delete(q.peers, to)
	}
}

// doubt has the queue read anew.
func (q *queue) doubt() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.stale = true
	clear(q.fresh)
}

// waits calls fn with the queue, up to date.
func (s *Store) waits(fn func(map[replication.Name][]queued)) error {
	q := &s.queue
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.peers == nil || q.stale {
		// No commit can slip in between: it takes the lock before it tells anybody.
		peers, err := s.readQueue()
		if err != nil {
			return err
		}
		q.peers, q.stale = peers, false
	}
	fn(q.peers)
	return nil
}

func (s *Store) readQueue() (map[replication.Name][]queued, error) {
	out := map[replication.Name][]queued{}
	err := s.View(func(t *Tx) error {
		return t.scan(tWaiting.key(), nil, func(k key) (bool, error) {
			id := tail(k)
			o, ok, err := load[Outgoing](t, tOutgoing.of(id))
			if err != nil || !ok || !o.Waits() {
				return err == nil, err
			}
			p, err := t.Parcels().Get(id)
			if errors.Is(err, ErrDamaged) { // it waits behind all others until it is mended or packed anew
				o.Last, err = true, nil
			}
			if err != nil {
				return false, err
			}
			out[o.To] = append(out[o.To], queued{o.Last, !p.Manifest.Small(), o.Created, id, o.About})
			return true, nil
		})
	})
	for _, list := range out {
		slices.SortFunc(list, queued.compare)
	}
	return out, err
}

// Waiting is how many parcels have no receipt yet.
func (s *Store) Waiting() (n int, err error) {
	err = s.waits(func(peers map[replication.Name][]queued) {
		for _, list := range peers {
			n += len(list)
		}
	})
	return n, err
}

// WaitingAbout returns the parcels about a chain that have no receipt yet, oldest first. It reads no others.
func (s *Store) WaitingAbout(chain digest.Digest) (out []Waiting, err error) {
	err = s.waits(func(peers map[replication.Name][]queued) {
		for _, list := range peers {
			for i := range list {
				if list[i].about == chain {
					out = append(out, Waiting{ID: list[i].id})
				}
			}
		}
	})
	for i := 0; err == nil && i < len(out); i++ {
		err = s.View(func(t *Tx) (err error) { out[i].Outgoing, err = t.Parcels().Outgoing(out[i].ID); return err })
	}
	slices.SortFunc(out, func(a, b Waiting) int {
		return cmp.Or(cmp.Compare(a.Created, b.Created), compareIDs(a.ID, b.ID))
	})
	return out, err
}

// Peers returns the names with unsettled parcels.
func (o *Outbox) Peers(context.Context) (names []replication.Name, err error) {
	err = o.s.waits(func(peers map[replication.Name][]queued) {
		for name := range peers {
			names = append(names, name)
		}
	})
	slices.Sort(names)
	return names, err
}

// Queue tells of at most n unsettled parcels for a peer, the small ones first, then by age; behind all others those of
// PutLast.
func (o *Outbox) Queue(_ context.Context, to replication.Name, n int) (out []replication.Queued, err error) {
	err = o.s.waits(func(peers map[replication.Name][]queued) {
		for _, e := range peers[to][:min(n, len(peers[to]))] {
			out = append(out, replication.Queued{ID: e.id, Small: !e.large})
		}
	})
	return out, err
}

// Parcel returns an unsettled parcel.
func (o *Outbox) Parcel(_ context.Context, id digest.Digest) (p replication.Parcel, err error) {
	if p, ok := o.s.queue.parcel(id); ok {
		return p, nil
	}
	err = o.s.View(func(t *Tx) error {
		out, err := t.Parcels().Outgoing(id)
		if errors.Is(err, ErrNotFound) || err == nil && !out.Waits() {
			return replication.ErrSettled
		}
		if err == nil {
			p, err = t.Parcels().Get(id)
		}
		return err
	})
	return p, err
}
