package middleware

import (
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"strings"
	"syscall"
	"testing"
)

func TestNoAddressIsLogged(t *testing.T) {
	for _, from := range []string{"203.0.113.7:51234", "[2001:db8::7]:51234", "[fe80::7%eth0]:51234"} {
		var out strings.Builder
		log := HideAddresses(slog.New(slog.NewTextHandler(&out, nil))).With("office", "H32.22693")
		peer := net.TCPAddrFromAddrPort(netip.MustParseAddrPort(from))
		broken := &net.OpError{Op: "write", Net: "tcp", Source: peer, Addr: peer, Err: syscall.EPIPE}
		log.Info("download broken off", "err", fmt.Errorf("procedure 1.001731: %w", broken))
		slog.NewLogLogger(log.Handler(), slog.LevelInfo).Printf("http: panic serving %v: oh", peer)
		if strings.Contains(out.String(), peer.IP.String()) {
			t.Errorf("the log names %s:\n%s", from, &out)
		}
		for _, want := range []string{"H32.22693", "1.001731", "broken pipe", "panic serving"} {
			if !strings.Contains(out.String(), want) {
				t.Errorf("the log lacks %q:\n%s", want, &out)
			}
		}
	}
}
