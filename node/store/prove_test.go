//go:build e2e

package store

import (
	"errors"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/translog"
)

// TestEveryEntryIsProven in the log of every later size, and every growth is, while the log grows past several chunks.
func TestEveryEntryIsProven(t *testing.T) {
	s := open(t, t.TempDir())
	var ids []digest.Digest
	var heads []translog.Head
	for i, n := range []int{1, 2, 250, 20, 300, 7} {
		chain := name(string(rune('a' + i)))
		events := chainOf(t, chain, n, "")
		update(t, s, func(tx *Tx) error { return tx.Append(chain, digest.Digest{}, events) })
		for _, e := range events {
			ids = append(ids, e.ID())
		}
		head, _, err := s.LogGrowth(0)
		if err != nil {
			t.Fatal(err)
		}
		heads = append(heads, head)
	}
	stranger := name("never signed")
	now, proven, err := s.Logged(append(slices.Clone(ids), stranger))
	if err != nil || len(proven) != len(ids) || now != heads[len(heads)-1] {
		t.Fatalf("%d entries are proven of %d: %v", len(proven), len(ids), err)
	}
	for i, head := range heads {
		size := head.Size
		for n, id := range ids[:size] {
			if e, err := s.LoggedBy(size, proven[id]); err != nil || e.Index != uint64(n) ||
				e.Check(head, id) != nil || e.Check(head, stranger) == nil {
				t.Fatalf("entry %d in a log of %d: %+v %v", n, size, e, err)
			}
		}
		last, growth, err := s.LogGrowth(size)
		if err != nil || translog.CheckGrowth(head, last, growth) != nil {
			t.Fatalf("growth from %d to %d: %v", size, last.Size, err)
		}
		if forged := (translog.Head{Size: size, Root: stranger}); i < len(heads)-1 &&
			translog.CheckGrowth(forged, last, growth) == nil {
			t.Fatalf("another log of %d entries has grown into this one", size)
		}
	}

	update(t, s, func(tx *Tx) error { // as release 0.6 has left it
		return tx.scan(tLog.key(), tLog.key().number(0), func(k key) (bool, error) { return true, tx.set(k, nil) })
	})
	for _, head := range heads {
		if last, growth, err := s.LogGrowth(head.Size); err != nil || translog.CheckGrowth(head, last, growth) != nil {
			t.Errorf("growth from %d, without checkpoints: %v", head.Size, err)
		}
	}

	if _, err := s.LoggedBy(uint64(len(ids)+1), proven[ids[0]]); !errors.Is(err, ErrNotFound) {
		t.Errorf("a log longer than it is: %v", err)
	}
	if _, growth, err := s.LogGrowth(uint64(len(ids) + 1)); err != nil || growth != nil {
		t.Errorf("growth from a longer log: %v %v", growth, err)
	}
}
