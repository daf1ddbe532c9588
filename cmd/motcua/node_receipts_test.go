//go:build e2e

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/internal/demo"
)

// demoGivesReceipts asserts that the demo has set up receipts, and that the command changes them or says why not.
func demoGivesReceipts(t *testing.T, dir string, d *demo.Demo) {
	t.Helper()
	command := []string{"node", "receipts", "--data", filepath.Join(dir, string(d.Plan.Offices[0].Code))}
	secret := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(secret, []byte("hush"), 0o600); err != nil {
		t.Fatal(err)
	}
	account := " --url http://127.0.0.1:1 --user u --form EBL01 --series 27taa --user-secret " + secret
	for _, c := range [][2]string{
		{"", "goes to the gateway"},
		{"--json", "TAA 00000001"},
		{"--gateway ftp://127.0.0.1", "want https"},
		{"--letters bb", "--used is missing"},
		{"--letters bb --used 7", "TBB 00000008"},
		{"--provider misa", "--provider is missing or wrong"},
		{"--provider typed" + account, "need --provider vnpt"},
		{"--provider vnpt" + account, "VNPT's admin account"},
		{"--provider Viettel" + account, "Viettel gives the numbers"},
		{"--provider viettel --series 27TBB --json", `"connected": true`},
		{"--provider typed", "Clerks make the receipts"},
		{"--provider own", "The XML is unconfirmed"},
	} {
		if _, out := ran(t, append(command, strings.Fields(c[0])...)...); !strings.Contains(out, c[1]) {
			t.Errorf("node receipts %s: want %q in\n%s", c[0], c[1], out)
		}
	}
}
