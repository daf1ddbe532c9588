package main

import (
	"flag"
	"os"
	"testing"
)

// needsLongerTimeout skips a test with which this package would not end within Go's default limit on two cores.
// The README's command and the gate run it, and so does -run.
func needsLongerTimeout(t *testing.T) {
	t.Helper()
	value := func(name string) string { return flag.Lookup(name).Value.String() }
	if value("test.timeout") == "10m0s" && value("test.run") == "" && os.Getenv("CI") == "" {
		t.Skip("needs go test -timeout 30m")
	}
}
