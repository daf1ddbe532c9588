package backupserver

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"maps"
	"sync/atomic"
	"time"

	"motcua/crypto/cbor"
	"motcua/replication"
)

// Several servers share a bucket, which may have no conditional writes. So one server at a time holds the lease on an
// office's folder, by Fischer's timed mutual exclusion. The object "heads" names it. A server changes the folder only
// within leaseTime of reading its own name there. One that takes over writes its name, waits for settleTime, and
// checks that the name is still there. Of two that write at one instant, a bucket that refuses the later write keeps
// the earlier name, and any other the later one.
//
// No record depends on that timing: each is an object of its own, and the listing says where a stream ends. A write
// that the bucket delays for longer can set back the list of drops, which the office's weekly offer repairs.
const (
	leaseTime  = time.Second
	settleTime = leaseTime + time.Second // the other's last write has arrived
	// writePause is the least time between two writes of one object. Cloudflare R2 and Google Cloud Storage demand it.
	writePause = time.Second
)

var errTaken = errors.New("another server has taken over the office's backup in this store")

// lease is the object "heads". Up to 0.5 that is a list of heads. Such a server takes a lease for damage, lists the
// records, and writes its list before it acknowledges one. That ends the lease.
type lease struct {
	Holder replication.Name `cbor:"1,keyasint"`
	Term   string           `cbor:"2,keyasint"` // random, for each time that a server takes over
}

// sighting is one reading of the lease.
type sighting struct {
	lease
	stored []byte    // nil if there is no such object
	at     time.Time // when the request began
}

// tenure is what a server keeps in memory of an office's backup in a store.
type tenure struct {
	state atomic.Pointer[heldState] // nil unless it has held the lease, and all its writes have succeeded

	// These belong to the office's visit.
	written   map[string]time.Time // the objects of the last writePause
	unsettled bool                 // a takeover has broken off, perhaps after it wrote this server's name
}

// heldState is the state of a backup for as long as the lease has one term.
type heldState struct {
	term  string
	state *bucketState
}

func (s *bucketShelf) readLease() (sighting, error) {
	seen := sighting{at: time.Now()}
	b, err := s.fetch(headsKey)
	if isDamage(err) {
		return seen, nil
	}

	seen.stored = b
	if cbor.Unmarshal(b, &seen.lease) != nil {
		seen.lease = lease{}
	}
	return seen, err
}

// hold makes sure that this server may change the folder at this moment. The first call takes the lease if necessary,
// and may load the shelf again. Later ones fail if it is lost. The caller has entered as the office's visit.
func (s *bucketShelf) hold() (err error) {
	if s.seen.Holder != s.self || time.Since(s.seen.at) >= leaseTime {
		if s.seen, err = s.readLease(); err != nil {
			s.seen = sighting{}
			return err
		}
	}

	ours := s.seen.Holder == s.self && !s.local.tenure.unsettled
	unbroken := ours && s.seen.Term == s.term
	if s.holding && !unbroken {
		return errTaken
	}
	known := s.local.tenure.state.Load()
	inMemory := unbroken && known != nil && known.state == s.bucketState
	if s.holding || inMemory {
		s.holding = true
		return nil
	}

	s.local.tenure.state.Store(nil)
	if !ours {
		err = s.takeOver()
	}
	if err == nil && !unbroken {
		err = s.readState()
	}
	if err == nil {
		err = s.countUncounted()
	}
	if err != nil {
		s.term = "" // the shelf is not loaded
		return err
	}

	s.holding = true
	s.local.tenure.state.Store(&heldState{s.term, s.bucketState})
	return nil
}

func (s *bucketShelf) takeOver() error {
	if s.seen.stored != nil { // it may have been written a moment ago
		if err := s.awaitUnchanged(s.seen.stored, writePause); err != nil {
			return err
		}
	}

	b, err := cbor.Marshal(lease{s.self, rand.Text()})
	if err != nil {
		return err
	}
	if err := s.awaitPause(headsKey); err != nil {
		return err
	}

	err = s.upload(headsKey, bytes.NewReader(b), int64(len(b)))
	if err == nil {
		err = s.awaitUnchanged(b, settleTime)
	}
	s.local.tenure.unsettled = err != nil
	return err
}

// awaitUnchanged waits, and fails if the object "heads" has other bytes then.
func (s *bucketShelf) awaitUnchanged(stored []byte, wait time.Duration) error {
	if err := sleep(s.ctx, wait); err != nil {
		return err
	}

	seen, err := s.readLease()
	if err != nil {
		return err
	}
	if !bytes.Equal(seen.stored, stored) {
		return errTaken
	}
	s.seen = seen
	return nil
}

// release deletes the last objects of an office that has left.
func (s *bucketShelf) release() error {
	defer s.local.tenure.state.Store(nil)
	return s.remove([]string{headsKey, usedKey})
}

// write stores an object under the lease.
func (s *bucketShelf) write(key string, r io.Reader, size int64) error {
	if err := s.awaitPause(key); err != nil {
		return err
	}
	if err := s.hold(); err != nil {
		return err
	}
	return s.upload(key, r, size)
}

func (s *bucketShelf) awaitPause(key string) error {
	last, recent := s.local.tenure.written[key]
	if !recent {
		return nil
	}
	return sleep(s.ctx, writePause-time.Since(last))
}

func (s *bucketShelf) upload(key string, r io.Reader, size int64) error {
	t := &s.local.tenure
	err := s.b.Put(s.ctx, s.prefix+key, r, size)
	if err != nil { // it may be stored all the same, so the next conversation reads the bucket
		t.state.Store(nil)
	}

	if t.written == nil {
		t.written = map[string]time.Time{}
	}
	maps.DeleteFunc(t.written, func(_ string, at time.Time) bool { return time.Since(at) >= writePause })
	t.written[key] = time.Now()
	return err
}
