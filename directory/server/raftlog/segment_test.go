//go:build e2e

package raftlog

import (
	"errors"
	"os"
	"slices"
	"testing"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"
	"pgregory.net/rapid"

	"motcua/crypto/testenv"
)

// logModel is a log and what it ought to hold.
type logModel struct {
	dir   string
	log   *wal.WAL
	shut  func() error
	first uint64
	terms []uint64 // of its entries
	term  uint64
}

func (w *logModel) open(t *rapid.T) {
	var err error
	if w.log, w.shut, err = openLog(w.dir, 2<<10); err != nil {
		t.Fatal(err)
	}
}

func (w *logModel) put(t *rapid.T) {
	var logs []*raft.Log
	for range rapid.IntRange(1, 5).Draw(t, "entries") {
		index := w.first + uint64(len(w.terms))
		logs = append(logs, &raft.Log{
			Index: index, Term: w.term, Data: make([]byte, rapid.IntRange(0, 300).Draw(t, "bytes")),
		})
		w.terms = append(w.terms, w.term)
	}
	if err := w.log.StoreLogs(logs); err != nil {
		t.Fatal(err)
	}
}

// dropEnd is what a server does whose last entries no majority had.
func (w *logModel) dropEnd(t *rapid.T) {
	if len(w.terms) == 0 {
		t.Skip("empty")
	}
	keep := len(w.terms) - rapid.IntRange(1, min(len(w.terms), 8)).Draw(t, "dropped")
	if err := w.log.DeleteRange(w.first+uint64(keep), w.first+uint64(len(w.terms))-1); err != nil {
		t.Fatal(err)
	}
	w.terms = w.terms[:keep]
	w.term++
}

func (w *logModel) dropBeginning(t *rapid.T) {
	if len(w.terms) < 2 {
		t.Skip("too short")
	}
	n := rapid.IntRange(1, len(w.terms)-1).Draw(t, "dropped")
	if err := w.log.DeleteRange(w.first, w.first+uint64(n)-1); err != nil {
		t.Fatal(err)
	}
	w.first, w.terms = w.first+uint64(n), w.terms[n:]
}

func (w *logModel) reopen(t *rapid.T) {
	err := w.shut()
	if rapid.Bool().Draw(t, "as 0.4.0 left it") {
		err = errors.Join(err, forgetIndexes(w.dir))
	}
	if err != nil {
		t.Fatal(err)
	}
	w.open(t)
}

// forgetIndexes takes the places of their indexes from the list of the files.
func forgetIndexes(dir string) error {
	meta := new(metadb.BoltMetaDB)
	s, err := meta.Load(dir)
	for i := range s.Segments {
		s.Segments[i].IndexStart = 0
	}
	if err == nil {
		err = meta.CommitState(s)
	}
	return errors.Join(err, meta.Close())
}

func (w *logModel) check(t *rapid.T) {
	first, errFirst := w.log.FirstIndex()
	last, errLast := w.log.LastIndex()
	if err := errors.Join(errFirst, errLast); err != nil {
		t.Fatal(err)
	}
	if len(w.terms) == 0 {
		if last != 0 {
			t.Fatalf("nothing was written, and it ends at %d", last)
		}
		return
	}
	var got []uint64
	for i := first; i <= last; i++ {
		var l raft.Log
		if err := w.log.GetLog(i, &l); err != nil || l.Index != i {
			t.Fatalf("entry %d: %d, %v", i, l.Index, err)
		}
		got = append(got, l.Term)
	}
	if first != w.first || !slices.Equal(got, w.terms) {
		t.Fatalf("from %d terms %v, want from %d %v", first, got, w.first, w.terms)
	}
}

// TestTheLogIsWhatWasWritten: whatever is dropped at its ends, and however often the server starts again, with a file
// just full too.
func TestTheLogIsWhatWasWritten(t *testing.T) {
	testenv.Property(t, func(t *rapid.T) {
		dir, err := os.MkdirTemp("", "log")
		if err != nil {
			t.Fatal(err)
		}
		defer os.RemoveAll(dir)
		w := &logModel{dir: dir, first: rapid.SampledFrom([]uint64{1, 1000}).Draw(t, "first"), term: 1}
		w.open(t)
		defer func() { w.shut() }()
		t.Repeat(map[string]func(*rapid.T){
			"put": w.put, "put more": w.put, "drop the end": w.dropEnd, "drop the beginning": w.dropBeginning,
			"reopen": w.reopen, "": w.check,
		})
	})
}
