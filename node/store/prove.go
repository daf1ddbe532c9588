package store

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"sync"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/digest"
	"motcua/crypto/translog"
)

// logIndex finds entries of the log and proves them, from memory: 4 bytes an entry and 32 for every chunk of them. It
// is made of the log when the first proof is asked for, which takes some seconds for a million entries, and goes on
// from there.
type logIndex struct {
	mu     sync.Mutex
	marks  []uint32        // of the ID of each entry
	chunks []digest.Digest // roots over chunkSize entries each
	open   logState        // of the entries after them
}

// Entries of the log in a chunk.
const (
	chunkLevel = 8
	chunkSize  = 1 << chunkLevel
)

func markOf(id digest.Digest) uint32 { return binary.BigEndian.Uint32(id[:4]) }

// Logged proves which of some records are in this node's log. What is not in it is left out; of what was entered twice
// it is the first entry.
func (s *Store) Logged(ids []digest.Digest) (head translog.Head, out map[digest.Digest]translog.Entry, err error) {
	out = map[digest.Digest]translog.Entry{}
	err = s.withLog(func(t *Tx, now translog.Head) error {
		head = now
		wanted := map[uint32]bool{}
		for _, id := range ids {
			wanted[markOf(id)] = true
		}
		for i, m := range s.proofs.marks[:head.Size] {
			if wanted[m] {
				if err := s.proveAt(t, head.Size, uint64(i), ids, out); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return head, out, err
}

// LoggedBy proves an entry, as Logged returns it, in the log as it was when it had a size.
func (s *Store) LoggedBy(size uint64, e translog.Entry) (translog.Entry, error) {
	err := s.withLog(func(t *Tx, now translog.Head) (err error) {
		if size > now.Size {
			return fmt.Errorf("log of %d entries: it has %d: %w", size, now.Size, ErrNotFound)
		}
		e.Path, err = s.subtree(t).Path(size, e.Index)
		return err
	})
	return e, err
}

// proveAt proves an entry if it is that of one of the records.
func (s *Store) proveAt(t *Tx, size, index uint64, ids []digest.Digest, out map[digest.Digest]translog.Entry) error {
	l, err := t.logLeaf(index)
	if err != nil {
		return err
	}
	for _, id := range ids {
		if _, known := out[id]; id != l.ID || known {
			continue
		}
		path, err := s.subtree(t).Path(size, index)
		if err != nil {
			return err
		}
		out[id] = translog.Entry{Index: index, Salt: l.Salt, Path: path}
	}
	return nil
}

// LogGrowth is the head of the log as it is now, with the proof that it was only added to since it had from entries.
// There is no proof where it is shorter than that: this node was put back from an older copy.
func (s *Store) LogGrowth(from uint64) (head translog.Head, proof []digest.Digest, err error) {
	err = s.View(func(t *Tx) error {
		now, _, err := load[logState](t, tLog.key())
		head = translog.Head{Size: now.Size, Root: now.root()}
		if err != nil || from > now.Size {
			return err
		}

		// Releases up to 0.6 kept no checkpoints. The present state has most of the roots, too.
		known, kept, err := load[logState](t, tLog.key().number(from-from%checkpointEvery))
		if err != nil || !kept {
			known = now
		}
		proof, err = t.logRoots(known).Growth(from, now.Size)
		return err
	})
	return head, proof, err
}

// withLog calls fn with a log whose index has all of it.
func (s *Store) withLog(fn func(*Tx, translog.Head) error) error {
	s.proofs.mu.Lock()
	defer s.proofs.mu.Unlock()
	return s.View(func(t *Tx) error {
		now, err := t.LogHead()
		if err == nil {
			err = s.proofs.extend(t, now.Size)
		}
		if err != nil {
			return err
		}
		return fn(t, translog.Head(now))
	})
}

// extend reads what was added to the log.
func (x *logIndex) extend(t *Tx, size uint64) error {
	if uint64(len(x.marks)) >= size {
		return nil
	}
	leaves := badger.IteratorOptions{Prefix: tLogLeaf.key(), PrefetchValues: true, PrefetchSize: chunkSize}
	it := txnOf(t).NewIterator(leaves)
	defer it.Close()
	for it.Seek(tLogLeaf.key().number(uint64(len(x.marks)))); uint64(len(x.marks)) < size; it.Next() {
		t.countRow()
		next := tLogLeaf.key().number(uint64(len(x.marks)))
		if !it.Valid() || !bytes.Equal(it.Item().Key(), next) {
			return fmt.Errorf("entry %d of the log is missing from the database: restore it from the backup", len(x.marks))
		}
		if err := it.Item().Value(x.add); err != nil {
			return fmt.Errorf("store: %w", err)
		}
	}
	return nil
}

// add takes in the next entry.
func (x *logIndex) add(value []byte) error {
	l, err := decode[logLeaf](value)
	if err != nil {
		return err
	}
	x.marks = append(x.marks, markOf(l.ID))
	if x.open.add(l.hash()); x.open.Size == chunkSize {
		x.chunks, x.open = append(x.chunks, x.open.root()), logState{}
	}
	return nil
}

// subtree finds the roots of perfect subtrees: large ones from the index, small ones from their entries.
func (s *Store) subtree(t *Tx) translog.Subtree {
	var root translog.Subtree
	root = func(level int, n uint64) (digest.Digest, error) {
		if level < chunkLevel {
			return t.logRoots(logState{})(level, n)
		}
		if level == chunkLevel {
			return s.proofs.chunks[n], nil
		}
		return join(root, level, n)
	}
	return root
}

// logRoots finds the roots of perfect subtrees in a state that the log has had, or else from their entries.
func (t *Tx) logRoots(known logState) (root translog.Subtree) {
	return func(level int, n uint64) (digest.Digest, error) {
		if r, ok := known.find(level, n); ok {
			return r, nil
		}
		if level > 0 {
			return join(root, level, n)
		}
		l, err := t.logLeaf(n)
		return l.hash(), err
	}
}

func join(half translog.Subtree, level int, n uint64) (digest.Digest, error) {
	left, err := half(level-1, 2*n)
	if err != nil {
		return left, err
	}
	right, err := half(level-1, 2*n+1)
	return translog.Node(left, right), err
}

func (t *Tx) logLeaf(n uint64) (logLeaf, error) {
	l, ok, err := load[logLeaf](t, tLogLeaf.key().number(n))
	if err == nil && !ok {
		err = fmt.Errorf("entry %d of the log is missing from the database: restore it from the backup", n)
	}
	return l, err
}
