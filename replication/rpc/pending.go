package rpc

import (
	"iter"
	"maps"
)

// Pending holds a value for each call that has no answer yet. The zero value is empty. Its owner guards it with a
// lock.
type Pending[T any] struct {
	last  uint64
	calls map[uint64]T
}

// Add notes a call and returns its number. Numbers start at 1 and are never used again.
func (p *Pending[T]) Add(v T) uint64 {
	if p.calls == nil {
		p.calls = map[uint64]T{}
	}
	p.last++
	p.calls[p.last] = v
	return p.last
}

// Take removes a call. It returns false for one that was answered, given up or never made.
func (p *Pending[T]) Take(number uint64) (T, bool) {
	v, ok := p.calls[number]
	delete(p.calls, number)
	return v, ok
}

// Len counts the calls.
func (p *Pending[T]) Len() int { return len(p.calls) }

// All yields the calls in no order.
func (p *Pending[T]) All() iter.Seq[T] { return maps.Values(p.calls) }
