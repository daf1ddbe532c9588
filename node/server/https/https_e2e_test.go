//go:build e2e

package https

import (
	"net"
	"path/filepath"
	"testing"

	"motcua/directory/settings"
	"motcua/node/testkit/mock/acmetest"
)

func TestACMERenewsAndTheProvinceStandsInWhileTheLineIsCut(t *testing.T) {
	s := newSite(t)
	p := acmetest.Start(t, s.port.Addr().(*net.TCPAddr).Port)
	s.settings.ACME = settings.ACME{URL: p.URL, Roots: p.Roots, Contact: "it@example.vn"}
	s.on(0, FromACME, false)
	first := s.shown(host, p.Issuer)
	if s.on(59, FromACME, false); !s.shown(host, p.Issuer).Equal(first) {
		t.Error("renewed before its time")
	}
	if s.on(61, FromACME, false); s.shown(host, p.Issuer).Equal(first) {
		t.Errorf("not renewed: %+v", s.Status())
	}
	p.Stop()
	s.cut = true
	s.start(s.cfg)
	s.on(80, FromACME, true) // Pebble's clock has stayed at day 0
	s.shown(host, p.Issuer)
	s.shown("127.0.0.1", s.settings.Authority)
	s.on(91, FromProvince, true)
	s.shown(host, s.settings.Authority)
}

func TestHostedOfficesShareAnAccountUnlessTheyHaveOne(t *testing.T) {
	first, second, waiting, older := newSite(t), newSite(t), newSite(t), newSite(t)
	p := acmetest.Start(t, second.port.Addr().(*net.TCPAddr).Port)
	a := settings.ACME{URL: p.URL, Roots: p.Roots}
	account := func(s *site) string {
		c, err := s.register(t.Context(), a)
		s.must(err)
		return string(c.KID)
	}
	own := account(older)
	_, err := waiting.accountKey(t.Context(), a) // it has a key, for which the authority has opened no account
	waiting.must(err)
	file := filepath.Join(t.TempDir(), "acme.key")
	for _, s := range []*site{first, second, waiting, older} {
		s.cfg.Account = file
	}
	shared := account(first)
	if shared == own {
		t.Fatalf("both accounts are %q", own)
	}
	for s, want := range map[*site]string{second: shared, waiting: shared, older: own} {
		if got := account(s); got != want {
			t.Errorf("account = %s, want %s", got, want)
		}
	}
	second.settings.ACME = a
	second.on(0, FromACME, false)
}
