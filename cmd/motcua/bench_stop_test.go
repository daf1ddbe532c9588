//go:build e2e

package main

import (
	"bufio"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/democmd"
)

// Each benchmark begins a run of minutes, and gets a signal once it has started a server.
func TestEveryBenchmarkStopsWhenTold(t *testing.T) {
	signals := []os.Signal{syscall.SIGTERM, os.Interrupt}
	for i, c := range democmd.BenchCommands() {
		t.Run(c.Name, func(t *testing.T) {
			dir := shortTemp(t)
			said, code := stopBenchmark(t, c, dir, signals[i%len(signals)])

			if code != 1 {
				t.Errorf("exit code = %d, want 1", code)
			}
			if !strings.HasSuffix(said, c.Name+": stopped before it had finished\n") {
				t.Errorf("it does not say that it was stopped:\n%s", said)
			}
			if left := processesIn(dir); len(left) > 0 {
				t.Errorf("processes are left behind: %q", left)
			}
			if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
				t.Errorf("files are left behind: %v (%v)", left, err)
			}
		})
	}
}

// stopBenchmark runs a benchmark with its temporary files in dir, and returns its standard error and exit code.
func stopBenchmark(t *testing.T, c *cli.Command, dir string, signal os.Signal) (said string, code int) {
	args := strings.Fields(c.Name)
	if c.Flags.Lookup("port") != nil {
		args = append(args, "--port", itoa(freePorts(t)), "--offices", "5", "--dossiers", "100")
	}
	if err := os.Chmod(dir, 0o711); err != nil { // for PostgreSQL, which does not run as root
		t.Fatal(err)
	}

	cmd := program(t, args...)
	cmd.Env = append(os.Environ(), "TMPDIR="+dir)
	stderr, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	progress := bufio.NewReader(stderr)
	progress.Peek(1) // it handles signals once it prints
	ended := make(chan []byte, 1)
	go func() {
		all, _ := io.ReadAll(progress)
		ended <- all
	}()
	if hasServers := c.Flags.Lookup("dir") != nil; hasServers {
		for len(ended) == 0 && len(processesIn(dir)) == 0 {
			time.Sleep(50 * time.Millisecond)
		}
	}

	if err := cmd.Process.Signal(signal); err != nil {
		t.Error(err)
	}
	said = string(<-ended)
	cmd.Wait() // the exit code tells how it ended
	return said, cmd.ProcessState.ExitCode()
}

// processesIn returns the command lines that name something below a folder.
func processesIn(dir string) (found []string) {
	files, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, name := range files {
		line, _ := os.ReadFile(name) // the process may have ended
		if bytes.Contains(line, []byte(dir+"/")) {
			found = append(found, string(line))
		}
	}
	return found
}
