package s3

import (
	"errors"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"testing"

	"motcua/directory/backuppolicy"
)

func TestAProxys404IsNoMissingObject(t *testing.T) {
	for isStore, handler := range map[bool]http.Handler{true: new(silentStore), false: http.NotFoundHandler()} {
		server := httptest.NewServer(handler)
		defer server.Close()
		at := backuppolicy.Store{Region: "vn",
			Server: server.URL + "/backups"}
		b, err := Open(at, backuppolicy.Keys{ID: "a", Secret: "b"})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := b.Get(t.Context(), "file", 0); errors.Is(err, fs.ErrNotExist) != isStore {
			t.Errorf("a store: %v; Get = %v", isStore, err)
		}
		if _, err := b.Size(t.Context(), "file"); errors.Is(err, fs.ErrNotExist) != isStore {
			t.Errorf("a store: %v; Size = %v", isStore, err)
		}
		if err := b.Delete(t.Context(), "file"); (err == nil) != isStore {
			t.Errorf("a store: %v; Delete = %v", isStore, err)
		}
	}
}
