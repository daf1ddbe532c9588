package main

import (
	"strconv"
	"strings"
	"testing"

	"motcua/replication/testrun"
)

// shortTemp is a temporary folder whose path is short enough for sockets.
func shortTemp(t *testing.T) string { return testrun.SocketDir(t) }

func itoa(n int) string { return strconv.Itoa(n) }

// argumentsOf splits a line, and then replaces names by paths, which may have spaces.
func argumentsOf(line string, namesAndPaths ...string) []string {
	args := strings.Fields(line)
	for i := range args {
		args[i] = strings.NewReplacer(namesAndPaths...).Replace(args[i])
	}
	return args
}
