package main

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/internal/adminsocket"
	"motcua/replication/bundle"
)

// reader is a node that answers for a bundle with the report that is in it.
func reader(t *testing.T) (dir string) {
	t.Helper()
	dir = shortTemp(t)
	mux := http.NewServeMux()
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "{}") })
	mux.HandleFunc("POST /bundle", func(w http.ResponseWriter, r *http.Request) { io.Copy(w, r.Body) })
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- adminsocket.Serve(ctx, dir, mux) }()
	t.Cleanup(func() {
		stop()
		<-done
	})
	tool, err := adminsocket.NewClient(dir)
	for err == nil && tool.Get(t.Context(), "/status", nil) != nil {
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// TestAStickToAndFro: what an office has written itself, and what is for others, is no fault of a stick that also
// brings something; alone it is.
func TestAStickToAndFro(t *testing.T) {
	node := reader(t)
	stick := t.TempDir()
	put := func(name string, r bundle.Summary) string {
		b, err := json.Marshal(r)
		path := filepath.Join(stick, name+".bundle")
		if err == nil {
			err = os.WriteFile(path, b, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
		return path
	}
	ours := put("a-ours", bundle.Summary{
		From: "H32.1", Foreign: true, Error: "nothing in it is for this office: carry it to H32.2",
	})
	put("b-back", bundle.Summary{From: "H32.2", Receipts: 3, Complete: true})
	code, out, errs := typed(t, "bundle", "read", "--data", node, stick)
	if code != 0 || !strings.Contains(out, "3 receipts taken") ||
		!strings.Contains(errs, "a-ours.bundle: nothing in it is for this office") {
		t.Errorf("exit %d\n%s%s", code, out, errs)
	}
	if code, _, errs := typed(t, "bundle", "read", "--data", node, ours); code != 1 ||
		!strings.Contains(errs, "carry it to H32.2") {
		t.Errorf("alone: exit %d, %s", code, errs)
	}
	put("c-bad", bundle.Summary{From: "H32.3", Error: "the bundle is cut off"})
	if code, _, errs := typed(t, "bundle", "read", "--data", node, stick); code != 1 ||
		!strings.Contains(errs, "cut off") {
		t.Errorf("with a bad one: exit %d, %s", code, errs)
	}
}
