// Package sorting sorts as package slices does, with the same results, and is cheap to compile.
//
// For each element type, each package that calls slices.SortFunc compiles a whole sort: some twenty functions. Here
// all types share the sort of package sort. That allocates a little, and takes up to twice as long for a long list:
// see BenchmarkSort. Lists of strings are as quick as with slices.Sort.
//
// The functions are not inlined, because each caller would compile their comparisons again.
package sorting

import (
	"cmp"
	"slices"
	"sort"
)

// Sort sorts a list in ascending order.
//
//go:noinline
func Sort[E cmp.Ordered](list []E) {
	if texts, ok := any(list).([]string); ok {
		sortStrings(texts)
		return
	}
	sort.Slice(list, func(i, j int) bool { return cmp.Less(list[i], list[j]) })
}

//go:noinline
func sortStrings(list []string) { slices.Sort(list) }

// SortFunc sorts a list by a comparison, which is negative if a comes before b.
//
//go:noinline
func SortFunc[E any](list []E, compare func(a, b E) int) {
	sort.Slice(list, func(i, j int) bool { return compare(list[i], list[j]) < 0 })
}

// SortStableFunc is [SortFunc] that keeps the order of equal elements.
//
//go:noinline
func SortStableFunc[E any](list []E, compare func(a, b E) int) {
	sort.SliceStable(list, func(i, j int) bool { return compare(list[i], list[j]) < 0 })
}

// Keys returns the keys of a map in ascending order, and nil if it has none.
//
//go:noinline
func Keys[K cmp.Ordered, V any](m map[K]V) []K {
	if len(m) == 0 {
		return nil
	}

	keys := make([]K, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	Sort(keys)
	return keys
}

// Sorted returns a copy of a list in ascending order, and nil for an empty one.
//
//go:noinline
func Sorted[E cmp.Ordered](list []E) []E {
	sorted := append([]E(nil), list...)
	Sort(sorted)
	return sorted
}

// SortedFunc is [Sorted] by a comparison. Equal elements keep their order.
//
//go:noinline
func SortedFunc[E any](list []E, compare func(a, b E) int) []E {
	sorted := append([]E(nil), list...)
	SortStableFunc(sorted, compare)
	return sorted
}
