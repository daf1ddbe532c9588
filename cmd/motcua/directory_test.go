package main

import (
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/internal/commands/directorycmd"
	"motcua/directory/server"
)

// TestTheStatusSaysWhoIsMissing, and what that means.
func TestTheStatusSaysWhoIsMissing(t *testing.T) {
	for _, c := range []struct {
		leader string
		up     []bool // of the servers, the asked one first
		want   string
		down   int
	}{
		{"dir-1", []bool{true, true, true}, "3 of 3 answer, dir-1 leads", 0},
		{"dir-1", []bool{true, true, false}, "WARNING: 2 of 3 answer: when one more fails", 1},
		{"", []bool{true, false, false}, "WARNING: 1 of 3 answer, and 2 are needed", 2},
		{"dir-2", []bool{true, true, true, true, false}, "4 of 5 answer, dir-2 leads", 1},
		{"", []bool{true, true, true}, "none just now", 0},
	} {
		s := server.Status{}
		s.Name, s.Leader = "dir-1", c.leader
		for i, up := range c.up {
			s.Servers = append(s.Servers, server.ServerStatus{
				Name: "dir-" + itoa(i+1), Role: "voter", Alive: up,
			})
		}
		var out strings.Builder
		directorycmd.PrintStatus(&out, s)
		if got := out.String(); !strings.Contains(got, c.want) || strings.Count(got, "DOWN") != c.down {
			t.Errorf("%v, led by %q:\n%s\nwant %q", c.up, c.leader, got, c.want)
		}
	}
}

// TestAServerIsNotMadeWithAnAddressThatNobodyReaches: the genesis would keep it for ever.
func TestAServerIsNotMadeWithAnAddressThatNobodyReaches(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "dir-1")
	for _, c := range [][3]string{
		{"dir-1", "dir-1.example.vn", "host:port"}, {"dir-1", ":8600", "host:port"},
		{"dir-1", "dir-1.example.vn:0", "host:port"},
		{"dir-1", "dir-1.example.vn:86000", "host:port"}, {"dir-1", "https://dir-1.example.vn:8600", "host:port"},
		{"Dir 1", "dir-1.example.vn:8600", "as in dir-1"},
	} {
		code, _, errs := typed(t, "directory", "init", "--data", dir, "--name", c[0], "--addr", c[1])
		if code != 1 || !strings.Contains(errs, c[2]) || fileExists(dir) {
			t.Errorf("%s at %s: exit %d, %s", c[0], c[1], code, errs)
		}
	}
	worked(t, "directory", "init", "--data", dir, "--name", "dir-1", "--addr", "[2001:db8::1]:8600")
}
