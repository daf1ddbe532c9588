package store

import (
	"crypto/rand"
	"errors"

	"motcua/node/internal/base/atom"
)

// WorkCounts has, for each run of the program, how many updates with acknowledged work it has stored. It is a version
// vector: it tells an earlier state of a store from a copy that has gone its own way.
const WorkCounts Book[uint64] = "backup/work"

// workCounter belongs to the committer.
type workCounter struct {
	run    string
	count  uint64
	notify func()
}

// CountWork keeps [WorkCounts] from here on. Work is all but housekeeping: see [Store.SetHousekeeping]. Notify is
// called after a commit with other work than the access log, and must not block.
func CountWork(s *Store, notify func()) {
	atom.Store(&s.work, &workCounter{run: rand.Text(), notify: notify})
}

// countWork counts an update in its own transaction, if it has written work.
func countWork(s *Store, t *Tx) error {
	c := atom.Load(&s.work)
	if c == nil {
		return nil
	}

	worked := false
	seen := map[Place]bool{}
	for k := range t.own.writes {
		place := placeOfKey(key(k))
		if seen[place] {
			continue
		}
		seen[place] = true
		if s.isHousekeeping(place) {
			continue
		}

		worked = true
		if table(k[0]) != tLook {
			t.then(func(*Store) { c.notify() })
			break
		}
	}
	if !worked {
		return nil
	}

	c.count++
	return WorkCounts.Put(t, c.run, c.count)
}

// HasWorkOf tells whether a store has all the acknowledged work of another copy of it.
func HasWorkOf(t, other *Tx) (bool, error) {
	has := true
	err := WorkCounts.Each(other, "", "", func(run string, theirs uint64) (bool, error) {
		ours, _, err := WorkCounts.Get(t, run)
		has = ours >= theirs
		return has, err
	})
	if err != nil || !has {
		return false, err
	}

	// The log also shows what a program without counts has signed, or a run that was cloned with its memory.
	head, err := other.LogHead()
	if err != nil || head.Size == 0 {
		return err == nil, err
	}
	last := tLogLeaf.key().number(head.Size - 1)
	ours, found, errOurs := load[logLeaf](t, last)
	theirs, _, err := load[logLeaf](other, last)
	return found && ours == theirs, errors.Join(errOurs, err)
}
