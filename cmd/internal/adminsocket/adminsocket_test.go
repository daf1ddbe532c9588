package adminsocket

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"motcua/replication/testrun"
)

// A server says "ready" after Start, and a tool asks in the same moment.
func TestAToolIsAnsweredAsSoonAsStartReturns(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // so that no other goroutine opens the socket meanwhile
	dir := testrun.SocketDir(t)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	wait, err := Start(ctx, dir, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(filepath.Join(dir, socketName())); err != nil {
		t.Fatal(err)
	}
	tool, err := NewClient(dir)
	if err == nil {
		err = tool.Get(ctx, "/", nil)
	}
	stop()
	if ended := wait(); err != nil || ended != nil {
		t.Errorf("asked: %v; ended: %v", err, ended)
	}
}

func TestAServerWithoutTheRouteIsToBeUpgraded(t *testing.T) {
	routes := http.NewServeMux()
	routes.HandleFunc("/account", func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "no such account", http.StatusNotFound)
	})
	dir := testrun.SocketDir(t)
	wait, err := Start(t.Context(), dir, routes)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { wait() })
	tool, err := NewClient(dir)
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{"/account": "no such account", "/audit": "upgrade that server"} {
		if err := tool.Get(t.Context(), path, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error = %v, want %q", path, err, want)
		}
	}
}
