package store

import (
	"context"
	"fmt"
	"runtime"
	"sync/atomic"

	"motcua/crypto/signed"
)

// The bounds of one commit, below Badger's own (15 % of a memtable).
const (
	maxCount   = 4096      // keys of a batch or update
	maxBytes   = 768 << 10 // of keys and of values kept in the tables
	maxLong    = 32 << 20  // of values kept in the value log
	maxJobs    = 256       // updates that are gathered at once
	maxValue   = 12 << 20  // bytes of one value
	maxKey     = 1 << 10   // bytes of one key
	perKeyCost = 32        // what a key costs Badger besides its bytes, rounded up
	// From threshold on a value goes to the value log: all that is signed, which is written once. In the tables it
	// would cost one sync instead of two, 3 ms less for an act (BenchmarkWhereRecordsAre). But the tables would be four
	// times as large, and they are checked before each start and rewritten when they are merged. And a damaged record
	// there takes its key with it, so that nobody can say which dossier is concerned.
	threshold = 3 << 10
)

// job is one call of Update on its way through the committer.
type job struct {
	fn         func(*Tx) error
	alone      func() error // in the place of fn: it runs while nothing else is run or written
	state      atomic.Int32
	done       chan answer
	evenIfFull bool
	unsynced   bool
	refused    error         // by fn
	rowsRead   *atomic.Int64 // it may be nil
	// Of UpdateSigned: what is to be signed before fn runs, and what came of it.
	statement *Statement
	signed    signed.Record
	unsigned  error
}

// The states of a job. Whoever moves it from waiting decides whether it runs.
const (
	waiting int32 = iota
	running
	abandoned
)

type answer struct {
	err   error
	panic any
}

// Update runs fn in the database's one sequence of updates and commits what it wrote, durably, before it returns nil.
// What fn reads includes every update before it. When fn fails, nothing of it is stored, and its error is returned
// once all that it has read is durable.
//
// fn must be quick, must not block and must not call Update. It runs once, on another goroutine. ctx ends the wait
// for its turn; once fn has begun, Update waits for the true answer.
func (s *Store) Update(ctx context.Context, fn func(*Tx) error) error {
	return s.await(ctx, &job{fn: fn})
}

// submit hands a job to the committer and waits for its answer.
func (s *Store) submit(ctx context.Context, j *job) error {
	j.done = make(chan answer, 1)
	select {
	case <-s.closing:
		return ErrClosed
	default:
	}
	select {
	case s.jobs <- j:
	case <-s.closing:
		return ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case a := <-j.done:
		return a.unwrap()
	case <-ctx.Done():
		if j.state.CompareAndSwap(waiting, abandoned) {
			return ctx.Err()
		}
		return (<-j.done).unwrap()
	}
}

// unwrap returns the error, or goes on panicking where the caller can see it.
func (a answer) unwrap() error {
	if a.panic != nil {
		panic(a.panic)
	}
	return a.err
}

// committer runs the updates one after the other, and has them written in batches. While one batch is on its way to
// the disk, it runs the updates of the next on top of it.
type committer struct {
	s       *Store
	open    *batch // takes updates; nil for none
	writing *batch // nil for none
}

// commit is the committer's goroutine.
func (s *Store) commit() {
	defer close(s.stopped)
	c := &committer{s: s}
	for {
		var written <-chan struct{}
		if c.writing != nil {
			written = c.writing.written
		}
		select {
		case j := <-s.jobs:
			if j.statement != nil {
				c.awaitWrite() // meanwhile those gather who share its signature
			}
			jobs := s.gather(j)
			sign(jobs)
			for _, j := range jobs {
				c.run(j)
			}
		case <-written:
			c.awaitWrite()
		case <-s.closing:
			c.flush()
			c.awaitWrite()
			return
		}
		if c.writing == nil {
			c.flush()
		}
	}
}

// run runs one update over all before it, and joins it to the open batch.
func (c *committer) run(j *job) {
	if !j.state.CompareAndSwap(waiting, running) {
		return
	}
	if j.alone != nil {
		c.flush()
		c.awaitWrite()
		c.writeUnsynced()
		j.done <- answer{err: j.alone()}
		return
	}
	if engineOf(c.s).db.IsClosed() { // a rewrite has failed half-way
		j.done <- answer{err: fmt.Errorf("store: %w", c.s.Err())}
		return
	}
	if c.open == nil {
		if c.writing != nil && (c.writing.short || c.writing.inMemory) {
			c.awaitWrite() // only then is it known what is held in memory
		}
		c.open = c.s.newBatch(c.writing)
	}
	b := c.open
	own, a := b.call(j)
	switch {
	case a.panic != nil:
		j.done <- a
	case a.err != nil:
		// What has refused it may not be on the disk yet. Its caller must find that when it looks again.
		j.refused = a.err
		b.jobs = append(b.jobs, j)
	case b.full != nil && len(own.writes) > 0 && (!j.evenIfFull || !b.all.fits(own)):
		j.done <- answer{err: fmt.Errorf("store: %w", b.full)}
	case b.all.fits(own):
		b.join(j, own)
	default:
		// The batch is full. What it wrote is exactly what the next snapshot shows, so own stays right.
		c.flush()
		c.awaitWrite()
		if b.err != nil {
			j.done <- answer{err: b.err}
			return
		}
		c.open = c.s.newBatch(nil)
		c.open.full = nil // there was room when the update ran
		c.open.join(j, own)
	}
}

// flush begins to write the open batch, once that before it is written.
func (c *committer) flush() {
	if c.awaitWrite(); c.open != nil {
		c.writing, c.open = c.open, nil
		c.writing.inMemory = c.writing.mayStayInMemory()
		go c.writing.commit()
	}
}

// awaitWrite waits for the batch that is being written. If it fails, so does the one that has built on it.
func (c *committer) awaitWrite() {
	if c.writing == nil {
		return
	}
	<-c.writing.written
	if err := c.writing.err; err != nil && c.open != nil {
		c.open.base.release()
		c.open.answer(err)
		c.open = nil
	}
	c.writing = nil
}

// gather takes the updates that are waiting just now, and those that are about to come. It waits for nobody else.
func (s *Store) gather(j *job) []*job {
	jobs := []*job{j}
	for gaveWay := false; len(jobs) < maxJobs; {
		select {
		case j := <-s.jobs:
			jobs, gaveWay = append(jobs, j), false
		default:
			if gaveWay {
				return jobs
			}
			runtime.Gosched()
			gaveWay = true
		}
	}
	return jobs
}
