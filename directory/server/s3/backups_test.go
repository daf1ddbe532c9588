package s3

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/minio/minio-go/v7"
)

// latency is after how long a request takes effect at a limitedStore.
const latency = 20 * time.Millisecond

// limitedStore refuses to write an object twice in a second.
type limitedStore struct {
	versioned bool

	mu      sync.Mutex
	busy    int // so many of the next uploads are refused, whatever their object
	objects map[string]string
	written map[string][]time.Time
	refused int
}

func newLimitedStore() *limitedStore {
	return &limitedStore{objects: map[string]string{}, written: map[string][]time.Time{}}
}

// client is that of one server.
func (s *limitedStore) client(t *testing.T) *Bucket {
	c, err := minio.New("store.invalid", &minio.Options{Region: "vn", Transport: pausing{s}, MaxRetries: attempts})
	if err != nil {
		t.Fatal(err)
	}
	return &Bucket{client: c, name: "backups"}
}

func (s *limitedStore) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	time.Sleep(latency)

	s.mu.Lock()
	defer s.mu.Unlock()
	w := httptest.NewRecorder()
	s.serve(w, r)
	return w.Result(), nil
}

func (s *limitedStore) serve(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Last-Modified", "Mon, 02 Jan 2006 15:04:05 GMT")
	if s.versioned {
		w.Header().Set("X-Amz-Version-Id", "3")
	}

	key := strings.TrimPrefix(r.URL.Path, "/backups/")
	object, held := s.objects[key]
	switch {
	case r.URL.Query().Has("versioning"):
		w.WriteHeader(http.StatusForbidden)
	case r.URL.Query().Has("list-type"):
		s.list(w, r.URL.Query().Get("prefix"))
	case r.Method == http.MethodPut:
		w.WriteHeader(s.put(key, r.Body))
	case r.Method == http.MethodDelete:
		delete(s.objects, key)
		w.WriteHeader(http.StatusNoContent)
	case !held:
		w.WriteHeader(http.StatusNotFound)
	default:
		io.WriteString(w, object)
	}
}

func (s *limitedStore) list(w io.Writer, prefix string) {
	io.WriteString(w, "<ListBucketResult>")
	for _, key := range slices.Sorted(maps.Keys(s.objects)) {
		if strings.HasPrefix(key, prefix) {
			fmt.Fprintf(w, "<Contents><Key>%s</Key></Contents>", key)
		}
	}
	io.WriteString(w, "</ListBucketResult>")
}

func (s *limitedStore) put(key string, body io.Reader) (status int) {
	name := path.Base(key)
	times := s.written[name]
	tooSoon := len(times) > 0 && time.Since(times[len(times)-1]) < time.Second
	if tooSoon || s.refused < s.busy {
		s.refused++
		return http.StatusTooManyRequests
	}

	object, _ := io.ReadAll(body)
	s.objects[key] = string(object)
	s.written[name] = append(times, time.Now())
	return http.StatusOK
}

// add has a server add its backup at a log index. The origin names that index as its store.
func add(t *testing.T, b *Bucket, index uint64) {
	v := Backup{Index: index, Day: "2026-11-24"}
	err := Backups{Store: b}.Add(t.Context(), v, Origin{Store: fmt.Sprint(index)}, strings.NewReader("backup"), 6)
	if err != nil {
		t.Errorf("add backup %d: %v", index, err)
	}
}

func wantOrigin(t *testing.T, s *limitedStore, want string) {
	t.Helper()
	origin, err := Backups{Store: s.client(t)}.Origin(t.Context())
	if err != nil || origin.Store != want {
		t.Errorf("the origin is that of backup %q (%v), want %s", origin.Store, err, want)
	}
}

func TestARefusedUploadDoesNotUndoTheOneBefore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newLimitedStore()
		if err := s.client(t).Put(t.Context(), "heads", strings.NewReader("first"), 5); err != nil {
			t.Fatal(err)
		}

		if err := s.client(t).Put(t.Context(), "heads", strings.NewReader("later"), 5); err == nil {
			t.Error("the later server is told that it has written")
		}
		if got := s.objects["heads"]; got != "first" {
			t.Errorf("heads = %q, want first", got)
		}
	})
}

func TestARefusedUploadThatReplacesNothingIsRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newLimitedStore()
		s.busy = attempts - 1
		if err := s.client(t).Put(t.Context(), "file", strings.NewReader("x"), 1); err != nil {
			t.Error(err)
		}
	})
}

func TestBackupsThatFollowEachOtherAreNeverRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newLimitedStore()
		for _, index := range []uint64{1, 2, 2, 4, 3} {
			add(t, s.client(t), index)
		}

		wantOrigin(t, s, "4")
		if s.refused > 0 {
			t.Errorf("refused uploads = %d, want 0", s.refused)
		}
	})
}

func TestServersThatBackUpAtOnceLeaveTheNewestOrigin(t *testing.T) {
	for _, indexes := range [][]uint64{{7, 7, 7, 7, 7}, {5, 6, 7}, {7, 6, 5}, {6, 7, 7, 6}} {
		for gap := time.Duration(0); gap < 2*time.Second; gap += 70 * time.Millisecond {
			t.Run(fmt.Sprint(indexes, gap), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					empty, used := newLimitedStore(), newLimitedStore()
					add(t, used.client(t), 1)

					for _, s := range []*limitedStore{used, empty} {
						addAtOnce(t, s, indexes, gap)
						wantOrigin(t, s, "7")
					}
				})
			})
		}
	}
}

// addAtOnce has one server add each backup. Each begins a gap after the one before.
func addAtOnce(t *testing.T, s *limitedStore, indexes []uint64, gap time.Duration) {
	var servers sync.WaitGroup
	for _, index := range indexes {
		b := s.client(t)
		servers.Go(func() { add(t, b, index) })
		time.Sleep(gap)
	}
	servers.Wait()
}

func TestVersionsAreNotedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newLimitedStore()
		s.versioned = true
		put := func(b *Bucket, key string) {
			if err := b.Put(t.Context(), key, strings.NewReader("x"), 1); err != nil {
				t.Error(err)
			}
		}

		var servers sync.WaitGroup
		for i := range 5 {
			b := s.client(t)
			servers.Go(func() { put(b, fmt.Sprint(i)) })
		}
		servers.Wait()
		put(s.client(t), "after a restart")

		if got := len(s.written[versionsKey]); got != 1 {
			t.Errorf("notes = %d, want 1", got)
		}
	})
}
