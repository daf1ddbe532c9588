package quota

import (
	"context"
	"errors"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Quota holds the charges of a node. It is safe for concurrent use.
type Quota struct {
	here *env.Env

	mu          sync.Mutex
	charges     map[string]*charge // by name; nil until they are read
	sums        map[string]int64   // by person and by address
	guests, all int64
	deferred    map[digest.Digest]need // of the parcels that had no room

	counting chan struct{} // holds a token while all is counted anew; it guards the next two
	counted  time.Time     // when that began last
	restEnds time.Time
}

// New makes the quota of an office.
func New(here *env.Env) *Quota {
	return &Quota{
		here: here, sums: map[string]int64{}, deferred: map[digest.Digest]need{}, counting: make(chan struct{}, 1),
	}
}

// kind says what is charged. Append only.
type kind uint8

const (
	file        kind = 1 // Of names it
	arrivedFile kind = 2 // of a parcel; Of names it
	draft       kind = 3
	record      kind = 4 // a submission or reply; Of is its chain
	parcel      kind = 5 // that waits here; Of is its chain
	complaint   kind = 6
)

type charge struct {
	Kind  kind          `cbor:"1,keyasint"`
	ID    string        `cbor:"2,keyasint"` // tells it from others of its kind
	Of    digest.Digest `cbor:"3,keyasint,omitzero"`
	Payer Payer         `cbor:"4,keyasint"`
	Bytes int64         `cbor:"5,keyasint"`
	At    int64         `cbor:"6,keyasint"` // Unix milliseconds

	busy bool // its request is under way
}

func (c *charge) name() string { return string(rune('a'+c.Kind)) + c.ID }

const book = store.Book[charge]("quota/charges")

// load reads the charges when they are first needed. The caller holds the lock.
func (q *Quota) load() error {
	if q.charges != nil {
		return nil
	}
	all := map[string]*charge{}
	err := lifecycle.Each(q.here.Store, book, "", func(name string, c charge) (bool, error) {
		all[name] = &c
		return true, nil
	})
	if err != nil && !errors.Is(err, store.ErrDamaged) {
		return err
	}
	for _, c := range all {
		q.sum(c.Payer, c.Bytes)
	}
	q.charges = all
	return nil
}

// sum adds bytes to the sums of a payer. The caller holds the lock.
func (q *Quota) sum(p Payer, bytes int64) {
	for _, key := range []string{p.Person, p.Address} {
		if q.sums[key] += bytes; q.sums[key] == 0 {
			delete(q.sums, key)
		}
	}
	if q.all += bytes; p.Guest {
		q.guests += bytes
	}
}

// reserve adds a need to the sums, or refuses it. Before it refuses, it looks at what still counts.
func (q *Quota) reserve(ctx context.Context, n need) error {
	if q.reserveNow(n) == nil {
		return nil
	}
	q.Recount(ctx)
	return q.reserveNow(n)
}

func (q *Quota) reserveNow(n need) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	if err := q.load(); err != nil {
		return err
	}
	err := judge(n, usage{q.sums[n.Person], q.sums[n.Address], q.guests, q.all}, q.here.Store.HasRoom)
	if err == nil {
		q.sum(n.Payer, n.bytes)
	}
	return err
}

// release takes reserved bytes back.
func (q *Quota) release(p Payer, bytes int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.sum(p, -bytes)
}

// enter adds a charge, unless it is there already.
func (q *Quota) enter(c *charge) (added bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.load() != nil || q.charges[c.name()] != nil {
		return false
	}
	q.charges[c.name()] = c
	q.sum(c.Payer, c.Bytes)
	return true
}

// Closed tells that the portal takes no more files, of guests or of anybody. It is cheap enough for every page.
func (q *Quota) Closed() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	n := need{Guest: true, bytes: ledger.MaxPaper}
	return q.load() == nil && judge(n, usage{guests: q.guests, all: q.all}, q.here.Store.HasRoom) != nil
}
