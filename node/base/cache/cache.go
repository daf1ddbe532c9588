// Package cache has two small containers for the fields of widely imported types. Both are safe for concurrent use.
//
// A field of type lru.Cache or sync.Map adds some hundred functions to each importer, for the reason that package atom
// gives. So LRU is an interface, and Map has no methods.
package cache

import (
	"sync"

	lru "github.com/hashicorp/golang-lru/v2"
)

// LRU keeps the values that were used last.
type LRU[K comparable, V any] interface {
	Get(K) (V, bool)
	Add(K, V) (evicted bool)
	Remove(K) (present bool)
	Purge()
}

// NewLRU returns a cache of at most size values. It panics unless size is positive.
func NewLRU[K comparable, V any](size int) LRU[K, V] {
	c, err := lru.New[K, V](size)
	if err != nil {
		panic(err)
	}
	return c
}

// Map keeps its values until they are deleted. The zero value is empty.
type Map[K comparable, V any] struct {
	mu     sync.RWMutex
	values map[K]V
}

// Load returns the value of a key, and whether there is one.
func Load[K comparable, V any](m *Map[K, V], key K) (V, bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()

	value, ok := m.values[key]
	return value, ok
}

// Store sets the value of a key.
func Store[K comparable, V any](m *Map[K, V], key K, value V) {
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.values == nil {
		m.values = map[K]V{}
	}
	m.values[key] = value
}

// LoadOrStore returns the value of a key and true. If the key has none, it stores the given value, and returns that.
func LoadOrStore[K comparable, V any](m *Map[K, V], key K, value V) (actual V, loaded bool) {
	m.mu.Lock()
	defer m.mu.Unlock()

	if known, ok := m.values[key]; ok {
		return known, true
	}
	if m.values == nil {
		m.values = map[K]V{}
	}
	m.values[key] = value
	return value, false
}

// Delete removes a key.
func Delete[K comparable, V any](m *Map[K, V], key K) {
	m.mu.Lock()
	defer m.mu.Unlock()

	delete(m.values, key)
}
