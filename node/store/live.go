package store

import (
	"errors"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"

	"motcua/crypto/digest"
)

// liveRows keeps the lists of work in progress in memory, where the desk filters and sorts them in any way. They have
// thousands of rows, however many have ended. A list is read when it is first asked for; after that, only the rows
// that commits have written.
type liveRows struct {
	reading sync.Mutex
	lists   map[string]map[digest.Digest]*Row

	mu      sync.Mutex             // never held while reading, so no commit waits for it
	changed map[digest.Digest]bool // nil: everything is to be read again
}

// maxChanged bounds the changed rows that are remembered while nobody reads.
const maxChanged = 20_000

// note remembers the rows that a commit has written.
func (lv *liveRows) note(l *layer) {
	first, newest := string(firstRows.table(tRow)), string(newestRows.table(tRow))
	lv.mu.Lock()
	defer lv.mu.Unlock()
	for k := range l.writes {
		switch {
		case lv.changed == nil, len(lv.changed) >= maxChanged, table(k[0]) == tStanding:
			lv.changed = nil
			return
		case strings.HasPrefix(k, first), strings.HasPrefix(k, newest):
			lv.changed[tail([]byte(k))] = true
		}
	}
}

func (lv *liveRows) takeChanged() map[digest.Digest]bool {
	lv.mu.Lock()
	defer lv.mu.Unlock()
	changed := lv.changed
	lv.changed = map[digest.Digest]bool{}
	return changed
}

// LiveRows returns the rows of some buckets, or of ListNews, in no order and without their terms. They include every
// update that has returned. The rows are shared: do not change them. Do not call it inside a transaction.
func (s *Store) LiveRows(lists ...string) (out []*Row, err error) {
	lv := &s.live
	lv.reading.Lock()
	defer lv.reading.Unlock()
	changed := lv.takeChanged() // before the snapshot, which therefore has these changes
	if changed == nil {
		lv.lists = map[string]map[digest.Digest]*Row{}
	}
	err = s.View(func(t *Tx) error { return errors.Join(lv.reread(t, changed), lv.readMissing(t, lists)) })
	if err != nil {
		clear(lv.lists)
		return nil, err
	}
	for _, name := range lists {
		out = slices.AppendSeq(out, maps.Values(lv.lists[name]))
	}
	return out, nil
}

func (lv *liveRows) reread(t *Tx, changed map[digest.Digest]bool) error {
	for chain := range changed {
		r, err := t.Rows().Get(chain)
		if err != nil && !errors.Is(err, ErrNotFound) {
			return err
		}
		r.Terms = nil
		for name, rows := range lv.lists {
			if delete(rows, chain); name == r.Bucket || name == ListNews && r.Handling.News != "" {
				rows[chain] = &r
			}
		}
	}
	return nil
}

func (lv *liveRows) readMissing(t *Tx, lists []string) error {
	for _, name := range lists {
		if lv.lists[name] != nil {
			continue
		}
		rows, _, err := t.Rows().List(List{Names: []string{name}}, "", math.MaxInt32-2)
		if err != nil {
			return err
		}
		lv.lists[name] = make(map[digest.Digest]*Row, len(rows))
		for _, r := range rows {
			r.Terms = nil
			lv.lists[name][r.Chain] = &r
		}
	}
	return nil
}
