//go:build !e2e

// A test with the tag e2e measures memory.

package intake_test

import (
	"testing"

	"motcua/crypto/testdata/testenv"
)

func TestMain(m *testing.M) { testenv.RunWithFewCollections(m) }
