package main

import (
	"strings"
	"syscall"
	"testing"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands"
)

// fullDisk takes no byte.
type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, syscall.ENOSPC }

func TestLostOutputIsAFailure(t *testing.T) {
	for _, line := range [][]string{{"version"}, {"help"}, {"verify", "--help"}} {
		var errs strings.Builder
		code := commands.Run(t.Context(), cli.Stdio{In: strings.NewReader(""), Out: fullDisk{}, Err: &errs}, line)
		if code != 1 || !strings.Contains(errs.String(), syscall.ENOSPC.Error()) {
			t.Errorf("%s: exit %d, %q", line, code, &errs)
		}
	}
}
