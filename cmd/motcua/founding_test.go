//go:build e2e

package main

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"motcua/directory/server"
)

// TestTheShortestFoundingIsSafe gives no flag that can be left out.
func TestTheShortestFoundingIsSafe(t *testing.T) {
	dir, addr := shortTemp(t), "127.0.0.1:"+itoa(freePorts(t))
	data, genesis := filepath.Join(dir, "directory"), filepath.Join(dir, "genesis")
	fine(t, "directory", "init", "--data", data, "--name", "dir-1", "--addr", addr)
	fine(t, "directory", "found", "--out", genesis, "--province", "Khánh Hòa", "--prefix", "H32",
		filepath.Join(data, "dir-1.card"))
	background(t, "directory", "serve", "--data", data, "--listen", addr, "--genesis", genesis)

	if said := fine(t, "catalogue", "publish", "--data", data, "--dry-run"); !strings.Contains(said, "two tiers") ||
		strings.Contains(said, "three tiers") {
		t.Errorf("the data set: %s", said)
	}

	var guarding server.Guarding
	noError(t, json.Unmarshal([]byte(fine(t, "guardian", "list", "--data", data, "--json")), &guarding))
	if guarding.Key != 1 {
		t.Errorf("the key for backups has the number %d, want 1", guarding.Key)
	}
	share := func(n string) string { return filepath.Join(genesis+".shares", "share-"+n+".txt") }
	fine(t, "recovery", "check", share("1"), share("3"), share("5"))
}
