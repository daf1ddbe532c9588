package store

import (
	"errors"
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
	lists   map[string][]*Row
	words   map[string]string // see keep

	mu      sync.Mutex             // never held while reading, so no commit waits for it
	changed map[digest.Digest]bool // nil: everything is to be read again
}

// maxChanged bounds the changed rows that are remembered while nobody reads.
const maxChanged = 20_000

// note remembers the rows that a commit has written.
func (lv *liveRows) note(l *layer) {
	rows := string(derived(tRow))
	lv.mu.Lock()
	defer lv.mu.Unlock()
	for k := range l.writes {
		switch {
		case lv.changed == nil, len(lv.changed) >= maxChanged:
			lv.changed = nil
			return
		case strings.HasPrefix(k, rows):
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

// LiveRows returns the rows of some buckets, or of ListNews, in no order and with no terms but those of MarkAbout.
// They include every update that has returned. The rows are shared: do not change them. Do not call it inside a
// transaction.
func (s *Store) LiveRows(lists ...string) (out []*Row, err error) {
	lv := &s.live
	lv.reading.Lock()
	defer lv.reading.Unlock()
	changed := lv.takeChanged() // before the snapshot, which therefore has these changes
	if changed == nil {
		lv.lists, lv.words = map[string][]*Row{}, map[string]string{}
	}
	err = s.View(func(t *Tx) error { return errors.Join(lv.reread(t, changed), lv.readMissing(t, lists)) })
	if err != nil {
		clear(lv.lists)
		return nil, err
	}
	for _, name := range lists {
		out = append(out, lv.lists[name]...)
	}
	return out, nil
}

func (lv *liveRows) reread(t *Tx, changed map[digest.Digest]bool) error {
	if len(changed) == 0 {
		return nil
	}
	for name, rows := range lv.lists {
		lv.lists[name] = slices.DeleteFunc(rows, func(r *Row) bool { return changed[r.Chain] })
	}
	for chain := range changed {
		r, err := t.Rows().Get(chain)
		if err != nil && !errors.Is(err, ErrNotFound) {
			return err
		}
		kept := lv.keep(r)
		for name, rows := range lv.lists {
			if name == r.Bucket || name == ListNews && r.Handling.News != "" {
				lv.lists[name] = append(rows, kept)
			}
		}
	}
	return nil
}

func (lv *liveRows) readMissing(t *Tx, lists []string) error {
	for _, name := range lists {
		if _, read := lv.lists[name]; read {
			continue
		}
		rows, _, err := t.Rows().List(List{Names: []string{name}}, "", math.MaxInt32-2)
		if err != nil {
			return err
		}
		lv.lists[name] = make([]*Row, len(rows))
		for i, r := range rows {
			lv.lists[name][i] = lv.keep(r)
		}
	}
	return nil
}

// keep makes a row fit to be kept. Rows share the few words by which they are counted: every page of the desk compares
// them in all rows, which is quicker while they stay in the processor's cache.
func (lv *liveRows) keep(r Row) *Row {
	terms := r.Terms
	r.Terms = nil
	for _, term := range terms {
		if strings.HasPrefix(term, MarkAbout) {
			r.Terms = append(r.Terms, term)
		}
	}

	for _, word := range []*string{&r.Procedure, &r.Step, &r.Status, &r.Bucket, (*string)(&r.Handling.Officer)} {
		if _, known := lv.words[*word]; !known {
			lv.words[*word] = *word
		}
		*word = lv.words[*word]
	}
	return &r
}
