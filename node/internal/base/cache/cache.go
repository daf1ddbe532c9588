// Package cache has two small containers for the fields of widely imported types. Both are safe for concurrent use.
//
// Go compiles the methods of a generic type again in every package that can reach the type, also through private
// fields. A field of type lru.Cache or sync.Map adds some hundred functions to each importer. These add a few.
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
	mu     sync.Mutex
	values map[K]V
}

// Load returns the value of a key, and whether there is one.
func (m *Map[K, V]) Load(key K) (V, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	value, ok := m.values[key]
	return value, ok
}

// Store sets the value of a key.
func (m *Map[K, V]) Store(key K, value V) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.values == nil {
		m.values = map[K]V{}
	}
	m.values[key] = value
}

// Delete removes a key.
func (m *Map[K, V]) Delete(key K) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.values, key)
}
