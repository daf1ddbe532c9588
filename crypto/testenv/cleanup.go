package testenv

import "testing"

// Cleanup is t.Cleanup for a function that reaches much memory, such as an office. Package testing holds the cleanups
// of a parallel test until all tests have ended; this one lets go of f once it has run.
func Cleanup(t testing.TB, f func()) {
	t.Cleanup(func() {
		f()
		f = nil
	})
}
