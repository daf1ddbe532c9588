package directorytest

import (
	"testing"

	"motcua/crypto/golden"
)

// This file keeps the names of release 0.1 for the programs that use them.

// Deprecated: use [golden.Format].
type Format = golden.Format

// Deprecated: use [golden.List].
func Golden(t *testing.T, formats []Format) {
	t.Helper()
	golden.List(t, formats)
}
