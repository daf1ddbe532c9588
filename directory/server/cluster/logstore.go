package cluster

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"motcua/directory/server/raftlog"
	"motcua/replication/storage/disk"
)

// diskPatience is how long a write of the log may take before this server is no leader to rely on.
const diskPatience = 5 * time.Second

// maxBehind is how many bytes of a leader's entries may wait for its disk; more wait to be taken.
const maxBehind = 8 << 20

// logStore is the log as Raft writes it. A server that cannot write it stops: the log no longer knows itself what it
// holds. One whose disk hangs stays, but does not keep others from leading.
//
// A leader writes its changes behind, so that its disk and those of the others write at the same time (Ongaro's
// thesis, section 10.2.1): Raft goes on as if they were written, and nothing that follows from it leaves this server
// or is applied before they are. See member.committed, transport and machine.ApplyBatch. All that is not a leader's
// change is written at once, behind what waits: a follower's answer means that it is on its disk, and so does the
// first entry of a leader's term, before which it commits nothing.
//
// Raft's contract does not allow this. TestRaftIsTheOneThatWasRead lists what it relies on in Raft and raft-wal.
type logStore struct {
	*raftlog.Log
	places *places
	stop   func(error)
	raft   atomic.Pointer[raft.Raft] // nil before it runs, and with Config.SyncFirst: then nothing is written behind

	writing sync.Mutex
	begun   atomic.Pointer[time.Time] // of the write under way

	mu      sync.Mutex
	behind  []*raft.Log   // not on disk yet, in order
	size    int           // their bytes
	running bool          // there is a goroutine that writes them
	moved   chan struct{} // closed and replaced when some have come to disk, or none will
	err     error         // why none will
}

var _ raft.MonotonicLogStore = (*logStore)(nil)

func newLogStore(w *raftlog.Log, p *places, stop func(error)) *logStore {
	return &logStore{Log: w, places: p, stop: stop, moved: make(chan struct{})}
}

// StoreLog implements raft.LogStore.
func (s *logStore) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore.
func (s *logStore) StoreLogs(l []*raft.Log) error {
	s.places.arrived.Store(false)
	if r := s.raft.Load(); r != nil && r.State() == raft.Leader && changesOnly(l) {
		return s.storeBehind(l)
	}
	if err := s.settle(); err != nil {
		return err
	}
	return s.write(func() error { return s.Log.StoreLogs(l) })
}

func changesOnly(l []*raft.Log) bool {
	for _, e := range l {
		if e.Type != raft.LogCommand {
			return false
		}
	}
	return true
}

// DeleteRange implements raft.LogStore. Raft 1.8 drops everything when a snapshot has come, with entries behind it
// that it has acknowledged and goes on to count on; then the log drops what it has to.
func (s *logStore) DeleteRange(first, last uint64) error {
	if err := s.awaitDisk(last); err != nil {
		return err
	}
	if end, err := s.LastIndex(); err == nil && last >= end && s.places.arrived.Swap(false) {
		return s.write(s.refit)
	}
	return s.write(func() error { return s.Log.DeleteRange(first, last) })
}

var (
	// errBegun: the log was dropped while Raft counted on its end.
	errBegun = errors.New("the log differed from the other servers' and was dropped: restart this server")
	// errForgotten: Raft holds to fewer or other servers than the log does.
	errForgotten = errors.New("the servers changed after the snapshot that this server received: restart it")
)

// refit is fit while Raft runs. Raft 1.8 goes back to the servers as of the place, and reads those behind it only when
// it starts.
func (s *logStore) refit() error {
	err := s.fit()
	last, errLast := s.Log.LastIndex()
	for i := s.places.last().Index + 1; err == nil && i <= last; i++ {
		var l raft.Log
		if err = s.Log.GetLog(i, &l); err == nil && l.Type == raft.LogConfiguration {
			err = errForgotten
		}
	}
	return errors.Join(err, errLast)
}

// fit drops the log unless it goes on from the newest place: unless the entry there is the same (Ongaro and
// Ousterhout, section 7).
func (s *logStore) fit() error {
	p := s.places.last()
	first, errFirst := s.Log.FirstIndex()
	last, errLast := s.Log.LastIndex()
	if err := errors.Join(errFirst, errLast); err != nil || p == nil || last == 0 || first == p.Index+1 {
		return err
	}
	if first > p.Index {
		return fmt.Errorf("%w: the snapshot ends at entry %d, but the log begins at %d; "+
			"set the data folder aside and let this server join anew", raftlog.ErrDamaged, p.Index, first)
	}
	if last >= p.Index {
		var l raft.Log
		if err := s.Log.GetLog(p.Index, &l); err != nil || l.Term == p.Term {
			return err
		}
	}
	err := s.Log.DeleteRange(first, last)
	if err == nil && last >= p.Index {
		err = errBegun
	}
	return err
}

// onlyTerm marks what GetLog tells of an entry that is gone. It is for comparing, and goes nowhere: the log may be
// shortened while a leader reads from it what it is about to send.
const onlyTerm = "only its term is known"

// GetLog implements raft.LogStore. Of the newest place it tells the term although the log may begin behind it. A
// follower must know it to take what follows, and Raft 1.8 does until it has some of that: sent the same again because
// an answer was lost, it would refuse, and be sent all tables. The entry itself is gone, which onlyTerm says.
func (s *logStore) GetLog(index uint64, l *raft.Log) error {
	s.mu.Lock()
	if n := len(s.behind); n > 0 && index >= s.behind[0].Index && index <= s.behind[n-1].Index {
		*l = *s.behind[index-s.behind[0].Index]
		s.mu.Unlock()
		return nil
	}
	s.mu.Unlock()
	err := s.Log.GetLog(index, l)
	if errors.Is(err, raftlog.ErrDamaged) {
		s.stop(err)
	}
	if err == nil || index == 1 { // a leader asks for the first entry alone to send it, and must hear that it is gone
		return err
	}
	if p := s.places.last(); p != nil && p.Index == index && errors.Is(err, raft.ErrLogNotFound) {
		*l, err = raft.Log{Index: index, Term: p.Term, Type: raft.LogNoop, Extensions: []byte(onlyTerm)}, nil
	}
	return err
}

// LastIndex implements raft.LogStore.
func (s *logStore) LastIndex() (uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := len(s.behind); n > 0 {
		return s.behind[n-1].Index, nil
	}
	return s.Log.LastIndex()
}

// storeBehind takes entries that are written soon.
func (s *logStore) storeBehind(l []*raft.Log) error {
	if err := s.await(func() bool { return s.size <= maxBehind }); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.behind = append(s.behind, l...)
	for _, e := range l {
		s.size += len(e.Data)
	}
	if !s.running {
		s.running = true
		go s.writeBehind()
	}
	return nil
}

// writeBehind writes what waits until nothing does, all of it with one sync at a time.
func (s *logStore) writeBehind() {
	for {
		s.mu.Lock()
		batch := s.behind
		s.running = len(batch) > 0
		s.mu.Unlock()
		if len(batch) == 0 {
			return
		}
		if !s.written(batch, s.write(func() error { return s.Log.StoreLogs(batch) })) {
			return
		}
	}
}

// written notes that the first entries that waited are on disk, or why they and all others never will be.
func (s *logStore) written(batch []*raft.Log, err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err = err; err == nil {
		s.behind = s.behind[len(batch):]
		for _, e := range batch {
			s.size -= len(e.Data)
		}
	}
	close(s.moved)
	s.moved = make(chan struct{})
	return err == nil
}

// await waits until a condition holds, which is asked for under the lock.
func (s *logStore) await(holds func() bool) error {
	for {
		s.mu.Lock()
		ok, moved, err := holds(), s.moved, s.err
		s.mu.Unlock()
		if ok || err != nil {
			return err
		}
		<-moved
	}
}

// settle waits until nothing waits for the disk.
func (s *logStore) settle() error { return s.await(func() bool { return len(s.behind) == 0 }) }

// awaitDisk waits until the log is on disk up to an entry.
func (s *logStore) awaitDisk(index uint64) error {
	return s.await(func() bool { return len(s.behind) == 0 || s.behind[0].Index > index })
}

// onDisk is the part of the log up to an entry, or less, that is on disk.
func (s *logStore) onDisk(index uint64) uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.behind) == 0 {
		return index
	}
	return min(index, s.behind[0].Index-1)
}

func (s *logStore) write(f func() error) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	now := time.Now()
	s.begun.Store(&now)
	defer s.begun.Store(nil)
	err := f()
	if err != nil && !errors.Is(err, wal.ErrClosed) {
		s.stop(fmt.Errorf("write the log: %w", disk.Full(err)))
	}
	return err
}

// hangs tells whether a write has been under way for long.
func (s *logStore) hangs() bool {
	begun := s.begun.Load()
	return begun != nil && time.Since(*begun) > diskPatience
}
