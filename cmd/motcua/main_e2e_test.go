//go:build e2e

package main

import (
	"net"
	"os"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"motcua/cmd/province"
	"motcua/crypto/testdata/testenv"
)

// patience bounds each wait for a process or a page. It is long, because other tests share the processor.
const patience = 2 * time.Minute

// startProvince runs a demo of real processes on free ports, and stops it after the test.
func startProvince(t *testing.T, dir string) *province.Demo {
	t.Helper()
	return startProvinceAt(t, dir, freePorts(t))
}

// startProvinceAt runs a demo on the ports from one on. With port 0, a demo that resumes takes those that it had.
func startProvinceAt(t *testing.T, dir string, port int) *province.Demo {
	t.Helper()
	d, err := province.Start(t.Context(), province.Options{Dir: dir, Port: port, Exe: testenv.Motcua(t)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(d.Close)
	return d
}

// portRuns counts the runs of ports that freePorts has tried.
var portRuns atomic.Int32

// freePorts finds the first of a run of ports that are free in UDP and TCP. No two tests get the same run. All runs
// lie below 32768: from there on Linux picks the ports of outgoing connections.
func freePorts(t *testing.T) int {
	t.Helper()
	const first, run, runs = 20000, 40, 300
	for range runs {
		if base := first + (os.Getpid()+int(portRuns.Add(1)))%runs*run; portsFree(base, run) {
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
