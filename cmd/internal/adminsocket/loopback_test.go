package adminsocket

import (
	"crypto/tls"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"motcua/node/base/httpclient"
	"motcua/node/server/https"
	"motcua/replication/testrun"
)

func TestOnLoopbackOnlyWhoReadsTheFolderAsksOrAnswers(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir := testrun.SocketDir(t)
	file := filepath.Join(dir, "admin.port")
	client := httpclient.Options{Connections: httpclient.Connections{Socket: file, SingleUse: true}}.Client()
	tool := &Client{dir: dir, http: client, Remote: true}
	wantNoServer := func(when string) {
		t.Helper()
		if err := tool.Get(t.Context(), "/", nil); !errors.Is(err, ErrNotRunning) {
			t.Errorf("%s: %v", when, err)
		}
	}
	wantNoServer("before the first start")

	var asked atomic.Int32
	count := http.HandlerFunc(func(http.ResponseWriter, *http.Request) { asked.Add(1) })
	server := &http.Server{Handler: count, ErrorLog: log.New(io.Discard, "", 0)}
	defer server.Close()
	l, err := https.ListenLoopback(file)
	must(err)
	go server.Serve(l)
	must(tool.Get(t.Context(), "/", nil))

	other := httptest.NewTLSServer(count) // for its certificate
	other.Close()
	for _, certificate := range []*tls.Certificate{{}, &other.TLS.Certificates[0]} {
		show := func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return certificate, nil }
		config := &tls.Config{GetClientCertificate: show, InsecureSkipVerify: true}
		client := httpclient.Options{Connections: httpclient.Connections{Direct: true, TLS: config}}.Client()
		if resp, err := client.Get("https://" + l.Addr().String()); err == nil {
			resp.Body.Close()
			t.Error("a user without the key is answered")
		}
	}
	text, err := os.ReadFile(file)
	must(err)
	text[len(text)-2] = map[bool]byte{true: '1', false: '0'}[text[len(text)-2] == '0']
	must(os.WriteFile(file, text, 0o600))
	wantNoServer("another server has the port")
	must(l.Close())
	wantNoServer("after the end")
	if asked.Load() != 1 {
		t.Errorf("%d requests have arrived, want 1", asked.Load())
	}
}
