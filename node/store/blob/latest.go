package blob

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
)

// Since lists the files that were written at or after a time, in no order. A local folder is read through only for the
// first question, and for one that reaches further back than the last. So a backup can ask each minute.
func (s *Store) Since(ctx context.Context, since time.Time) (all []Entry, err error) {
	known := new(latest)
	if f, ok := s.shelf.(*Folder); ok {
		known = &f.latest
	}
	if all, ok := known.since(since); ok {
		return all, nil
	}
	mark := known.watch()
	err = s.shelf.Each(ctx, func(e Entry) error {
		if !e.Modified.Before(since) {
			all = append(all, e)
		}
		return nil
	})
	if err == nil {
		known.complete(mark, since, all)
	}
	return all, err
}

// maxLatest bounds the files that a folder remembers.
const maxLatest = 1 << 14

// latest remembers the files that a folder has got, once somebody has asked for them.
type latest struct {
	mu    sync.Mutex
	files map[digest.Digest]Entry // nil while nobody asks
	whole bool                    // it has every file that is not older than from
	from  time.Time
	lapse int // counts the times that it has forgotten all, for want of room
}

// since also forgets the files before that time.
func (l *latest) since(since time.Time) (all []Entry, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.whole || since.Before(l.from) {
		return nil, false
	}
	l.from = since
	maps.DeleteFunc(l.files, func(_ digest.Digest, e Entry) bool { return e.Modified.Before(since) })
	return slices.Collect(maps.Values(l.files)), true
}

// watch comes before a reading of the folder, which may miss the files that come meanwhile. Its mark is for complete.
func (l *latest) watch() (mark int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.files == nil {
		l.files = map[digest.Digest]Entry{}
	}
	return l.lapse
}

// complete adds what a reading has found since a time.
func (l *latest) complete(mark int, since time.Time, found []Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if mark != l.lapse || len(l.files)+len(found) > maxLatest {
		return
	}
	for _, e := range found {
		if _, later := l.files[e.Name]; !later {
			l.files[e.Name] = e
		}
	}
	l.whole, l.from = true, since
}

func (l *latest) add(e Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.files) >= maxLatest {
		l.files, l.whole, l.lapse = nil, false, l.lapse+1
	}
	if l.files != nil {
		l.files[e.Name] = e
	}
}

func (l *latest) remove(name digest.Digest) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.files, name)
}
