//go:build e2e

package main

import (
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/testkit/mock/paymock"
)

// bridgeCommands has province IT look at the bridge of a demo that agrees with its nation, and make mistakes.
func (j *journey) bridgeCommands() {
	n, dir := j.demo.Nation, filepath.Dir(j.demo.TaxFolder())
	platform := "payment --init-url " + n.URL + paymock.InitPath + " --query-url " + n.URL + paymock.QueryPath +
		" --partner " + paymock.Partner + " --secret " + n.SecretFile
	for _, c := range []struct {
		office, line, says string
		exit               int
	}{
		{"H32.01", "bridge --json", `"bridge": "H32.01"`, 0},
		{"H32.01", "bridge --catalogue " + filepath.Join(dir, "nation.jsonl"), "has every procedure", 0},
		{"H32.01", "bridge --url " + n.URL, "with --url and --secret", 2},
		{"H32.01", "bridge --url " + n.URL + " --secret " + filepath.Join(dir, "none"), "read secret", 1},
		{"H32.02", "bridge --url " + n.URL + " --secret " + n.SecretFile, "H32.01 only", 1},
		{"H32.01", "bridge --url none", "no connection", 0},
		{"H32.02", "bank", "account for fees", 0},
		{"H32.02", "bank --provider sepay", "--provider and --secret", 2},
		{"H32.02", "bank --provider payos --secret " + n.SecretFile, "sepay or casso", 1},
		{"H32.02", "bank --provider SePay --secret " + n.SecretFile + " --url " + n.URL + paymock.SePayPath, "SePay", 0},
		{"H32.01", "payment --partner P", "all at once", 2},
		{"H32.02", platform, "the bridge, H32.01", 1},
		{"H32.01", platform, "is connected to the payment platform", 0},
		{"H32.01", "payment --init-url none", "No payment platform", 0},
		{"H32.02", "bank --url none", "No bank", 0},
	} {
		exit, said := ran(j.t, append(strings.Fields("node "+c.line), "--data", filepath.Join(dir, c.office))...)
		if exit != c.exit || !strings.Contains(said, c.says) {
			j.t.Errorf("node %s: exit %d, %s", c.line, exit, said)
		}
	}
}

func TestBenchBridgeFindsNoDifference(t *testing.T) {
	t.Parallel()
	dossiers := "10"
	if testenv.Long() {
		dossiers = "10000"
	}
	out, err := program(t, "bench", "bridge", "--json", "--dossiers", dossiers).CombinedOutput()
	if err != nil || strings.Count(string(out), `"met":true`) != 4 {
		t.Errorf("%v:\n%s", err, out)
	}
}
