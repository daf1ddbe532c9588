//go:build e2e

package main

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"
)

// TestParcelsAreMeasured: every figure is taken, of two processes, and nothing is left behind.
func TestParcelsAreMeasured(t *testing.T) {
	dir := shortTemp(t)
	var out, said bytes.Buffer
	cmd := program(t, "bench", "parcels", "--short", "--json", "--dir", dir)
	cmd.Stdout, cmd.Stderr = &out, &said
	if err := cmd.Run(); err != nil {
		t.Fatalf("%v: %s", err, said.String())
	}
	for _, want := range []string{"parcels/32", "parcels/32, median", "parcels/32, p99", "memory of the sender",
		"memory of the receiver"} {
		if !strings.Contains(out.String(), `"name":"`+want+`"`) {
			t.Errorf("%s is not among the figures:\n%s", want, out.String())
		}
	}
	if left, err := filepath.Glob(filepath.Join(dir, "*")); err != nil || len(left) > 0 {
		t.Errorf("%v is left behind (%v)", left, err)
	}
}

// An idle node may use no processor time at all in so short a run. No other figure can be 0.
func TestThePortalIsMeasured(t *testing.T) {
	out, err := program(t, "bench", "portal", "--short", "--json", "--dir", shortTemp(t)).CombinedOutput()
	out = bytes.ReplaceAll(out, []byte(`"ms/s","value":0,`), nil)
	for word, want := range map[string]int{
		`"name"`: 14, `"goal"`: 4, `"ratio >= `: 2, `"ratio <= 2"`: 2, `"peer":`: 9, `"peer":"alone"`: 4, `"value":0,`: 0,
	} {
		if n := strings.Count(string(out), word); err != nil || n != want {
			t.Fatalf("%s stands %d times, want %d: %v: %s", word, n, want, err, out)
		}
	}
}
