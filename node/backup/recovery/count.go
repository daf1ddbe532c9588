package recovery

import (
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
)

// count hands out the running numbers of a day from memory, so that one commit holds an acceptance and its number.
// It is never behind the stored count. A crash forgets only numbers that nobody was told.
type count struct {
	thisRun atomic.Uint64

	mu    sync.Mutex
	day   directory.Date
	last  uint32
	taken map[digest.Digest]number // today's, by the name under which they were asked for
}

// maxTaken bounds the numbers that are remembered by name. Who asks again for a forgotten one leaves a gap.
const maxTaken = 4096

// number is a dossier code, and how far the count of its day has come with it.
type number struct {
	code   string
	office directory.OfficeCode
	day    directory.Date
	count  uint32
}

func (n number) store(t *store.Tx) error {
	return t.RaiseNumber(string(n.office), string(n.day), n.count)
}

func reservedName(name digest.Digest) string { return reservedPrefix + name.String() }

// take returns today's number for a name: the same however often it is asked, unless that one is refused.
func (c *count) take(here *env.Env, name digest.Digest, refused string) (n number, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if day := here.Today(); c.day != day {
		c.day, c.last, c.taken = day, 0, map[digest.Digest]number{}
	}
	if n, ok := c.taken[name]; ok && n.code != refused {
		return n, nil
	}
	err = here.Store.View(func(t *store.Tx) (err error) {
		if n, err = c.reserved(t, here.Code, name); err == nil && (n.code == "" || n.code == refused) {
			n, err = c.next(t, here)
		}
		return err
	})
	if err != nil {
		return number{}, err
	}
	if len(c.taken) >= maxTaken {
		clear(c.taken)
	}
	c.taken[name] = n
	return n, nil
}

// reserved is the number that was stored for a name today, zero for none. The stored count includes it.
func (c *count) reserved(t *store.Tx, office directory.OfficeCode, name digest.Digest) (number, error) {
	old, ok, err := t.Get(reservedName(name))
	if !ok {
		return number{}, err
	}
	if code, err := dossier.ParseCode(string(old)); err != nil || code.Day != c.day {
		return number{}, nil
	}
	return number{code: string(old), office: office, day: c.day}, nil
}

// standing returns after which running number the codes of a day begin, and how many of them are not free any more.
func (c *count) standing(t *store.Tx, here *env.Env, day directory.Date) (after, used uint32, err error) {
	from, _, errFrom := t.Get(numbersFrom(day))
	used, errUsed := t.LastNumber(string(here.Code), string(day))
	l, errLease := readLease(t)
	after = uint32(here.Directory.Predecessors(here.Code, day)) * numbersOfMachine
	if len(from) == 4 {
		after += binary.BigEndian.Uint32(from)
	}
	if day == c.day {
		used = max(used, c.last)
	}
	if unsafe := l.unsafeOn(day, c.run()); unsafe > after {
		used = max(used, unsafe-after)
	}
	doubt, err := store.DoubtOf(t)
	if doubt.Day == day {
		used = max(used, doubt.Codes)
	}
	return after, used, errors.Join(errFrom, errUsed, errLease, err)
}

// reached returns the highest running number of a day that is not free any more.
func (c *count) reached(here *env.Env, day directory.Date) (n uint32, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	err = here.Store.View(func(t *store.Tx) error {
		after, used, err := c.standing(t, here, day)
		n = after + used
		return err
	})
	return n, err
}

// run names this run of the program. It is never 0.
func (c *count) run() uint64 {
	c.thisRun.CompareAndSwap(0, rand.Uint64()|1)
	return c.thisRun.Load()
}

// next is the next free number. A code that the count has forgotten in a loss may be there again already.
func (c *count) next(t *store.Tx, here *env.Env) (number, error) {
	after, used, err := c.standing(t, here, c.day)
	if err != nil {
		return number{}, err
	}
	for c.last = used + 1; ; c.last++ {
		code := dossier.NewCode(here.Code, c.day, after+c.last)
		if _, err := t.Rows().ByCode(code); errors.Is(err, store.ErrNotFound) {
			return number{code, here.Code, c.day, c.last}, nil
		} else if err != nil {
			return number{}, err
		}
	}
}
