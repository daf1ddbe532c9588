package store

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/cbor"
	"motcua/node/base/sorting"
	"motcua/replication/storage/badgerfiles"
)

// Tx is one update or view. It is valid within its function only, on that goroutine.
type Tx struct {
	txn    transaction
	before *layer            // what the commit under way writes; it may be nil
	below  *layer            // what earlier updates wrote that is not in Badger yet; it may be nil
	own    *layer            // what this update wrote; nil in a view
	read   map[string][]byte // what the updates of one commit have read from txn, nil for none; nil in a view
	// the first write that failed, so that an update whose function drops an error is not stored
	failed   error
	suspects *suspects // told of damage that is met; it may be nil
	replays  *replays  // it may be nil
	indexer  *indexer  // it may be nil

	rowsRead *atomic.Int64 // it may be nil

	unnumbered unnumbered

	// Of a transaction that [Tx.Inherited] has made: the one that it was made of, and the office.
	whole         *Tx
	inheritedFrom string
}

// layer is a set of writes not yet in Badger. A nil value is a deletion.
type layer struct {
	writes map[string][]byte
	then   []func(*Store) // done once the writes are committed
	bytes  int            // of keys, and of values in the tables
	long   int            // of values in the value log

	forRoom bool // it is held in memory because the disk is full
	isWork  bool // a person has acted, although it may write only housekeeping
}

func newLayer() *layer { return &layer{writes: make(map[string][]byte)} }

func (l *layer) set(k string, v []byte) {
	if old, ok := l.writes[k]; ok {
		l.weigh(k, old, -1)
	}
	l.writes[k] = v
	l.weigh(k, v, 1)
}

func (l *layer) weigh(k string, v []byte, sign int) {
	l.bytes += sign * (len(k) + perKeyCost)
	if len(v) >= threshold {
		l.long += sign * len(v)
	} else {
		l.bytes += sign * len(v)
	}
}

// fits tells whether other can join l without passing the bounds of a commit. An empty layer takes everything an
// update may hold.
func (l *layer) fits(other *layer) bool {
	return len(l.writes)+len(other.writes) <= maxCount && l.bytes+other.bytes <= maxBytes && l.long+other.long <= maxLong
}

// halfFull tells that a layer of rows from a dump should be committed: the longest row still fits.
func (l *layer) halfFull() bool {
	return len(l.writes) >= maxCount/2 || l.bytes >= maxBytes/2 || l.long >= maxLong/4
}

func (l *layer) onlyDeletes() bool {
	for _, v := range l.writes {
		if v != nil {
			return false
		}
	}
	return true
}

func (l *layer) merge(other *layer) {
	for k, v := range other.writes {
		l.set(k, v)
	}
	l.then = append(l.then, other.then...)
}

// then has f done once the update is committed, before anybody is told.
func (t *Tx) then(f func(*Store)) {
	if t.own != nil {
		t.own.then = append(t.own.then, f)
	}
}

// errReadOnly is returned for a write in a View.
var errReadOnly = errors.New("store: write in a view")

// set writes a value, and keeps the indexes of its table; nil deletes.
func (t *Tx) set(k key, v []byte) error {
	if err := t.admit(k, v); err != nil {
		return t.fail(err)
	}
	if t.indexer != nil && table(k[0]) == tBook {
		return t.fail(t.setIndexed(k, v))
	}

	old := ownEntries(t, k)
	t.own.set(string(k), v)
	if !new(layer).fits(t.own) {
		return t.fail(fmt.Errorf("store: update of %d keys and %d KiB: %w", len(t.own.writes),
			(t.own.bytes+t.own.long)>>10, ErrTooLarge))
	}
	return replaceOwnEntries(t, old, ownEntries(t, k))
}

func (t *Tx) admit(k key, v []byte) error {
	switch {
	case t.own == nil:
		return errReadOnly
	case len(k) > maxKey:
		return fmt.Errorf("store: key of %d bytes: %w", len(k), ErrTooLarge)
	case len(v) > maxValue:
		return fmt.Errorf("store: value of %d bytes: %w", len(v), ErrTooLarge)
	}
	return nil
}

// get returns the bytes of a key, false when there is none. Do not modify them.
func (t *Tx) get(k key) ([]byte, bool, error) {
	if v, written := t.unstored(k); written {
		return v, v != nil, nil
	}
	if v, ok := t.read[string(k)]; ok {
		return v, v != nil, nil
	}
	v, ok, err := t.stored(k)
	if t.read != nil && err == nil && len(t.read) < maxCount && len(v) < maxRead && (v != nil) == ok {
		t.read[string(k)] = v
	}
	return v, ok, err
}

// maxRead bounds a value that is remembered for the other updates of a commit.
const maxRead = 16 << 10

// stored is get of what Badger has.
func (t *Tx) stored(k key) ([]byte, bool, error) {
	t.countRow()
	item, err := txnOf(t).Get(k)
	if errors.Is(err, badger.ErrKeyNotFound) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, fmt.Errorf("store: %w", err)
	}
	v, err := item.ValueCopy(nil)
	if badgerfiles.LostBlock(v) { // gone like the rows around it, which was noted when the store opened
		return nil, false, nil
	}
	if err == nil && badgerfiles.Unreadable(item, v) {
		err = t.suspects.report(k)
	}
	if err != nil {
		return nil, false, fmt.Errorf("store: %w", err)
	}
	return v, true, nil
}

// rowCounter returns the caller's counter, or nil: see [Options.RowsRead].
func (s *Store) rowCounter() *atomic.Int64 {
	if s.options.RowsRead == nil {
		return nil
	}
	return s.options.RowsRead()
}

func (t *Tx) countRow() {
	if t.rowsRead != nil {
		t.rowsRead.Add(1)
	}
}

// format is the first byte of every value.
const format = 1

// put writes a value under the current format.
func (t *Tx) put(k key, v any) error {
	b, err := EncodeBytes(v)
	if err != nil {
		return t.fail(fmt.Errorf("store: %w", err))
	}
	return t.set(k, b)
}

// fail marks the update as failed, so that it is not stored even if its function drops the error.
func (t *Tx) fail(err error) error {
	if t.whole != nil {
		return t.whole.fail(err)
	}
	if t.failed == nil && t.own != nil {
		t.failed = err
	}
	return err
}

// load reads a value that put wrote, false when there is none.
func load[T any](t *Tx, k key) (v T, ok bool, err error) {
	ok, err = loadInto(t, k, &v)
	return v, ok, err
}

// loadInto is [load] into a pointer.
func loadInto(t *Tx, k key, v any) (bool, error) {
	b, ok, err := t.get(k)
	if err != nil || !ok {
		return false, err
	}

	err = decodeInto(b, v)
	return err == nil, err
}

// decodeInto decodes what put wrote into a pointer.
func decodeInto(b []byte, v any) error {
	if len(b) == 0 || b[0] != format {
		return fmt.Errorf("store: value of format %v, this program reads format %d: %w: "+
			"install that version or a later one",
			b[:min(1, len(b))], format, ErrNewer)
	}
	if err := cbor.UnmarshalKept(b[1:], v); err != nil {
		return fmt.Errorf("store: %w", err)
	}
	return nil
}

func decode[T any](b []byte) (v T, err error) {
	err = decodeInto(b, &v)
	return v, err
}

// scan calls fn with the keys under prefix from start on, in order, until it returns false. A nil start is the first.
func (t *Tx) scan(prefix, start key, fn func(k key) (more bool, err error)) error {
	if bytes.Compare(start, prefix) < 0 {
		start = prefix
	}
	it := txnOf(t).NewIterator(badger.IteratorOptions{Prefix: prefix})
	defer it.Close()
	it.Seek(start)
	pending := t.pending(prefix, start)
	for {
		t.countRow()
		k := nextKey(it, prefix, &pending)
		if k == nil {
			return nil
		}
		if v, written := t.unstored(k); written && v == nil {
			continue
		}
		if more, err := fn(k); err != nil || !more {
			return err
		}
	}
}

// skipScan reads one key of each group under a prefix. Fn returns where the next group begins, or nil to stop.
func (t *Tx) skipScan(prefix key, fn func(first key) (next key)) error {
	for start := prefix; start != nil; {
		keys, err := t.Rows().some(prefix, start, 1)
		if err != nil || len(keys) == 0 {
			return err
		}
		start = fn(keys[0])
	}
	return nil
}

// nextKey takes the smaller of the next stored and the next pending key, and steps past it in both.
func nextKey(it *badger.Iterator, prefix key, pending *[]string) key {
	var stored key
	if it.ValidForPrefix(prefix) {
		stored = it.Item().KeyCopy(nil)
	}
	c := -1
	if len(*pending) > 0 {
		c = 1
		if stored != nil {
			c = strings.Compare(string(stored), (*pending)[0])
		}
	}
	k := stored
	if c > 0 {
		k = key((*pending)[0])
	}
	if c >= 0 {
		*pending = (*pending)[1:]
	}
	if c <= 0 && stored != nil {
		it.Next()
	}
	return k
}

// pending are the keys of all layers under prefix from start on, sorted, each once.
func (t *Tx) pending(prefix, start key) []string {
	var out []string
	for _, l := range []*layer{t.own, t.below, t.before} {
		if l == nil {
			continue
		}
		for k := range l.writes {
			if strings.HasPrefix(k, string(prefix)) && k >= string(start) {
				out = append(out, k)
			}
		}
	}
	sorting.Sort(out)
	return slices.Compact(out)
}

// unstored is the value of a key in the topmost layer that has written it; nil is a deletion.
func (t *Tx) unstored(k key) (v []byte, written bool) {
	for _, l := range []*layer{t.own, t.below, t.before} {
		if l == nil {
			continue
		}
		if v, ok := l.writes[string(k)]; ok {
			return v, true
		}
	}
	return nil, false
}
