package store

import (
	"errors"
	"fmt"
	"iter"
	"slices"

	"github.com/dgraph-io/badger/v4"

	"motcua/node/internal/base/sorting"
)

// Plant fills a closed store with rows that it does not have, to measure it at a size that takes years to reach.
// Each row gets its codes, lists and words as from [Rows.Put], but no chain. Instead the tables get a weight of bytes
// for each, below 3 KiB. Nothing is synced on the way: never use it on an office's data.
//
// Deprecated: rows without chains say too little. Use motcua bench desk, which writes whole dossiers.
func Plant(dir string, rows iter.Seq[Row], weight int) error {
	secret, err := loadKey(dir, false)
	if err != nil {
		return err
	}
	o := settings(dir, secret, Options{memtable: 64 << 20, threshold: threshold}).WithLogger(nil)
	db, err := badger.Open(o.WithSyncWrites(false).WithCompactL0OnClose(true).WithIndexCacheSize(256 << 20))
	if err != nil {
		return fmt.Errorf("plant rows: %w", err)
	}
	p := &planter{batch: db.NewWriteBatch(), values: map[string][]byte{}, counts: map[string]int{}}
	n := uint64(0)
	for r := range rows {
		if p.add(r); p.err != nil {
			break
		}
		n++
	}
	err = db.View(func(txn *badger.Txn) error { return p.addCounts(&Tx{txn: txn}) })
	p.flush()
	filler := slices.Repeat(mark, weight)
	for i := uint64(0); i < n && p.err == nil; i++ {
		p.err = p.batch.Set(tFiller.key().number(i), filler)
	}
	return errors.Join(err, p.err, p.batch.Flush(), db.Close())
}

// planter writes keys in long sorted runs, which Badger takes and merges much faster than keys in no order.
type planter struct {
	batch  *badger.WriteBatch
	values map[string][]byte
	counts map[string]int
	err    error
}

const plantedRun = 2 << 20 // keys

func (p *planter) add(r Row) {
	p.put(newestRows.row(r.Chain), r)
	p.put(tRowCode.named(r.Code), r.Chain)
	p.put(tRowCode.named(r.Alias), r.Chain)
	for k := range newestRows.entries(r) {
		p.values[k] = mark
	}
	if newestRows.list(r, listed{}).count(p.counts, 1); len(p.values) >= plantedRun {
		p.flush()
	}
}

func (p *planter) put(k key, v any) {
	if p.err == nil {
		p.values[string(k)], p.err = EncodeBytes(v)
	}
}

func (p *planter) addCounts(t *Tx) error {
	for k, n := range p.counts {
		old, err := t.Rows().number(key(k))
		if err != nil {
			return err
		}
		p.values[k] = key{format}.number(uint64(old + n))
	}
	return nil
}

func (p *planter) flush() {
	for _, k := range sorting.Keys(p.values) {
		if p.err == nil {
			p.err = p.batch.Set([]byte(k), p.values[k])
		}
	}
	clear(p.values)
}
