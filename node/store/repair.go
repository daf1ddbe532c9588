package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier"
	"motcua/node/store/damage"
	"motcua/replication/storage/badgerfiles"
)

// Replace puts a whole entry in the place of a damaged one. It returns false, and writes nothing, if the stored value
// has changed meanwhile or the record does not belong there. The caller has verified the signature.
func (c Care) Replace(ctx context.Context, damaged, whole Entry) (done bool, err error) {
	k := key(damaged.Key)
	err = UpdateUnindexed(ctx, c.s, func(t *Tx) error {
		t.suspects = nil
		v, stored, err := t.get(k)
		if deleted := err == nil && !stored && table(k[0]) != tEvent; deleted || !bytes.Equal(v, damaged.Value) {
			return nil
		}
		if _, buried, _ := t.Grave(t.Feed().RootOf(idOf(k))); buried && table(k[0]) == tEvent {
			return nil
		}
		if r, err := whole.Record(); whole.Label() != "" && (err != nil || !belongs(t, k, r)) {
			return nil
		}
		done = true
		return t.set(k, whole.Value)
	})
	return done && err == nil, err
}

// belongs tells whether nothing stored contradicts a record under a key.
func belongs(t *Tx, k key, r signed.Record) bool {
	switch table(k[0]) {
	case tSubmission, tParcel, tFork:
		return r.ID() == tail(k)
	case tEvent:
		if h, err := t.Head(idOf(k)); err == nil && h.Length == seqOf(k)+1 {
			return r.ID() == h.ID
		}
		next, _, _ := load[signed.Record](t, tEvent.of(idOf(k)).number(seqOf(k)+1))
		e, err := dossier.ReadEvent(next)
		return err != nil || e.Event.Prev == r.ID()
	}
	return true
}

// NoteFindings notes as damage what was found in the files of the database. If rows may be missing, rowsLost runs in
// the same update. Damaged values are not among the findings: they show when they are read.
func (c Care) NoteFindings(ctx context.Context, now time.Time, rowsLost func(*Tx) error) error {
	found := badgerfiles.Findings(c.s.dir)
	if len(found) == 0 {
		return nil
	}
	err := c.s.UpdateEvenIfFull(ctx, func(t *Tx) (err error) {
		for _, f := range found {
			d := damage.Damage{Kind: damage.Database, Key: f.File, Since: now, Detail: f.File + ": " + f.Detail}
			switch {
			case f.SetRight:
				err = errors.Join(err, t.NoteDamage(d), t.MendDamage(d.Kind, d.Key, now))
			case f.Rows:
				d.Key = fmt.Sprint(f.File, " ", now.UnixMilli()) // names of logs come again
				err = errors.Join(err, t.NoteDamage(d), regrowLog(t), t.Feed().startOver(), t.noteRepair(), rowsLost(t))
			}
		}
		return err
	})
	if err != nil || c.s.waitsForRoom() {
		return err
	}
	// A crash here has them noted a second time.
	return badgerfiles.ForgetFindings(c.s.dir)
}

// MayLackRows tells whether the database has lost rows, and no admin has settled that. Then a file that no row names
// must not be swept away.
func (c Care) MayLackRows() bool {
	if slices.ContainsFunc(badgerfiles.Findings(c.s.dir), func(f badgerfiles.Finding) bool { return f.Rows }) {
		return true
	}
	all, err := c.s.Damages()
	return err != nil || slices.ContainsFunc(all, func(d damage.Damage) bool {
		return d.Kind == damage.Database && d.State() == damage.Open
	})
}

// regrowLog brings the head of the node's log up to the leaves that are stored, so that none is written over.
func regrowLog(t *Tx) error {
	s, _, err := load[logState](t, tLog.key())
	for before := s.Size; err == nil; {
		l, stored, err := load[logLeaf](t, tLogLeaf.key().number(s.Size))
		switch {
		case stored:
			s.add(l.hash())
		case err != nil || s.Size == before:
			return err
		default:
			return t.put(tLog.key(), s)
		}
	}
	return err
}

// Relink goes through all chains after rows were lost, each in an update of its own. It moves the head to the last
// stored event, calls relist, and writes the missing entries of the chain's row in the lists.
func (c Care) Relink(ctx context.Context, relist func(*Tx, digest.Digest) error) (faults error) {
	for from := tEvent.key(); ; {
		var next []key
		err := c.view(func(t *Tx) (err error) { next, err = t.Rows().some(tEvent.key(), from, 1); return err })
		if err = errors.Join(err, ctx.Err()); err != nil || len(next) == 0 {
			return errors.Join(faults, err)
		}
		chain := idOf(next[0])
		err = c.s.Update(ctx, func(t *Tx) error {
			if _, buried, err := t.Grave(t.Feed().RootOf(chain)); buried || err != nil {
				return err
			}
			return errors.Join(regrowHead(t, chain), relist(t, chain), reenter(t, chain))
		})
		if err != nil {
			faults = err // one chain does not hold up the others
		}
		from = end(tEvent.of(chain))
	}
}

func regrowHead(t *Tx, chain digest.Digest) error {
	h, err := t.Head(chain)
	if err != nil {
		return err
	}
	return t.scan(tEvent.of(chain), tEvent.of(chain).number(h.Length), func(k key) (bool, error) {
		if r, whole, _ := load[signed.Record](t, k); whole {
			return true, t.put(tHead.of(chain), Head{r.ID(), seqOf(k) + 1})
		}
		return true, nil
	})
}

func reenter(t *Tx, chain digest.Digest) error {
	r, err := t.Rows().Get(chain)
	if errors.Is(err, ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	for k := range entriesOf(r) {
		if _, stored, _ := t.get(key(k)); !stored {
			err = errors.Join(err, t.set(key(k), mark))
		}
	}
	return errors.Join(err, t.Rows().claim(r))
}

// maxRefill bounds the bytes that a Refill holds in memory.
const maxRefill = 64 << 20

// Refill compares the store with its own backup, and puts back the rows that it has lost. The backup is the store as
// it was at a version. A row that differs from it, and was not written after that version, is lost.
type Refill struct {
	c      Care
	until  uint64
	differ *layer
	more   bool
}

// Refill begins a comparison.
func (c Care) Refill() *Refill { return &Refill{c: c, differ: newLayer()} }

// Compare reads the next dump, oldest first, of a backup that ends at a version.
func (f *Refill) Compare(dump io.Reader, until uint64) error {
	f.until = until
	return ReadDump(dump, func(e Entry) error {
		if old, listed := f.differ.writes[e.Key]; listed {
			f.differ.weigh(e.Key, old, -1)
			delete(f.differ.writes, e.Key)
		}
		return f.c.view(func(t *Tx) error {
			switch {
			case !f.lacks(t, e):
			case f.differ.bytes+f.differ.long > maxRefill:
				f.more = true
			default:
				f.differ.set(e.Key, e.Value)
			}
			return nil
		})
	})
}

func (f *Refill) lacks(t *Tx, e Entry) bool {
	k := key(e.Key)
	if v, _, err := t.get(k); err == nil && bytes.Equal(v, e.Value) {
		return false
	}
	if _, written := t.unstored(k); written || table(k[0]) == tErasures {
		return false
	}
	if chain, ofChain := e.Subject().Chain(); ofChain {
		if _, buried, _ := t.Grave(chain); buried {
			return false
		}
	}
	it := txnOf(t).NewKeyIterator(k, badger.IteratorOptions{}) // unlike Get, it shows a deletion
	defer it.Close()
	it.Rewind()
	if it.Valid() {
		return it.Item().Version() <= f.until
	}
	// A rewrite forgets deletions. Words of destroyed dossiers must not come back, and Relink writes those that are lost.
	rewritten, _ := t.erasures()
	return f.until >= rewritten.Version || !findsRow(k)
}

// findsRow tells whether a key is of a list, a word or their counts.
func findsRow(k key) bool {
	of := table(k[0])
	if of == tDerived && len(k) > 2 {
		of = table(k[2])
	}
	return slices.Contains([]table{tRowBucket, tRowAccount, tRowNewest, tRowTerm, tRowPlace, tRowCount}, of)
}

// Commit writes the lost rows, after the last dump. More tells that another comparison will find further ones.
func (f *Refill) Commit(ctx context.Context) (rows int, more bool, err error) {
	for len(f.differ.writes) > 0 && err == nil {
		err = UpdateUnindexed(ctx, f.c.s, func(t *Tx) (err error) {
			t.suspects = nil
			t.then(func(s *Store) { s.queue.doubt(); s.noted.forget() })
			for k, v := range f.differ.writes {
				if t.own.halfFull() {
					break
				}
				if f.lacks(t, Entry{k, v}) {
					rows, err = rows+1, errors.Join(err, t.set(key(k), v))
				}
				delete(f.differ.writes, k)
			}
			return errors.Join(err, t.noteRepair())
		})
	}
	return rows, f.more && rows > 0, err
}
