package intake_test

import (
	"testing"

	"motcua/crypto/testdata/testenv"
)

func TestMain(m *testing.M) { testenv.RunQuick(m) }
