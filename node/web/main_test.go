package web

import (
	"testing"

	"motcua/crypto/testdata/testenv"
)

func TestMain(m *testing.M) { testenv.RunQuick(m) }
