package main

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"testing"

	"motcua/cmd/province"
)

// buildDir is where the program is built.
var buildDir string

// build makes the program as people run it. The processes that tests start are not under the race detector: nobody
// would see what it finds in them, and a province of them is many times slower.
var build = sync.OnceValues(func() (exe string, err error) {
	exe = filepath.Join(buildDir, "motcua")
	if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", exe, ".").CombinedOutput(); err != nil {
		return "", fmt.Errorf("build the program: %w\n%s", err, out)
	}
	return exe, nil
})

func TestMain(m *testing.M) {
	var err error
	if buildDir, err = os.MkdirTemp("", "motcua-build-"); err != nil {
		panic(err)
	}
	code := m.Run()
	os.RemoveAll(buildDir)
	os.Exit(code)
}

// executable is the path of the program.
func executable(t *testing.T) string {
	t.Helper()
	exe, err := build()
	if err != nil {
		t.Fatal(err)
	}
	return exe
}

// startProvince runs a demo of real processes on free ports, and stops it after the test.
func startProvince(t *testing.T, dir string) *province.Demo {
	t.Helper()
	t.Setenv("TMPDIR", shortTemp(t)) // the notice of this demo is no business of one that a person runs
	d, err := province.Start(t.Context(), province.Options{Dir: dir, Port: freePorts(t), Exe: executable(t)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(d.Close)
	return d
}

// shortTemp is a temporary folder whose path is short enough for sockets.
func shortTemp(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "mc")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}

// freePorts finds the first of a run of ports that are free in UDP and TCP.
func freePorts(t *testing.T) int {
	t.Helper()
	const run = 40
	for base := 20000 + os.Getpid()%1000*run%20000; base < 60000; base += run {
		if portsFree(base, run) {
			return base
		}
	}
	t.Fatal("no run of free ports")
	return 0
}

func portsFree(base, n int) bool {
	for p := base; p < base+n; p++ {
		addr := "127.0.0.1:" + strconv.Itoa(p)
		u, err := net.ListenPacket("udp", addr)
		if err != nil {
			return false
		}
		u.Close()
		l, err := net.Listen("tcp", addr)
		if err != nil {
			return false
		}
		l.Close()
	}
	return true
}

func itoa(n int) string { return strconv.Itoa(n) }
