package s3

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

// answering is a store that gives each request one status.
type answering int

func (a answering) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: int(a)}, nil
}

func TestOnlyAFailedUploadPauses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, c := range []struct {
			method string
			status answering
			want   time.Duration
		}{
			{http.MethodPut, http.StatusOK, 0},
			{http.MethodGet, http.StatusNotFound, 0},
			{http.MethodPut, http.StatusTooManyRequests, time.Second},
			{http.MethodPut, http.StatusServiceUnavailable, time.Second},
		} {
			begun := time.Now()
			pausing{c.status}.RoundTrip(httptest.NewRequest(c.method, "/object", nil))
			if got := time.Since(begun); got != c.want {
				t.Errorf("%s with status %d: a pause of %v, want %v", c.method, c.status, got, c.want)
			}
		}
	})
}
