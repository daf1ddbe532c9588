// Package lazy compiles regular expressions when they are first used. It is pure.
//
// Those that read imports and legal texts are large, and most processes never need them. A test in cmd
// compiles each pattern.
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
