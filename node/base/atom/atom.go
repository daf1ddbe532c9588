// Package atom has an atomic pointer that is cheap to compile.
//
// Go compiles the methods of a generic type again in every package that can reach the type, also through private
// fields. One field of type atomic.Pointer in an office adds about ten functions to each of some sixty packages.
// [Pointer] has no methods, so only the package that uses it compiles anything.
package atom

import "sync/atomic"

// Pointer is a *T that goroutines may load and store at the same time. The zero value is nil. Do not copy one.
type Pointer[T any] struct {
	value atomic.Value // with a second field, Go would compile a comparison for each T
}

// Load returns what was stored last.
func Load[T any](p *Pointer[T]) *T {
	value, _ := p.value.Load().(*T)
	return value
}

// Store replaces the value.
func Store[T any](p *Pointer[T], value *T) { p.value.Store(value) }

// Swap replaces the value, and returns the one before.
func Swap[T any](p *Pointer[T], value *T) *T {
	before, _ := p.value.Swap(value).(*T)
	return before
}

// CompareAndSwap replaces the value if it is old, and reports whether it did.
func CompareAndSwap[T any](p *Pointer[T], old, value *T) bool {
	// Before its first store, an atomic.Value holds no *T at all.
	if old == nil && p.value.CompareAndSwap(nil, value) {
		return true
	}
	return p.value.CompareAndSwap(old, value)
}
