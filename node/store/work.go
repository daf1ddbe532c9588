package store

import (
	"crypto/rand"
	"errors"

	"motcua/node/base/atom"
)

// WorkCounts has, for each run of the program, how many updates with acknowledged work it has stored. It is a version
// vector: it tells an earlier state of a store from a copy that has gone its own way.
//
// The name of a run begins with "v7/". Those of earlier releases have no slash, and sort before it.
const WorkCounts Book[uint64] = "backup/work"

// workCounter belongs to the committer.
type workCounter struct {
	run    string
	count  uint64
	notify func()
}

// CountWork keeps [WorkCounts] from here on. Work is all but housekeeping: see [Store.SetHousekeeping]. Notify is
// called after a commit with work that may not wait for the backup, and must not block.
func CountWork(s *Store, notify func()) {
	atom.Store(&s.work, &workCounter{run: "v7/" + rand.Text(), notify: notify})
}

// mayWait tells whether a row may reach the backup a minute late. Any table that is not named here may not.
func mayWait(k key, place Place) bool {
	switch table(k[0]) {
	case tLook, tDraft, tDraftOwner, tDraftPart:
		return true
	case tBlob: // the row that names the file decides
		return true
	}
	return place == BookPlace("ledger/draft-cases") || place == BookPlace("ledger/draft-ticks")
}

// countWork counts an update in its own transaction, if it has written work.
func countWork(s *Store, t *Tx) error {
	c := atom.Load(&s.work)
	if c == nil {
		return nil
	}

	worked := false
	housekeeping := map[Place]bool{}
	for k := range t.own.writes {
		place := placeOfKey(key(k))
		if _, asked := housekeeping[place]; !asked {
			housekeeping[place] = s.isHousekeeping(place)
		}
		if housekeeping[place] && !t.own.isWork {
			continue
		}

		worked = true
		if !mayWait(key(k), place) {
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

// HasWorkAfter tells whether this run has stored work, also such as may wait, after the version of a [Store.Dump].
func HasWorkAfter(s *Store, version uint64) (has bool) {
	c := atom.Load(&s.work)
	if c == nil {
		return false
	}

	err := s.View(func(t *Tx) error {
		item, err := txnOf(t).Get(nameKey(t, string(WorkCounts), c.run))
		has = err == nil && item.Version() > version
		return nil
	})
	return err == nil && has
}

// HadWorkAfter is [HasWorkAfter] for all runs. In doubt it is true.
func HadWorkAfter(s *Store, version uint64) (had bool) {
	err := s.View(func(t *Tx) error {
		return WorkCounts.Each(t, "", "", func(run string, _ uint64) (bool, error) {
			item, err := txnOf(t).Get(nameKey(t, string(WorkCounts), run))
			had = err != nil || item.Version() > version
			return !had, nil
		})
	})
	return err != nil || had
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
