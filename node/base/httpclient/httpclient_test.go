package httpclient

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/replication/testrun"
)

// newServer makes a server on loopback that is not started yet. It answers "hello", and sends /moved on to /.
func newServer(t *testing.T) *httptest.Server {
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/moved" {
			w.Header().Set("Location", "/")
			w.WriteHeader(http.StatusFound)
			io.WriteString(w, "moved")
			return
		}
		w.Header().Set("Padding", strings.Repeat("x", 8<<10))
		io.WriteString(w, "hello")
	}))
	s.Config.ErrorLog = log.New(io.Discard, "", 0)
	t.Cleanup(s.Close)
	return s
}

func get(o Options, address string) (string, error) {
	res, err := o.Client().Get(address)
	if err != nil {
		return "", err
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	return string(body), err
}

func TestANameUnderLocalhostIsThisMachine(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { io.WriteString(w, r.Host) }))
	defer s.Close()
	host := strings.Replace(s.Listener.Addr().String(), "127.0.0.1", "Dien-Khanh.localhost", 1)
	if got, err := get(Options{}, "http://"+host); got != host || err != nil {
		t.Errorf("the server was asked for %q, want %q: %v", got, host, err)
	}
}

func TestOptions(t *testing.T) {
	s := newServer(t)
	s.Start()
	refused := errors.New("refused")
	onlyMoved := func(u *url.URL) error {
		if u.Path != "/moved" {
			return refused
		}
		return nil
	}
	noLoopback := func(a netip.Addr) error {
		if a.IsLoopback() {
			return refused
		}
		return nil
	}
	for _, c := range []struct {
		what       string
		options    Options
		path, body string
		err        error
	}{
		{"no redirect", Options{}, "/moved", "moved", nil},
		{"a redirect", Options{Redirects: true}, "/moved", "hello", nil},
		{"a refused redirect", Options{Redirects: true, CheckURL: onlyMoved}, "/moved", "", refused},
		{"an answer at the bound", Options{MaxAnswer: 5}, "/", "hello", nil},
		{"an answer over the bound", Options{MaxAnswer: 4}, "/", "hell", ErrTooLarge},
		{"a refused address", Options{Connections: Connections{CheckAddress: noLoopback}}, "/", "", refused},
	} {
		if body, err := get(c.options, s.URL+c.path); body != c.body || !errors.Is(err, c.err) {
			t.Errorf("%s: %q, %v", c.what, body, err)
		}
	}
	if _, err := get(Options{Connections: Connections{MaxHeader: 1 << 10}}, s.URL); err == nil {
		t.Error("a header over the bound is read")
	}
}

func TestRoots(t *testing.T) {
	s := newServer(t)
	s.StartTLS()
	if _, err := get(Options{}, s.URL); !errors.As(err, new(*tls.CertificateVerificationError)) {
		t.Errorf("with the system's roots: %v", err)
	}
	own := &tls.Config{RootCAs: x509.NewCertPool()}
	own.RootCAs.AddCert(s.Certificate())
	if body, err := get(Options{Connections: Connections{TLS: own}}, s.URL); body != "hello" {
		t.Errorf("with the server's root: %v", err)
	}
}

func TestSocket(t *testing.T) {
	s, path := newServer(t), filepath.Join(testrun.SocketDir(t), "s")
	s.Listener.Close()
	l, err := net.Listen("unix", path)
	if err != nil {
		t.Fatal(err)
	}
	s.Listener = l
	s.Start()
	closed := newServer(t) // its port answers nothing: only the socket can
	closed.Listener.Close()
	o := Options{Connections: Connections{Socket: path}}
	if body, err := get(o, "http://"+closed.Listener.Addr().String()); body != "hello" {
		t.Error(err)
	}
}

func TestWhoUsesAProxy(t *testing.T) {
	for what, c := range map[string]struct {
		connections Connections
		proxy       bool
	}{
		"shared":  {Connections{}, true},
		"own":     {Connections{MaxIdle: 4}, true},
		"direct":  {Connections{Direct: true}, false},
		"socket":  {Connections{Socket: "s"}, false},
		"checked": {Connections{CheckAddress: func(netip.Addr) error { return nil }}, false},
	} {
		if got := c.connections.transport().(*http.Transport).Proxy != nil; got != c.proxy {
			t.Errorf("%s: proxy %v", what, got)
		}
	}
}

// silent is a network that never answers.
type silent struct{ closed bool }

func (*silent) RoundTrip(r *http.Request) (*http.Response, error) {
	<-r.Context().Done()
	return nil, r.Context().Err()
}

func (s *silent) CloseIdleConnections() { s.closed = true }

func TestTimeoutAndClosing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := new(silent)
		c := Options{Timeout: time.Minute, Transport: network}.Client()
		if _, err := c.Get("http://127.0.0.1/"); !os.IsTimeout(err) {
			t.Error(err)
		}
		if c.CloseIdleConnections(); !network.closed {
			t.Error("idle connections stay open")
		}
	})
}
