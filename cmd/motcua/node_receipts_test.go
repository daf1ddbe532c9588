//go:build e2e

package main

import (
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/province"
)

// demoGivesReceipts asserts that the demo has set up receipts, and that the command changes them or says why not.
func demoGivesReceipts(t *testing.T, dir string, d *province.Demo) {
	t.Helper()
	command := []string{"node", "receipts", "--data", filepath.Join(dir, string(d.Plan.Offices[0].Code))}
	for _, c := range [][2]string{
		{"", "goes to the gateway"},
		{"--json", "TAA 00000001"},
		{"--gateway ftp://127.0.0.1", "want https"},
		{"--letters bb", "--used is missing"},
		{"--letters bb --used 7", "TBB 00000008"},
	} {
		if _, out := ran(t, append(command, strings.Fields(c[0])...)...); !strings.Contains(out, c[1]) {
			t.Errorf("node receipts %s: want %q in\n%s", c[0], c[1], out)
		}
	}
}
