package https

import (
	"context"
	"io"
	"net/http"
	"time"
)

// readyTime bounds the check behind /readyz.
const readyTime = 5 * time.Second

// WithHealth answers /healthz while the process serves, and /readyz while ready says that it can do its work. Anybody
// may ask, so an answer is a status code and one word. All other requests go to next.
func WithHealth(next http.Handler, ready func(context.Context) bool) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/healthz" && r.URL.Path != "/readyz" {
			next.ServeHTTP(w, r)
			return
		}

		ctx, cancel := context.WithTimeout(r.Context(), readyTime)
		defer cancel()
		w.Header().Set("Cache-Control", "no-store")
		if r.URL.Path == "/readyz" && !ready(ctx) {
			http.Error(w, "unavailable", http.StatusServiceUnavailable)
			return
		}
		io.WriteString(w, "ok\n")
	})
}
