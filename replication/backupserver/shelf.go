package backupserver

import (
	"cmp"
	"errors"
	"io"
	"log/slog"
	"maps"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
)

// shelf is where one office's backup lies: a folder of this machine, or a folder in a bucket.
type shelf struct {
	*tally
	streamKeeper
	fileKeeper
	dropKeeper
	parts *folder      // in which files wait until they are whole
	store *bucketShelf // nil for a folder of this machine
}

// hold comes before a change, and before the reading that decides on it: see [bucketShelf.hold].
func (f shelf) hold() error {
	if f.store == nil {
		return nil
	}
	return f.store.hold()
}

// streamKeeper keeps the records of streams.
type streamKeeper interface {
	// read fails with the denial NotHere where there is no such record.
	read(Place) (signed.Record, error)
	// put stores a record as the head of its stream. It is durable when put returns.
	put(p Place, r signed.Record, next Head) error
	cutBack(bad Place, why error, log *slog.Logger) error
	// tidy deletes what belongs to no stream.
	tidy(alone, keepsNothing bool) error
}

// fileKeeper keeps attachments and the files of segments.
type fileKeeper interface {
	has(name digest.Digest, segment bool) (size int64, held bool, err error)
	files(after digest.Digest) ([]File, error)
	open(Range) (io.ReadCloser, error)
	fill(v File, from int64, r io.Reader) error
	dropFiles([]digest.Digest) error
}

// tally is what a shelf has in memory.
type tally struct {
	sync.Mutex // held while a stream is begun, added to or deleted

	mu    sync.Mutex
	used  int64 // bytes
	heads map[StreamID]Head

	recentDrops *drops // as a visit last read them, nil after a change; it belongs to the office's visit
}

func (t *tally) head(id StreamID) (Head, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	h, ok := t.heads[id]
	return h, ok
}

// list returns where the streams stand, newest first.
func (t *tally) list() []Head {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.SortedFunc(maps.Values(t.heads), func(a, b Head) int {
		return cmp.Or(cmp.Compare(b.Made, a.Made), slices.Compare(a.Stream[:], b.Stream[:]))
	})
}

func (t *tally) addUsed(bytes int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.used += bytes
}

func (t *tally) bytes() int64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.used
}

// atOnce is how many requests to a shelf are under way together: a bucket takes its time over each.
const atOnce = 16

// inParallel calls do with 0 to n-1. It begins no more calls after one has failed.
func inParallel(n int, do func(i int) error) error {
	for from := 0; from < n; from += atOnce {
		errs := make([]error, min(atOnce, n-from))
		var calls sync.WaitGroup
		for i := range errs {
			calls.Go(func() { errs[i] = do(from + i) })
		}
		calls.Wait()
		if err := cmp.Or(errs...); err != nil {
			return err
		}
	}
	return nil
}

func headAt(f streamKeeper, id StreamID, n uint64) (Head, error) {
	r, err := f.read(Place{id, n})
	if err != nil {
		return Head{}, err
	}
	if n == 0 {
		s, err := ReadStart(r)
		return s.Head(r.ID()), err
	}
	s, err := ReadSegment(r)
	return s.After(r.ID()), err
}

// readFrom returns at most MaxRecords records of a stream from a place on.
func readFrom(f shelf, p Place) ([]signed.Record, error) {
	h, ok := f.head(p.Stream)
	if !ok || p.Number > h.Number {
		return nil, deny(NotHere, nil)
	}
	out := make([]signed.Record, min(MaxRecords, h.Number-p.Number+1))
	err := inParallel(len(out), func(i int) (err error) {
		out[i], err = f.read(Place{p.Stream, p.Number + uint64(i)})
		return err
	})
	if _, gap := errors.AsType[*Denied](err); gap && out[0].Body != nil {
		return out[:slices.IndexFunc(out, func(r signed.Record) bool { return r.Body == nil })], nil
	}
	return out, err
}

// missing returns which of some attachments a shelf lacks.
func missing(f shelf, names []digest.Digest) (out []digest.Digest, err error) {
	held := make([]bool, len(names))
	err = inParallel(len(names), func(i int) (err error) { _, held[i], err = f.has(names[i], false); return err })
	for i, name := range names {
		if !held[i] {
			out = append(out, name)
		}
	}
	return out, err
}

// namedSegments returns the names of the files that some streams need.
func namedSegments(f streamKeeper, streams []Head) (map[string]bool, error) {
	named := map[string]bool{}
	var mu sync.Mutex
	for _, h := range streams {
		err := inParallel(int(h.Number), func(i int) error {
			r, err := f.read(Place{h.Stream, uint64(i) + 1})
			if err != nil && !isDamage(err) {
				return err
			}
			if s, err := ReadSegment(r); err == nil { // nobody can restore the segment of a damaged record
				mu.Lock()
				defer mu.Unlock()
				named[s.File.String()] = true
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return named, nil
}
