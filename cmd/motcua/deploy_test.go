package main

import (
	"errors"
	"strings"
	"testing"

	"motcua/cmd/internal/commands"
	"motcua/cmd/internal/commands/serving"
)

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func TestFolderWritersAreCommandsWithAFolder(t *testing.T) {
	for _, name := range serving.FolderWriters {
		if c, _ := commands.Table().Find(strings.Fields(name)); c == nil || c.Flags.Lookup("data") == nil {
			t.Errorf("there is no command %s with --data", name)
		}
	}
}
