package main

import (
	"strconv"
	"testing"

	"motcua/crypto/testdata/testenv"
)

// shortTemp is a temporary folder whose path is short enough for sockets.
func shortTemp(t *testing.T) string { return testenv.SocketDir(t) }

func itoa(n int) string { return strconv.Itoa(n) }
