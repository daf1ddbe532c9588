package regain

import (
	"encoding/binary"
	"errors"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/premises"
	"motcua/node/store"
)

// count hands out the running numbers of a day from memory, so that one commit holds an acceptance and its number.
// It is never behind the stored count. A crash forgets only numbers that nobody was told.
type count struct {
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

func reservedName(name digest.Digest) string { return "code/" + name.String() }

// take returns today's number for a name: the same however often it is asked, unless that one is refused.
func (c *count) take(here *premises.Premises, name digest.Digest, refused string) (n number, err error) {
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

// next is the next free number. A code that the count has forgotten in a loss may be there again already.
func (c *count) next(t *store.Tx, here *premises.Premises) (number, error) {
	from, _, errFrom := t.Get(numbersFrom(c.day))
	stored, errStored := t.LastNumber(string(here.Code), string(c.day))
	if err := errors.Join(errFrom, errStored); err != nil {
		return number{}, err
	}
	after := uint32(here.Directory.Predecessors(here.Code, c.day)) * numbersOfMachine
	if len(from) == 4 {
		after += binary.BigEndian.Uint32(from)
	}
	for c.last = max(c.last, stored) + 1; ; c.last++ {
		code := dossier.NewCode(here.Code, c.day, after+c.last)
		if _, err := t.Rows().ByCode(code); errors.Is(err, store.ErrNotFound) {
			return number{code, here.Code, c.day, c.last}, nil
		} else if err != nil {
			return number{}, err
		}
	}
}
