package testenv

import (
	"os"
	"runtime"
	"testing"
)

// ballastBytes is how much more garbage may gather between two collections.
const ballastBytes = 256 << 20

// RunWithFewCollections is the body of TestMain for tests that make much garbage and do not measure memory.
//
// The collector counts a ballast as live, and so runs less often. Nothing touches its pages. A higher GOGC does the
// same, but multiplies the memory of all tests that run at once. If GOGC is set, it alone decides.
func RunWithFewCollections(m *testing.M) {
	if os.Getenv("GOGC") == "" {
		defer runtime.KeepAlive(make([]byte, ballastBytes))
	}
	m.Run()
}

// Cleanup is t.Cleanup for a function that reaches much memory, such as an office. Package testing holds the cleanups
// of a parallel test until all tests have ended; this one lets go of f once it has run.
func Cleanup(t testing.TB, f func()) {
	t.Cleanup(func() {
		f()
		f = nil
	})
}
