//go:build e2e

package https

import (
	"net"
	"testing"

	"motcua/directory/common"
	"motcua/node/https/acmetest"
)

func TestACMERenewsAndTheProvinceStandsInWhileTheLineIsCut(t *testing.T) {
	s := newSite(t)
	p := acmetest.Start(t, s.port.Addr().(*net.TCPAddr).Port)
	s.settings.ACME = common.ACME{URL: p.URL, Roots: p.Roots, Contact: "it@example.vn"}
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
