package https

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"motcua/crypto/ca"
	"motcua/directory/provision"
	"motcua/directory/settings"
	"motcua/node/testkit/mock/acmetest"
)

const host = "dien-an.motcua.test"

// site is a portal on loopback with a clock that can be put forward, in a province that has an authority.
type site struct {
	*Keeper
	t        *testing.T
	port     net.Listener
	settings settings.Settings
	days     atomic.Int64
	cut      bool
	asked    int
}

func (s *site) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func newSite(t *testing.T) *site {
	text, key, err := ca.NewRoot("motcua.test", time.Now())
	s := &site{t: t, settings: settings.Settings{Authority: text}}
	s.must(err)
	root, err := ca.ParseRoot(text)
	s.must(err)
	s.start(Config{
		Dir: t.TempDir(), Host: host, Log: slog.New(slog.DiscardHandler),
		Now:      func() time.Time { return time.Now().AddDate(0, 0, int(s.days.Load())) },
		Settings: func() (settings.Settings, <-chan struct{}) { return s.settings, nil },
		Addresses: func() ([]net.Addr, error) {
			return []net.Addr{&net.IPNet{IP: net.IPv4(127, 0, 0, 1)}, &net.IPNet{IP: net.IPv4(203, 0, 113, 1)}}, nil
		},
		Province: func(_ context.Context, q provision.Request) ([]byte, error) {
			if s.asked++; s.cut {
				return nil, errors.New("the line is cut")
			} else if q.Key == nil {
				return nil, nil
			}
			return root.Issue(key, q.Key, "H32.1", q.Hosts, s.cfg.Now())
		},
	})
	return s
}

func (s *site) start(cfg Config) {
	var err error
	s.Keeper, err = Open(cfg)
	s.must(err)
	s.port, err = net.Listen("tcp", "127.0.0.1:0")
	s.must(err)
	server := &http.Server{ErrorLog: slog.NewLogLogger(slog.DiscardHandler, 0)}
	go server.Serve(s.Listener(s.port))
	s.t.Cleanup(func() { server.Close() })
}

// on tends the site on a day, and expects a status.
func (s *site) on(day int64, source string, late bool) {
	s.t.Helper()
	s.days.Store(day)
	s.tend(s.t.Context(), s.settings)
	if got := s.Status(); got.Source != source || got.Late != late {
		s.t.Fatalf("day %d: %+v", day, got)
	}
}

// shown is the certificate that a browser accepts.
func (s *site) shown(name, roots string) *x509.Certificate {
	s.t.Helper()
	trust := acmetest.Trusting(roots)
	trust.ServerName, trust.Time = name, s.cfg.Now
	c, err := tls.Dial("tcp", s.port.Addr().String(), trust)
	s.must(err)
	defer c.Close()
	return c.ConnectionState().PeerCertificates[0]
}

func TestTheProvincesCertificateIsRenewedAndMended(t *testing.T) {
	s := newSite(t)
	s.cut = true
	s.on(0, "", false)
	s.cut = false
	s.on(1, FromProvince, false)
	asked := s.asked
	if s.on(1, FromProvince, false); s.asked != asked {
		t.Error("the province is asked without need")
	}
	s.on(100, FromProvince, false)
	s.cut = true
	s.on(440, FromProvince, true)
	s.shown(host, s.settings.Authority)
	s.must(os.Truncate(s.path(FromProvince), 400))
	s.start(s.cfg)
	s.on(440, "", false)
	s.cut = false
	s.on(441, FromProvince, false)
}

func TestAnOfficesOwnCertificateWins(t *testing.T) {
	s, seller := newSite(t), newSite(t)
	cfg := s.cfg
	cfg.File = seller.path(FromProvince)
	s.start(cfg)
	if s.on(0, FromProvince, false); len(s.Status().Problems) != 1 {
		t.Errorf("a missing file: %+v", s.Status())
	}
	seller.on(0, FromProvince, false)
	s.on(1, FromFile, false)
	s.shown(host, seller.settings.Authority)
}

func TestAnAliasLeadsToAPortalThatHasItsCertificate(t *testing.T) {
	s := newSite(t)
	cfg := s.cfg
	cfg.Aliases = []string{"https://motcua.test", "https://127.0.0.2:8601", "https://" + host + ":8601"}
	s.start(cfg)
	leads := func(method, url, want string) {
		t.Helper()
		w := httptest.NewRecorder()
		s.RedirectAliases("https://"+host, http.NotFoundHandler()).ServeHTTP(w, httptest.NewRequest(method, url, nil))
		if got := w.Header().Get("Location"); got != want {
			t.Errorf("%s %s leads to %q, want %q", method, url, got, want)
		}
	}
	leads("GET", "https://127.0.0.2:8601/vi/", "")

	s.on(0, FromProvince, false)
	s.tendAliases(t.Context(), s.settings)
	s.shown("127.0.0.2", s.settings.Authority)
	s.shown("motcua.test", s.settings.Authority)
	leads("GET", "https://127.0.0.2:8601/vi/track?code=1", "https://"+host+"/vi/track?code=1")
	leads("GET", "https://motcua.test/", "https://"+host+"/")
	leads("GET", "https://"+host+"/vi/", "")
	leads("GET", "https://motcua.test/api/v1/dossiers", "")
	leads("POST", "https://motcua.test/vi/track", "")
}

func TestAPublicNameIsUncertifiedUnlessAProxyHasIt(t *testing.T) {
	s := newSite(t)
	cfg := s.cfg
	cfg.Host = "public.test"
	s.start(cfg)
	s.on(0, "", false)

	cfg.Proxied = true
	s.start(cfg)
	s.on(0, FromProxy, false)
}
