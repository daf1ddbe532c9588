//go:build e2e && long

package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/bench"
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

// TestTheDirectoryIsMeasured: every figure is taken, of real processes, and nothing is left behind. How good they are
// says nothing here.
func TestTheDirectoryIsMeasured(t *testing.T) {
	dir := shortTemp(t)
	var out, said bytes.Buffer
	cmd := program(t, "bench", "directory", "--short", "--json", "--dir", dir)
	cmd.Stdout, cmd.Stderr = &out, &said
	if err := cmd.Run(); err != nil {
		t.Fatalf("%v: %s", err, said.String())
	}
	seen := map[string]bool{}
	for line := range strings.Lines(out.String()) {
		var m bench.Measure
		d := json.NewDecoder(strings.NewReader(line))
		d.DisallowUnknownFields()
		if err := d.Decode(&m); err != nil || m.Value <= 0 || m.Unit == "" || (m.Goal != "") != (m.Met != nil) {
			t.Errorf("%s: %v", line, err)
		}
		name, _, _ := strings.Cut(m.Name, ",")
		seen[name] = true
	}
	for _, want := range []string{"writes/1", "writes/16", "linearizable reads/1", "linearizable reads/16", "fail-over",
		"memory at rest", "restart with 10000 accounts", "memory after it", "local reads in process"} {
		if !seen[want] {
			t.Errorf("%s is not among the figures:\n%s", want, out.String())
		}
	}
	if left, err := filepath.Glob(filepath.Join(dir, "*")); err != nil || len(left) > 0 {
		t.Errorf("%v is left behind (%v)", left, err)
	}
	if _, err := os.Stat(dir); err != nil {
		t.Error(err)
	}
}

// Every figure is taken, and nothing is left behind. How good they are says nothing here.
func TestTheInterfaceIsMeasured(t *testing.T) {
	dir := shortTemp(t)
	var said strings.Builder
	cmd := program(t, "bench", "interface", "--short", "--json", "--dir", dir)
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %s", err, &said)
	}
	t.Logf("%s", out)
	goals := map[string]string{}
	for line := range strings.Lines(string(out)) {
		var m bench.Measure
		if err := json.Unmarshal([]byte(line), &m); err != nil {
			t.Fatal(err)
		}
		goals[m.Name] = m.Goal
		if m.Unit == "events" && !*m.Met {
			t.Errorf("over kill -9 on both sides: %s", line)
		}
	}
	for name, want := range map[string]string{
		"writes/32": "", "reads/32": "", "events behind, stream, most": "", "events not applied once, webhook": "<= 0",
	} {
		if got, ok := goals[name]; !ok || got != want {
			t.Errorf("%s: measured = %v, goal = %q, want %q", name, ok, got, want)
		}
	}
	if left, err := filepath.Glob(filepath.Join(dir, "*")); err != nil || len(left) > 0 {
		t.Errorf("%v is left behind (%v)", left, err)
	}
}

// The laws must hold. How good the figures are says nothing here.
func TestAHostIsMeasured(t *testing.T) {
	out, err := program(t, "bench", "host", "--short", "--json", "--dir", shortTemp(t),
		"--port", itoa(freePorts(t))).CombinedOutput()
	if laws := strings.Count(string(out), `"name":"law/`); err != nil || laws != 9 {
		t.Fatalf("%d laws were checked, want 9: %v: %s", laws, err, out)
	}
}
