package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory/provision"
	"motcua/directory/settings"
	"motcua/node/server"
)

// A network without DNS has no names for portals. There each portal is the server's IP address with a port of its own.

// PortOf returns the port of a portal that is an IP address, and 0 for any other.
func PortOf(portal string) int {
	u, err := url.Parse(portal)
	if err != nil || portal != "https://"+u.Host || net.ParseIP(u.Hostname()) == nil {
		return 0
	}
	port, err := strconv.ParseUint(cmp.Or(u.Port(), "443"), 10, 16)
	if err != nil {
		return 0
	}
	return int(port)
}

// CheckPortalAt is [CheckPortal], but also accepts the IP address by which the server is known.
func CheckPortalAt(server, portal string) error {
	if PortOf(portal) != 0 && settings.Host(portal) == server {
		return nil
	}
	return CheckPortal(portal)
}

// SamePortal tells whether a host could not tell the browsers of two portals apart.
func SamePortal(a, b string) bool {
	return settings.Host(a) != "" && settings.Host(a) == settings.Host(b) && PortOf(a) == PortOf(b)
}

// portOf is 0 unless the office's portal is or was this server's IP address. The caller holds the lock.
func (h *Host) portOf(o *office) int {
	for i, portal := range append([]string{o.place.Portal}, h.settings.Aliases[o.code]...) {
		port := PortOf(portal)
		if port == 0 || !h.isMe(settings.Host(portal)) {
			continue
		}
		if i == 0 || !slices.ContainsFunc(h.places(o.code), func(p server.Place) bool { return PortOf(p.Portal) == port }) {
			return port
		}
	}
	return 0
}

// socketsAt finds the running office whose portal is a port of this server's IP address.
func (h *Host) socketsAt(local net.Addr) (sockets string, ok bool) {
	_, port := splitAddr(local.String())
	h.mu.Lock()
	defer h.mu.Unlock()
	for code, o := range h.offices {
		if o.pid != 0 && h.portOf(o) == port {
			return h.socketsOf(code), true
		}
	}
	return "", false
}

// openPort listens at the port of an office's portal, unless that is the shared one. The office does not start without
// it, so that status and doctor tell why browsers cannot come.
func (h *Host) openPort(ctx context.Context, o *office) (closePort func(), _ error) {
	h.mu.Lock()
	port := h.portOf(o)
	onlyRedirects := port != PortOf(o.place.Portal)
	h.mu.Unlock()
	if _, shared := splitAddr(h.cfg.HTTPS.Addr().String()); port == 0 || port == shared {
		return func() {}, nil
	}
	l, err := net.Listen("tcp", joinAddr(h.ip, port))
	if err != nil && onlyRedirects {
		return func() {}, nil
	}
	if err != nil {
		return nil, fmt.Errorf("open port %d for its portal: %w; stop the program that has it", port, errors.Unwrap(err))
	}
	h.work.Go(func() { provision.Accept(ctx, l, h.handOverTLS) })
	return func() { l.Close() }, nil
}
