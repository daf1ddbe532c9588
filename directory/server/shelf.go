package server

import (
	"cmp"
	"fmt"
	"log/slog"
	"sync"

	"motcua/directory/client"
	"motcua/directory/edition"
	"motcua/directory/state"
)

// maxDeltas bounds the deltas kept, each for nodes that hold one edition.
const maxDeltas = 64

// smallDelta is the size in bytes up to which a delta is sent without packing the whole edition to compare the two.
const smallDelta = 32 << 10

// shelf keeps what nodes ask for: the newest complete edition as each of them needs it. Most hold the one before and
// take a delta of a few hundred bytes. What many want at once is made once, and who wants something else does not wait
// for it.
type shelf struct {
	store    *store
	log      *slog.Logger
	news     *news
	editions *client.Editions

	mu  sync.Mutex
	now *stock
}

func newShelf(s *store, log *slog.Logger) *shelf {
	k := &shelf{store: s, log: log, news: newNews()}
	k.editions = client.NewEditions(k, editionsAtOnce)
	return k
}

// stock is what there is of one edition.
type stock struct {
	head   state.Head
	signed func() (edition.Signed, error) // without its body
	whole  func() ([]byte, error)         // packed, for a reader that trusts the members of the genesis
	deltas map[edition.Held]delta         // by what they are for, see heldAs
	making map[edition.Held]delta         // not there yet, or not to be had
}

// delta makes a delta, at its first call; nil where there is none, and the whole edition is to be taken.
type delta func() ([]byte, error)

// Changed implements client.Shelf.
func (k *shelf) Changed() <-chan struct{} { return k.news.next() }

// Update implements client.Shelf.
func (k *shelf) Update(held edition.Held) ([]byte, error) {
	t, err := k.newest(held.Number)
	if err != nil || t == nil {
		return nil, err
	}
	b, err := k.updateFrom(t, held)
	if err != nil {
		k.drop(t)
	}
	return b, err
}

func (k *shelf) updateFrom(t *stock, held edition.Held) ([]byte, error) {
	if held.Number == 0 {
		return t.whole()
	}
	signed, err := t.signed()
	if err != nil {
		return nil, err
	}

	held = heldAs(held, signed.Chain)
	b, err := k.delta(t, held)()
	k.made(t, held, b)
	if err != nil || b != nil {
		return b, err
	}
	return t.whole()
}

// newest returns the stock of the newest complete edition, nil if it is not newer than a number.
func (k *shelf) newest(than uint64) (*stock, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	h, err := readLocal(k.store, state.Complete)
	if err != nil || h.Number <= than {
		return nil, err
	}
	if k.now == nil || k.now.head != h {
		k.now = k.newStock(h)
	}
	return k.now, nil
}

// drop has a stock that could not be made be made again for the next who asks.
func (k *shelf) drop(t *stock) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.now == t {
		k.now = nil
	}
}

// delta returns the delta for what a reader holds, which is there, or which all who ask for it make together.
func (k *shelf) delta(t *stock, held edition.Held) delta {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, all := range []map[edition.Held]delta{t.deltas, t.making} {
		if d := all[held]; d != nil {
			return d
		}
	}
	d := sync.OnceValues(func() ([]byte, error) { return k.deltaFor(t, held) })
	t.making[held] = d
	return d
}

// made keeps a delta that is made. Where there are too many, those for the newest editions stay: most nodes hold one
// of them, and who claims to hold others cannot take their place.
func (k *shelf) made(t *stock, held edition.Held, b []byte) {
	k.mu.Lock()
	defer k.mu.Unlock()
	d := t.making[held]
	delete(t.making, held)
	if d == nil || b == nil {
		return
	}
	t.deltas[held] = d
	if len(t.deltas) <= maxDeltas {
		return
	}
	oldest := held
	for h := range t.deltas {
		if cmp.Or(cmp.Compare(h.Number, oldest.Number), cmp.Compare(h.Epoch, oldest.Epoch)) < 0 {
			oldest = h
		}
	}
	delete(t.deltas, oldest)
}

// heldAs is what a reader holds as far as it matters for a delta: of its epoch, up to which successions of the chain
// it has. So a node that names many epochs gets the same few deltas.
func heldAs(held edition.Held, chain []edition.SignedSuccession) edition.Held {
	epoch := uint64(0)
	for _, s := range chain {
		if v, err := edition.ReadSuccession(s.Body); err == nil && v.Epoch <= held.Epoch {
			epoch = max(epoch, v.Epoch)
		}
	}
	held.Epoch = epoch
	return held
}

func (k *shelf) newStock(h state.Head) *stock {
	t := &stock{head: h, deltas: map[edition.Held]delta{}, making: map[edition.Held]delta{}}
	t.signed = sync.OnceValues(func() (edition.Signed, error) {
		s, err := k.read(h.Number)
		s.Body = nil // it would lie here for nobody
		return s, err
	})
	t.whole = sync.OnceValues(func() ([]byte, error) {
		s, err := k.read(h.Number)
		if err != nil {
			return nil, err
		}
		return packed(s)
	})
	return t
}

func (k *shelf) read(number uint64) (s edition.Signed, err error) {
	err = k.store.look(func(r state.Reader) (err error) {
		var ok bool
		if s, ok, err = state.SignedEdition(r, number); err == nil && !ok {
			err = fmt.Errorf("edition %d is not kept any more: ask for the newest", number)
		}
		return err
	})
	return s, err
}

// deltaFor makes the delta from what a reader holds to an edition, or the whole where that is shorter; nil if it is
// not known what the reader holds.
func (k *shelf) deltaFor(t *stock, held edition.Held) ([]byte, error) {
	signed, err := t.signed()
	if err != nil {
		return nil, err
	}
	var step edition.Step
	known := false
	err = k.store.look(func(r state.Reader) (err error) {
		step, known, err = state.StepFrom(r, held, t.head)
		return err
	})
	if err != nil || !known {
		return nil, err
	}
	b, err := packed(lacking(signed, held.Epoch).Delta(step))
	if err != nil || len(b) <= smallDelta {
		return b, err
	}

	whole, err := t.whole()
	if len(whole) < len(b) {
		return whole, err
	}
	return b, nil
}

func packed(s interface{ Encode() ([]byte, error) }) ([]byte, error) {
	b, err := s.Encode()
	if err != nil {
		return nil, err
	}
	return edition.Pack(b)
}
