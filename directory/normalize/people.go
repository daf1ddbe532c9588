package normalize

import "strings"

// SortPeople sorts as Vietnamese lists of people are sorted: by the given name, which is the last word, then by the
// whole name. People of one name keep their order.
func SortPeople[T any](items []T, name func(T) string) {
	Sort(items, name)
	Sort(items, func(it T) string {
		whole := strings.TrimSpace(name(it))
		return whole[strings.LastIndexByte(whole, ' ')+1:]
	})
}
