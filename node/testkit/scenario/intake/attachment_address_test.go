package intake_test

import (
	"net"
	"net/netip"
	"testing"

	"motcua/node/casework/attachment"
)

// listening only says an address.
type listening struct {
	net.Listener
	at string
}

func (l listening) Addr() net.Addr { return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(l.at)) }

func TestTheAddressIsOneThatAPhoneReaches(t *testing.T) {
	const local, named = "http://localhost:8080", "https://xa.example"
	for _, c := range []struct {
		attachment.Addresses
		officers, want string
	}{
		{attachment.Addresses{}, named, named},
		{attachment.Addresses{Phones: listening{at: "10.0.0.2:8081"}}, named, "http://10.0.0.2:8081"},
		{attachment.Addresses{Pages: listening{at: "[::]:8080"}}, local, "http://192.168.1.10:8080"},
		{attachment.Addresses{Pages: listening{at: "127.0.0.1:8080"}, Portal: named + "/"}, local, named},
		{attachment.Addresses{Portal: "http://127.0.0.1:8080"}, local, local},
	} {
		c.Interfaces = func() ([]net.Addr, error) {
			mask := net.CIDRMask(24, 32)
			return []net.Addr{
				&net.IPNet{IP: net.IP{127, 0, 0, 1}, Mask: mask}, &net.IPNet{IP: net.IP{192, 168, 1, 10}, Mask: mask},
			}, nil
		}
		if got, ok := c.ForPhone(c.officers); got != c.want || ok == (got == local) {
			t.Errorf("got %s, %v, want %s", got, ok, c.want)
		}
	}
}
