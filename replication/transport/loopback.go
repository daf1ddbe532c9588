package transport

import (
	"net"
	"net/netip"
	"slices"
)

// overLoopback returns the local way to a host:port of this machine, and any other host:port as it is.
func (e *endpoint) overLoopback(addr string) string {
	host, port, err := net.SplitHostPort(addr)
	if err != nil || !slices.Contains(e.cfg.Machine, host) {
		return addr
	}

	// Where this server listens on one address alone, its neighbours do too.
	if own, ok := e.cfg.Conn.LocalAddr().(*net.UDPAddr); ok && !own.IP.IsUnspecified() {
		return net.JoinHostPort(own.IP.String(), port)
	}
	return net.JoinHostPort("127.0.0.1", port)
}

// loopbackFirst keeps the addresses themselves, because another machine may have taken one over.
func (e *endpoint) loopbackFirst(addrs []string) []string {
	if len(addrs) == 0 {
		return nil
	}
	return slices.Compact(append([]string{e.overLoopback(addrs[0])}, addrs...))
}

// packetAddr has the packets for a peer follow its connection, if that runs over loopback.
func packetAddr(c quicConn, addr string) string {
	named, _ := netip.ParseAddrPort(addr) // a name is not loopback
	if remote, ok := c.RemoteAddr().(*net.UDPAddr); ok && remote.IP.IsLoopback() && !named.Addr().IsLoopback() {
		return remote.String()
	}
	return addr
}
