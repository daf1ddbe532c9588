//go:build e2e

package main

import (
	"net"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/replication/testrun"
)

// patience bounds each wait for a process or a page. It is long, because other tests share the processor.
const patience = 2 * time.Minute

// eventually repeats a check until it passes. When patience runs out, the test fails with the last error.
func eventually(t *testing.T, check func() error) {
	t.Helper()
	deadline := time.Now().Add(patience)
	for err := check(); err != nil; err = check() {
		if time.Now().After(deadline) {
			t.Fatal(err)
		}
		<-time.After(200 * time.Millisecond)
	}
}

// outputOf runs any program, which must succeed.
func outputOf(t *testing.T, program string, args ...string) string {
	t.Helper()
	var errs strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Stderr = &errs
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %v\n%s%s", cmd, err, out, &errs)
	}
	return string(out)
}

// startProvince runs a demo of real processes on free ports, and stops it after the test.
func startProvince(t *testing.T, dir string) *demo.Demo {
	t.Helper()
	return startProvinceAt(t, dir, freePorts(t))
}

// startProvinceAt runs a demo on the ports from one on. With port 0, a demo that resumes takes those that it had.
func startProvinceAt(t *testing.T, dir string, port int) *demo.Demo {
	t.Helper()
	d, err := demo.Start(t.Context(), demo.Options{Dir: dir, Port: port, Exe: testrun.Motcua(t)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(d.Close)
	return d
}

// A portRange is divided into runs of ports, one for each test. All ranges lie below 32768: from there on Linux picks
// the ports of outgoing connections.
type portRange struct {
	first, length, runs int
	tried               atomic.Int32
}

var usualPorts = portRange{first: 20000, length: 40, runs: 300}

// freePorts returns the first of 40 free ports.
func freePorts(t *testing.T) int {
	t.Helper()
	return usualPorts.free(t)
}

// free returns the first port of the next run that is free in UDP and TCP.
func (r *portRange) free(t *testing.T) int {
	t.Helper()
	for range r.runs {
		run := (os.Getpid() + int(r.tried.Add(1))) % r.runs
		if base := r.first + run*r.length; portsFree(base, r.length) {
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
