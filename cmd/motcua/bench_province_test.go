//go:build e2e

package main

import (
	"strings"
	"testing"
)

// The laws must hold. How good the figures are says nothing here.
func TestAProvinceIsMeasured(t *testing.T) {
	out, err := program(t, "bench", "province", "--short", "--json", "--dir", shortTemp(t),
		"--port", itoa(freePorts(t))).CombinedOutput()
	held := 0
	for line := range strings.Lines(string(out)) {
		if strings.Contains(line, `"name":"law/`) && strings.Contains(line, `"met":true`) {
			held++
		}
	}
	if err != nil || held != 15 {
		t.Fatalf("%d laws hold, want 15: %v: %s", held, err, out)
	}
}
