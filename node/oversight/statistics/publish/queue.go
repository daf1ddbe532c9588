package publish

import (
	"slices"
	"sync"
	"time"

	"motcua/directory"
	"motcua/replication/job"
)

// queue has the offices that are to be asked soon, each once. Only enrolled offices get into it.
type queue struct {
	wake job.Signal

	mu      sync.Mutex
	waiting []directory.OfficeCode
	tried   map[directory.OfficeCode]time.Time
	sums    map[subject]uint64 // the checksum for which each was last added
}

// subject is what a checksum is of.
type subject struct {
	office directory.OfficeCode
	topic  string
}

func (q *queue) add(office directory.OfficeCode) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !slices.Contains(q.waiting, office) {
		q.waiting = append(q.waiting, office)
		q.wake.Send()
	}
}

// addUnlessTried lets no crowd of visitors have an office asked more often.
func (q *queue) addUnlessTried(office directory.OfficeCode, since time.Time) {
	if q.lastTry(office).Before(since) {
		q.add(office)
	}
}

// addForSum adds an office once for each checksum, so two nodes that refuse each other's months do not ask for ever.
func (q *queue) addForSum(office directory.OfficeCode, topic string, sum uint64) {
	q.mu.Lock()
	known := q.sums[subject{office, topic}] == sum
	if q.sums == nil {
		q.sums = map[subject]uint64{}
	}
	q.sums[subject{office, topic}] = sum
	q.mu.Unlock()
	if !known {
		q.add(office)
	}
}

// pop returns the first office, "" for none, and whether others wait.
func (q *queue) pop() (office directory.OfficeCode, more bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) > 0 {
		office, q.waiting = q.waiting[0], q.waiting[1:]
	}
	return office, len(q.waiting) > 0
}

func (q *queue) try(office directory.OfficeCode, at time.Time) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.tried == nil {
		q.tried = map[directory.OfficeCode]time.Time{}
	}
	q.tried[office] = at
}

func (q *queue) lastTry(office directory.OfficeCode) time.Time {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.tried[office]
}
