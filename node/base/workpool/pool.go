package workpool

import (
	"cmp"
	"context"
	"errors"
	"io"
	"runtime"
	"time"
)

// ErrBusy tells that a job was not done, or not to its end, for want of a place or of time.
var ErrBusy = errors.New("the node is busy with other files")

// errLarge stops a small job that has turned out to be large.
var errLarge = errors.New("the job needs the place of large jobs")

// What a small job may take. A photo of 12 megapixels is within it.
const (
	smallMemory = 48 << 20   // bytes at a time
	smallPixels = 24_000_000 // in all: about a second
)

// How long a job may take, with its pauses.
const (
	VisitorTime = time.Minute
	staffTime   = 5 * time.Minute
)

// bytesPerPixel is how many bytes are read from a sealed file in the time that decoding a pixel takes.
const bytesPerPixel = 4

// muchMemory is the size of a step whose garbage is collected at once, in bytes. Otherwise the next step would take
// its memory on top of that.
const muchMemory = 128 << 20

// Pool runs jobs. The zero Pool is ready, and safe for concurrent use.
type Pool struct {
	staff, visitors, large place
	desk                   desk
}

// Do runs a job when its turn has come. It calls work a second time if the job turns out to be large, so work changes
// nothing once its turn has failed. The error is that of the turn if that has failed, and else that of work.
func (p *Pool) Do(ctx context.Context, work func(*Turn) error) error {
	return p.anySize(ctx, func(at *place) error { return p.run(ctx, at, work) })
}

// DoLarge runs a job that cannot tell beforehand what it takes. It calls work once.
func (p *Pool) DoLarge(ctx context.Context, work func(*Turn) error) error {
	return p.run(ctx, &p.large, work)
}

// Read is Do for work on a file of so many bytes. The file is opened before the job's turn, for that may wait for a
// network. It is in memory only during the turn.
func (p *Pool) Read(
	ctx context.Context, size int64, open func() (io.ReadCloser, error), work func(*Turn, []byte) error,
) error {
	return p.anySize(ctx, func(at *place) error {
		r, err := open()
		if err != nil {
			return err
		}
		defer r.Close()
		return p.run(ctx, at, func(t *Turn) error {
			b, err := t.Read(r, size)
			if err != nil {
				return err
			}
			return work(t, b)
		})
	})
}

func (p *Pool) anySize(ctx context.Context, try func(*place) error) error {
	small := &p.staff
	if senderOf(ctx).Visitor {
		small = &p.visitors
	}
	err := try(small)
	if errors.Is(err, errLarge) {
		return try(&p.large)
	}
	return err
}

func (p *Pool) run(ctx context.Context, at *place, work func(*Turn) error) error {
	j, limit := newJob(senderOf(ctx)), staffTime
	if j.Visitor {
		limit = VisitorTime
	}
	defer at.leave(j)
	if err := cmp.Or(at.enter(ctx, j), context.Cause(ctx)); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, limit, ErrBusy)
	defer cancel()
	t := &Turn{ctx: ctx, place: at, job: j, large: at == &p.large}
	defer t.collect()
	err := work(t)
	return cmp.Or(t.err, err)
}

// Turn is a job's time in the pool. Once one of its methods has failed, all do. It is not safe for concurrent use.
type Turn struct {
	ctx   context.Context
	place *place
	job   *job
	large bool

	memory, pixels int64
	err            error
}

// Spend is called before a step that takes so many bytes of memory, and as much time as decoding so many pixels.
func (t *Turn) Spend(memory, pixels int64) error {
	t.memory, t.pixels = max(t.memory, memory), t.pixels+pixels
	if t.memory > smallMemory || t.pixels > smallPixels {
		return t.Large()
	}
	return t.Err()
}

// Large is called before a step that cannot tell what it takes.
func (t *Turn) Large() error {
	if t.Err() == nil && !t.large {
		t.err = errLarge
	}
	return t.err
}

// Err tells why the job must stop, nil while it may go on.
func (t *Turn) Err() error {
	if t.err == nil {
		t.err = context.Cause(t.ctx)
	}
	return t.err
}

// Read reads a file of so many bytes into memory.
func (t *Turn) Read(r io.Reader, size int64) ([]byte, error) {
	if err := t.Spend(size, size/bytesPerPixel); err != nil {
		return nil, err
	}
	b := make([]byte, size)
	_, err := io.ReadFull(r, b)
	return b, err
}

// Pause is called between two steps, when the job holds little memory. A large job lets others go first.
func (t *Turn) Pause() error {
	if t.Err() == nil && t.large {
		t.collect()
		t.err = t.place.pause(t.ctx, t.job)
	}
	return t.err
}

func (t *Turn) collect() {
	if t.large && t.memory > muchMemory {
		runtime.GC()
	}
	t.memory = 0
}
