//go:build e2e

package main

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// The script stands for the go command, and its subshell for a compiler. runBuild waits for the output of both.
func TestAStoppedBuildLeavesNothing(t *testing.T) {
	dir, temporary := t.TempDir(), t.TempDir()
	t.Setenv("TMPDIR", temporary)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	go func() {
		for ; ctx.Err() == nil; time.Sleep(pollTime) {
			if _, err := os.Stat(filepath.Join(dir, "begun")); err == nil {
				stop()
			}
		}
	}()

	const script = `(mktemp; touch begun; sleep 30; touch survived) & wait`
	if err := runBuild(ctx, dir, "sh", "-c", script); err == nil {
		t.Error("a stopped build has succeeded")
	}

	if _, err := os.Stat(filepath.Join(dir, "survived")); err == nil {
		t.Error("the compiler went on")
	}
	if left, err := os.ReadDir(temporary); err != nil || len(left) > 0 {
		t.Errorf("files are left behind: %v (%v)", left, err)
	}
}
