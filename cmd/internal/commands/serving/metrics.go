package serving

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory/server"
)

// MetricsServer serves the metrics of a directory server, also of the next one after a change of its keys.
type MetricsServer struct {
	http.Server
	Of atomic.Pointer[server.Server]
}

func (m *MetricsServer) CanWork(ctx context.Context) bool {
	s := m.Of.Load()
	return s != nil && s.CanWork(ctx)
}

// Listen serves at an address until Close; at "" nowhere.
func (m *MetricsServer) Listen(std cli.Stdio, addr string) error {
	if addr == "" {
		return nil
	}
	l, err := ListenTCP(addr)
	if err != nil {
		return err
	}
	m.ReadTimeout, m.WriteTimeout, m.MaxHeaderBytes = 10*time.Second, 30*time.Second, 8<<10
	m.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s := m.Of.Load(); s != nil {
			server.Metrics(s).ServeHTTP(w, r)
		} else {
			http.Error(w, "the server is starting", http.StatusServiceUnavailable)
		}
	})
	go func() {
		if err := m.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			fmt.Fprintln(std.Err, "metrics are not served:", err)
		}
	}()
	return nil
}
