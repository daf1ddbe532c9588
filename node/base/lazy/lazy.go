// Package lazy compiles regular expressions when they are first used. It is pure.
//
// Every command would compile them all at its start, and a node would keep 2 MB of those that it never needs. A test
// in cmd compiles each pattern.
package lazy

import (
	"regexp"
	"sync"
)

// Regexp returns a function that compiles a pattern once. That function panics if the pattern is malformed.
//
//go:noinline
func Regexp(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}
