package main

import (
	"errors"
	"strings"
	"testing"
)

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func TestFolderWritersAreCommandsWithAFolder(t *testing.T) {
	for _, name := range folderWriters {
		if c, _ := table().Find(strings.Fields(name)); c == nil || c.Flags.Lookup("data") == nil {
			t.Errorf("there is no command %s with --data", name)
		}
	}
}
