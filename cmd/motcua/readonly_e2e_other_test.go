//go:build e2e && !linux

package main

import (
	"os"
	"path/filepath"
	"testing"
)

// protect makes the files of a folder read-only.
func protect(t *testing.T, dir string) {
	t.Helper()
	files, err := os.ReadDir(dir)
	noError(t, err)
	for _, f := range files {
		noError(t, os.Chmod(filepath.Join(dir, f.Name()), 0o400))
	}
}
