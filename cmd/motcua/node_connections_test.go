//go:build e2e

package main

import (
	"context"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/internal/adminsocket"
	"motcua/node/base/probe"
)

// answering stands in for a running node that answers every request of a tool with the same text.
func answering(t *testing.T, answer string) (dir string) {
	dir, err := os.MkdirTemp("", "mc") // the path of a socket is short
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	wait, err := adminsocket.Start(ctx, dir, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Write([]byte(answer))
	}))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stop(); wait(); os.RemoveAll(dir) })
	return dir
}

func TestConnectionsEndWithTheWorstVerdictAndWriteTheReport(t *testing.T) {
	for verdict, want := range map[string]int{"agrees": 0, "untried": 0, "differs": 1, "silent": 3} {
		dir := answering(t,
			`{"version": "motcua v9", "systems": [{"system": "bank", "configured": true, "verdict": "`+verdict+`"}]}`)
		file := filepath.Join(t.TempDir(), "report.json")
		code, out := ran(t, "node", "connections", "--data", dir, "--json", "--report", file)
		var r probe.Report
		b, _ := os.ReadFile(file)
		if code != want || json.Unmarshal(b, &r) != nil || r.Version != "motcua v9" || !strings.Contains(out, string(b)) {
			t.Errorf("%s: exit code %d, report %s, output %s", verdict, code, b, out)
		}
		if code, _ := ran(t, "node", "connections", "--data", dir, "--report", file); code != 2 {
			t.Errorf("a report that is there: exit code %d", code)
		}
	}
}
