package session

import (
	"crypto/rand"
	"sync"
	"time"
)

// Shelf keeps what waits between two requests, for a time, under names that nobody can guess. It is bounded, safe for
// concurrent use, and forgets all when the program stops: the person begins again.
type Shelf[T any] struct {
	now  func() time.Time
	life time.Duration

	mu   sync.Mutex
	kept map[string]shelved[T]
}

type shelved[T any] struct {
	value T
	until time.Time
}

// NewShelf makes an empty shelf on a clock.
func NewShelf[T any](now func() time.Time, life time.Duration) *Shelf[T] {
	return &Shelf[T]{now: now, life: life, kept: map[string]shelved[T]{}}
}

// Put keeps a value and returns its name.
func (s *Shelf[T]) Put(v T) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	name, now := rand.Text(), s.now()
	makeRoom(s.kept, func(x shelved[T]) bool { return now.After(x.until) })
	s.kept[name] = shelved[T]{v, now.Add(s.life)}
	return name
}

// Get returns a value, false if there is none or its time is over.
func (s *Shelf[T]) Get(name string) (T, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.get(name)
}

// Take is Get for what is good once.
func (s *Shelf[T]) Take(name string) (T, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer delete(s.kept, name)
	return s.get(name)
}

func (s *Shelf[T]) get(name string) (none T, _ bool) {
	if x, ok := s.kept[name]; ok && !s.now().After(x.until) {
		return x.value, true
	}
	return none, false
}
