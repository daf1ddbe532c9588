package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
)

// runBuild runs a build command in a folder. If ctx ends, it kills the compilers too, and removes their temporary
// files.
func runBuild(ctx context.Context, dir, program string, args ...string) error {
	scratch, err := os.MkdirTemp("", "motcua-bench-build-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)

	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "TMPDIR="+scratch, "GOTMPDIR="+scratch)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", cmd, err, last(out, 500))
	}
	return nil
}

// last returns the end of what a program has said.
func last(said []byte, n int) []byte { return said[max(0, len(said)-n):] }

// rqliteModule cannot be required beside others: versions that it needs are published under two names. It is built in
// its own module.
const rqliteModule = "github.com/rqlite/rqlite/v8@v8.43.4"

// fetchRqlite returns the folder with its source.
func fetchRqlite(ctx context.Context) (string, error) {
	cmd := exec.CommandContext(ctx, "go", "mod", "download", "-json", rqliteModule)
	b, err := cmd.Output()
	var m struct{ Dir, Error string }
	if jsonErr := json.Unmarshal(b, &m); err != nil || jsonErr != nil || m.Dir == "" {
		return "", fmt.Errorf("download %s: %v %v %s", rqliteModule, err, jsonErr, m.Error)
	}
	return m.Dir, nil
}

// buildIn builds the program of a package in the module of a folder.
func buildIn(ctx context.Context, dir, bin, name, pkg string) (string, error) {
	exe := filepath.Join(bin, name)
	return exe, runBuild(ctx, dir, "go", "build", "-o", exe, pkg)
}
