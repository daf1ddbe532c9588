package adminsocket

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/replication/testrun"
)

func served(t *testing.T, p patience, h http.HandlerFunc) *Client {
	dir := testrun.SocketDir(t)
	if _, err := Start(t.Context(), dir, h); err != nil {
		t.Fatal(err)
	}
	c, err := NewClient(dir)
	if err != nil {
		t.Fatal(err)
	}
	c.patience = p
	return c
}

func TestAFrozenServerIsGivenUp(t *testing.T) {
	c := served(t, patience{time.Millisecond, 50 * time.Millisecond}, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/half" {
			io.WriteString(w, "[1,")
			http.NewResponseController(w).Flush()
		}
		<-t.Context().Done()
	})
	var list []int
	for _, path := range []string{"/status", "/check", "/half"} {
		if err := c.Get(t.Context(), path, &list); !errors.Is(err, ErrFrozen) {
			t.Errorf("%s: %v", path, err)
		}
	}
	err := c.Send(t.Context(), "/bundle", strings.NewReader(strings.Repeat("x", 8<<20)), nil)
	if !errors.Is(err, ErrFrozen) || !strings.Contains(err.Error(), "before you repeat it") {
		t.Errorf("a request that is never read: %v", err)
	}
}

func TestLongWorkGoesOnWhileProbesAreAnswered(t *testing.T) {
	probes := make(chan struct{}, 20)
	c := served(t, patience{time.Millisecond, time.Minute}, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == probePath {
			select {
			case probes <- struct{}{}:
			default:
			}
			http.NotFound(w, r) // as a released server does
			return
		}
		for range cap(probes) {
			<-probes
		}
	})
	if err := c.Post(t.Context(), "/export", nil, nil); err != nil {
		t.Error(err)
	}
}

func TestAServerThatStopsBeforeItAnswers(t *testing.T) {
	c := served(t, patience{time.Minute, time.Minute}, func(http.ResponseWriter, *http.Request) {
		panic(http.ErrAbortHandler)
	})
	if err := c.Get(t.Context(), "/audit", nil); err == nil || !strings.Contains(err.Error(), "stopped before") {
		t.Errorf("error = %v, want that it has stopped", err)
	}
}
