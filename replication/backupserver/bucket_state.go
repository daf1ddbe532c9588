package backupserver

import (
	"maps"
	"slices"

	"motcua/crypto/cbor"
)

const (
	// uncounted is by how many bytes a backup grows before its summary is written again.
	uncounted = 4 << 20
	// quickCount is up to how many bytes a backup has so few objects that they are counted at each takeover.
	quickCount = 64 << 20
	listPage   = 1000 // keys that a bucket lists in one answer
)

// bucketState is where an office's backup stands. The holder of the lease keeps it between conversations.
type bucketState struct {
	tally
	noted int64 // the bytes that the summary says; outdated if it is to be written in any case
}

const outdated = -uncounted

// summary is the object "used". It spares a server the listing of all objects, and may be behind them. Up to 0.5 it is
// the number of bytes alone; such a server takes a summary for damage, and counts.
type summary struct {
	Heads []Head `cbor:"1,keyasint"`
	Used  int64  `cbor:"2,keyasint"` // bytes
}

// readSummary reads either form, or counts the bytes. It tells whether the object has the present form.
func (s *bucketShelf) readSummary() (v summary, present bool, err error) {
	b, err := s.fetch(usedKey)
	if err != nil && !isDamage(err) {
		return v, false, err
	}
	if cbor.Unmarshal(b, &v) == nil {
		return v, true, nil
	}

	v = summary{}
	if cbor.Unmarshal(s.seen.stored, &v.Heads) != nil {
		v.Heads = s.list() // those of before a takeover, if any
	}
	if cbor.Unmarshal(b, &v.Used) == nil {
		return v, false, nil
	}
	v.Used, err = s.count()
	return v, false, err
}

// load finds where the backup stands: in memory if this server has held the lease ever since, else in the bucket.
// It reads the lease, unless the caller has just done so.
func (s *bucketShelf) load(seen *sighting) (err error) {
	if seen != nil {
		s.seen = *seen
	} else if s.seen, err = s.readLease(); err != nil {
		return err
	}

	if known := s.local.tenure.state.Load(); known != nil && known.term == s.seen.Term {
		s.bucketState = known.state
		s.term = known.term
		return nil
	}
	return s.readState()
}

func (s *bucketShelf) readState() error {
	noted, present, err := s.readSummary()
	if err != nil {
		return err
	}
	last, err := s.lastRecords(noted.Heads)
	if err != nil {
		return err
	}
	heads, err := s.readHeads(last)
	if err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.heads = heads
	s.used = noted.Used
	s.noted = noted.Used
	if !present {
		s.noted = outdated
	}
	s.term = s.seen.Term
	s.recentDrops = nil
	return nil
}

// lastRecords returns the number of each stream's last record. It skips to the noted head of a long stream.
func (s *bucketShelf) lastRecords(noted []Head) (last map[StreamID]uint64, err error) {
	last = map[StreamID]uint64{}
	for after, more := "", true; more && err == nil; {
		more = false
		err = s.b.List(s.ctx, s.prefix+streamsFolder+"/", after, func(key string, _ int64) bool {
			p, ok := placeOf(key)
			if !ok {
				return true
			}

			_, begun := last[p.Stream]
			last[p.Stream] = p.Number
			if !begun {
				if far, skips := s.farRecord(p, noted); skips {
					last[p.Stream] = far.Number
					after = s.prefix + recordKey(far)
					more = true
				}
			}
			return !more
		})
	}
	return last, err
}

// farRecord returns the noted head of a stream, if that record is there and is not on the same page of the listing.
func (s *bucketShelf) farRecord(from Place, noted []Head) (Place, bool) {
	i := slices.IndexFunc(noted, func(h Head) bool { return h.Stream == from.Stream })
	if i < 0 || noted[i].Number < from.Number+listPage {
		return Place{}, false
	}

	far := Place{from.Stream, noted[i].Number}
	_, err := s.b.Size(s.ctx, s.prefix+recordKey(far))
	return far, err == nil
}

// readHeads ends each stream with its last record that can be read.
func (s *bucketShelf) readHeads(last map[StreamID]uint64) (map[StreamID]Head, error) {
	heads := map[StreamID]Head{}
	streams := slices.Collect(maps.Keys(last))
	found := make([]*Head, len(streams))
	err := inParallel(len(streams), func(i int) error {
		for n := last[streams[i]] + 1; n > 0; n-- {
			h, err := headAt(s, streams[i], n-1)
			if err == nil && h.Stream == streams[i] && h.Number == n-1 {
				found[i] = &h
				return nil
			}
			if err != nil && !isDamage(err) {
				return err
			}
		}
		return nil
	})

	for _, h := range found {
		if h != nil {
			heads[h.Stream] = *h
		}
	}
	return heads, err
}

// setHead changes where one stream stands; nil drops it.
func (s *bucketShelf) setHead(id StreamID, h *Head) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.heads, id)
	if h != nil {
		s.heads[id] = *h
	}
}

func (s *bucketShelf) setUsed(bytes int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.used = bytes
}

// grow counts an object that was stored.
func (s *bucketShelf) grow(bytes int64) error {
	s.setUsed(s.bytes() + bytes)
	if s.bytes()-s.noted < uncounted {
		return nil
	}
	return s.saveSummary()
}

// saveSummary tells other servers, and this one after a restart, how far the backup has come.
func (s *bucketShelf) saveSummary() error {
	used := s.bytes()
	if _, err := s.set(usedKey, summary{s.list(), used}); err != nil {
		return err
	}
	s.noted = used
	return nil
}

// countUncounted adds what the last holder may not have noted, so that no change of servers gets round the quota.
func (s *bucketShelf) countUncounted() (err error) {
	used := s.bytes() + uncounted
	if used <= quickCount {
		used, err = s.count()
	}
	if err == nil {
		s.setUsed(used)
	}
	return err
}

func (s *bucketShelf) count() (used int64, err error) {
	err = s.each("", func(key string, size int64) {
		if key != headsKey && key != usedKey && key != dropsFile {
			used += size
		}
	})
	return used, err
}

func (s *bucketShelf) recount() error {
	used, err := s.count()
	if err != nil {
		return err
	}
	s.setUsed(used)
	return s.saveSummary()
}
