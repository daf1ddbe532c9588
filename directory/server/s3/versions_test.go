package s3

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"motcua/directory/backuppolicy"
)

// silentStore refuses to tell its versioning, which only its answers about objects show.
type silentStore struct {
	versioned atomic.Bool
	pretends  atomic.Bool // it names a version at each upload, and keeps none
	objects   sync.Map
}

func (s *silentStore) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Last-Modified", "Mon, 02 Jan 2006 15:04:05 GMT")
	_, held := s.objects.Load(r.URL.Path)
	switch {
	case r.URL.Query().Has("versioning"):
		w.WriteHeader(http.StatusForbidden)
	case r.URL.Query().Has("list-type"):
		io.WriteString(w, "<ListBucketResult/>")
	case r.Method == http.MethodPut:
		s.objects.Store(r.URL.Path, true)
		w.Header().Set("X-Amz-Version-Id", "null")
		if s.versioned.Load() || s.pretends.Load() {
			w.Header().Set("X-Amz-Version-Id", "3")
		}
	case r.Method == http.MethodDelete:
		s.objects.Delete(r.URL.Path)
		w.WriteHeader(http.StatusNoContent)
	case !held:
		w.WriteHeader(http.StatusNotFound)
	case s.versioned.Load():
		w.Header().Set("X-Amz-Version-Id", "3")
	}
}

func TestVersionsAreNoticedWithoutAsking(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	store := new(silentStore)
	server := httptest.NewServer(store)
	defer server.Close()
	open := func() *Bucket {
		at := backuppolicy.Store{Region: "vn",
			Server: server.URL + "/backups"}
		b, err := Open(at, backuppolicy.Keys{ID: "a", Secret: "b"})
		must(err)
		return b
	}
	b := open()
	keeps := func(want bool) {
		t.Helper()
		must(b.Put(t.Context(), "file", strings.NewReader("x"), 1))
		got, err := open().KeepsVersions(t.Context())
		must(err)
		if got != want {
			t.Errorf("at another server, KeepsVersions = %v, want %v", got, want)
		}
	}
	must(b.Try(t.Context()))
	keeps(false)

	store.pretends.Store(true)
	must(b.Try(t.Context()))
	keeps(false)
	store.pretends.Store(false)
	b = open()

	store.versioned.Store(true)
	if err := b.Try(t.Context()); !errors.Is(err, ErrVersions) {
		t.Errorf("Try = %v, want ErrVersions", err)
	}
	keeps(true)
	store.versioned.Store(false)
	keeps(true)
	must(b.Delete(t.Context(), versionsKey))
	keeps(false)
}
