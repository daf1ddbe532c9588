package store

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"

	"github.com/dgraph-io/badger/v4"

	"motcua/node/base/sorting"
)

// A dump finds a deletion by its mark. A rewrite leaves the marks out, whose keys may be personal data, and a merge
// of tables drops them in time. These are the two ways in which a dump has such deletions all the same.

// maxForgotten is how many of the newest deletions a rewrite keeps in memory, at least.
const maxForgotten = 20_000

// forgotten are the marks that the rewrites of this process have left out. They never reach the disk.
type forgotten struct {
	floor uint64 // it has all after this version
	marks []deletion
}

type deletion struct {
	key     []byte
	version uint64
}

func (f *forgotten) add(d deletion) {
	f.marks = append(f.marks, d)
	if len(f.marks) > 2*maxForgotten {
		sorting.SortFunc(f.marks, func(a, b deletion) int { return cmp.Compare(b.version, a.version) })
		f.floor = max(f.floor, f.marks[maxForgotten].version)
		f.marks = f.marks[:maxForgotten]
	}
}

// HasDeletions tells whether a [Store.Dump] since a version has the deletions that rewrites have forgotten. It has the
// newest of them, until the store is closed.
func HasDeletions(s *Store, since uint64) (has bool, err error) {
	err = s.View(func(t *Tx) error {
		e, err := t.erasures()
		has = since >= e.Version || s.forgotten != nil && since >= s.forgotten.floor
		return err
	})
	return has, err
}

// DumpAfter is [Store.Dump] after an earlier dump that has reached the version since. Each row of that one which is
// gone is written as deleted, however long ago that was.
func DumpAfter(ctx context.Context, s *Store, w io.Writer, earlier io.Reader, since uint64) (uint64, int, error) {
	return s.dump(ctx, w, since, false, earlier)
}

// dumpForgotten writes the deletions whose marks may be gone. The rows that follow in the dump overrule them.
func (s *Store) dumpForgotten(ctx context.Context, w *bufio.Writer, since uint64, earlier io.Reader) (int, error) {
	rows := 0
	if s.forgotten != nil && since > 0 {
		for _, d := range s.forgotten.marks {
			if d.version > since {
				rows++
				dumpDeletion(w, d.key)
			}
		}
	}
	if earlier == nil {
		return rows, nil
	}

	now := s.snapshots.take()
	defer now.release()
	err := ReadDump(earlier, func(e Entry) error {
		_, err := now.txn.(*badger.Txn).Get([]byte(e.Key))
		if !errors.Is(err, badger.ErrKeyNotFound) {
			return cmp.Or(err, ctx.Err())
		}
		if e.Value != nil {
			rows++
			dumpDeletion(w, []byte(e.Key))
		}
		return nil
	})
	return rows, err
}

// dumpDeletion leaves a failure to the writer's Flush.
func dumpDeletion(w *bufio.Writer, k []byte) {
	writeBytes(w, k)
	w.WriteByte(rowDeleted)
}
