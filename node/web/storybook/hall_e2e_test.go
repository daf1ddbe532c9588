//go:build e2e

package storybook_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"motcua/node/testkit/chromium"
	"motcua/node/web/pages/queue"
)

// TestAScreenOutlivesItsServer: while the node starts anew, a television in the hall shows what it did, and then goes
// on by itself.
func TestAScreenOutlivesItsServer(t *testing.T) {
	screen := strings.NewReplacer(`data-renew="4"`, `data-renew="1"`, `data-to="/x"`,
		`data-to="/hall"`).Replace(render(t)["vi-numbers"])
	var away atomic.Bool
	asked, shown := make(chan struct{}, 1), make(chan struct{}, 100)
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == queue.HallScript().Path:
			w.Header().Set("Content-Type", "text/javascript; charset=utf-8")
			w.Write(queue.HallScript().Bytes)
		case r.URL.Path != "/hall":
		case away.Load():
			select {
			case asked <- struct{}{}:
			default:
			}
			panic(http.ErrAbortHandler) // the line breaks
		case r.Method == http.MethodGet:
			w.Header().Set("Content-Type", "text/html; charset=utf-8")
			w.Write([]byte(screen))
			shown <- struct{}{}
		}
	}))
	t.Cleanup(srv.Close)
	b := chromium.Start(t)
	b.Open(srv.URL + "/hall")
	wait := func(c chan struct{}) {
		t.Helper()
		b.Until(func() error {
			select {
			case <-c:
				return nil
			default:
				return errors.New("the screen asks its server no more")
			}
		})
	}
	away.Store(true)
	wait(asked)
	wait(asked)
	if at := b.Eval("location.pathname + document.querySelector('h1').innerText"); at != "/hallMời đến quầy" {
		t.Errorf("with its server away the screen shows %q", at)
	}
	for len(shown) > 0 {
		<-shown
	}
	away.Store(false)
	wait(shown)
}
