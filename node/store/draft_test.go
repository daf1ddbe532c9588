package store

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"motcua/replication/storage/badgerfiles"
)

// inValueLog lists the keys whose values can be read in the closed value logs.
func inValueLog(t *testing.T, s *Store) (keys []string) {
	t.Helper()
	secret, err := loadKey(s.dir, false)
	err = errors.Join(err, badgerfiles.Checker{
		Dir: s.dir, Secret: secret, Log: s.options.Log, Failure: engineOf(s).failure,
		Erase: func(k []byte, _ uint64) bool { keys = append(keys, string(k)); return false },
	}.Run(t.Context()))
	if err != nil {
		t.Fatal(err)
	}
	return keys
}

func TestDeletedDraftsAreNotInTheValueLog(t *testing.T) {
	s := open(t, quickDir(t))
	long := func(id string) Draft { return Draft{ID: id, Account: "a", Body: bytes.Repeat([]byte(id), MaxDraft/9)} }
	for _, id := range []string{"deleted", "rewritten", "kept"} { // as release 0.1 stored them
		update(t, s, func(tx *Tx) error { return tx.put(tDraft.named(id), long(id)) })
	}
	update(t, s, func(tx *Tx) error {
		return errors.Join(tx.Drafts().Delete("deleted"), tx.Drafts().Put(long("rewritten")))
	})
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	s = open(t, s.dir)
	before := inValueLog(t, s)
	bad, err := unreadable(s)
	after := inValueLog(t, s)
	if err != nil || len(bad) > 0 || len(before) != 3 || !slices.Equal(after, []string{string(tDraft.named("kept"))}) {
		t.Errorf("in the value log: %q, after a reading %q: %v %v", before, after, bad, err)
	}
	for _, id := range []string{"rewritten", "kept"} {
		update(t, s, func(tx *Tx) error {
			if d, err := tx.Drafts().Get(id); !bytes.Equal(d.Body, long(id).Body) {
				t.Errorf("draft %s has %d bytes: %v", id, len(d.Body), err)
			}
			return tx.Drafts().Delete(id)
		})
	}
	if _, _, rows := dumpOf(t, s); len(rows) > 0 {
		t.Errorf("%d rows are left of deleted drafts", len(rows))
	}
}
