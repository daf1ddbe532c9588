package server

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/node/mail"
)

// TestNoticesAreSetForGood: they outlive a restart, what cannot work is refused with its reason, and a spoilt file
// does not keep the counter closed.
func TestNoticesAreSetForGood(t *testing.T) {
	dir := t.TempDir()
	start := func() *Server { return setUp(t, dir) }
	n := start()
	set := func(body string) (int, string) {
		w := httptest.NewRecorder()
		n.settings.adminNotices(w, httptest.NewRequest("POST", "/notices", strings.NewReader(body)))
		return w.Code, w.Body.String()
	}
	if code, out := set(`{"mail":{"server":"smtp://mail.example.vn","from":"a@example.vn"}}`); code != 200 {
		t.Fatalf("answer %d %s", code, out)
	}
	if code, out := set(
		`{"mail":{"server":"smtp://mail.example.vn","from":"a@example.vn","user":"a","secret":"/no/such/file"}}`); code == 200 || !strings.Contains(out,
		"/no/such/file") {
		t.Errorf("a secret that is not there: %d %s", code, out)
	}
	for _, n := range []*Server{n, start()} {
		if !n.post.Takes(mail.Email, mail.Accepted) || n.post.Takes(mail.SMS, mail.Asked) ||
			n.post.Settings().Mail.User != "" {
			t.Errorf("%+v", n.post.Settings())
		}
	}
	if err := os.WriteFile(filepath.Join(dir, "notices.json"), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if n := start(); n.post.Takes(mail.Email, mail.Accepted) {
		t.Error("settings come out of a spoilt file")
	}
}
