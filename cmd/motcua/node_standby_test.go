//go:build e2e

package main

import (
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/internal/system"
)

// TestAMoveAndAStandbyFromTheManual types the commands of deploy/manual/province/move-and-standby.md.
func TestAMoveAndAStandbyFromTheManual(t *testing.T) {
	t.Parallel()
	dir, base := shortTemp(t), freePorts(t)
	at := func(i int) string { return "127.0.0.1:" + itoa(base+i) }
	in := func(name string) string { return filepath.Join(dir, name) }
	firstLine := func(args ...string) string {
		line, _, _ := strings.Cut(fine(t, args...), "\n")
		return line
	}
	serve := func(name string, i int) (awaitFarewell func()) {
		cmd := program(t, "node", "serve", "--data", in(name), "--listen", at(i), "--http", at(i))
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { cmd.Process.Kill(); cmd.Wait() })
		awaitWords(t, "H32.22736", "node", "status", "--data", in(name))
		return func() {
			awaitWords(t, "is deleted", "node", "wipe", "--data", in(name))
			if cmd.Wait(); cmd.ProcessState.ExitCode() != system.ExitFinal {
				t.Errorf("the node that the office has left: %v", cmd.ProcessState)
			}
		}
	}
	fine(t, "directory", "init", "--data", in("dir"), "--name", "dir-1", "--addr", at(0))
	fine(t, "directory", "found", "--out", in("genesis"), "--province", "Khánh Hòa", "--prefix", "H32",
		in("dir/dir-1.card"))
	background(t, "directory", "serve", "--data", in("dir"), "--listen", at(0), "--genesis", in("genesis"))
	fine(t, "catalogue", "publish", "--state", "2019", "--data", in("dir"))
	fine(t, "node", "enrol", "--data", in("a"), "--addr", at(1),
		firstLine("office", "token", "--data", in("dir"), "H32.22736"))
	wipeA := serve("a", 1)

	invitation := firstLine("node", "standby", "--data", in("a"))
	refused(t, "cut short", "node", "standby", "--data", in("b"), "--addr", at(2), invitation[:len(invitation)-4])
	fine(t, "node", "standby", "--data", in("b"), "--addr", at(2), invitation)
	refused(t, "invitation is not used", "node", "standby", "--data", in("b"), "--addr", at(2), invitation)
	wipeB := serve("b", 2)
	for _, name := range []string{"a", "b"} {
		awaitWords(t, "a takeover loses nothing", "node", "status", "--data", in(name))
	}
	refused(t, "has a standby", "node", "move", "--data", in("a"))
	refused(t, "nothing is deleted", "node", "wipe", "--data", in("a"))
	refused(t, "on its standby", "node", "take-over", "--data", in("a"))
	fine(t, "node", "take-over", "--data", in("b"))
	wipeA()

	fine(t, "node", "move", "--data", in("a"), "--addr", at(1), firstLine("node", "move", "--data", in("b")))
	wipeB()
	serve("a", 1)
}
