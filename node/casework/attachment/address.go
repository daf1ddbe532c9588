package attachment

import (
	"net"
	"net/netip"
	"net/url"
	"strings"
)

// Addresses are where a node listens. The zero value knows of none.
type Addresses struct {
	Phones, Pages net.Listener // for phones alone, and for all pages; either may be nil
	Portal        string       // the URL that people type
	// Interfaces lists the addresses of the machine, for a listener on all of them.
	Interfaces func() ([]net.Addr, error)
}

// ForPhone is the URL at which a phone reaches the node, given the one that the officer's browser uses. Where all
// that are known lead to the machine itself, it returns one of those and false.
func (a Addresses) ForPhone(officers string) (string, bool) {
	own := a.urlOf(a.Phones, officers)
	for _, s := range []string{own, officers, a.urlOf(a.Pages, officers), strings.TrimSuffix(a.Portal, "/")} {
		host := hostOf(s)
		ip, _ := netip.ParseAddr(host)
		if host != "" && !ip.IsLoopback() && !ip.IsUnspecified() && !strings.HasSuffix("."+host, ".localhost") {
			return s, true
		}
	}
	if own != "" {
		return own, false
	}
	return officers, false
}

func hostOf(s string) string {
	u, err := url.Parse(s)
	if err != nil {
		return ""
	}
	return strings.ToLower(u.Hostname())
}

// urlOf is "" where a listener has no address to tell. Of several, it prefers the one that the officer uses.
func (a Addresses) urlOf(l net.Listener, officers string) string {
	if l == nil {
		return ""
	}
	at, _ := netip.ParseAddrPort(l.Addr().String())
	ip := at.Addr()
	if ip.IsUnspecified() {
		all, _ := a.Interfaces()
		for _, x := range all {
			p, _ := netip.ParsePrefix(x.String())
			if v := p.Addr(); v.Is4() && v.IsPrivate() && (ip.IsUnspecified() || v.String() == hostOf(officers)) {
				ip = v
			}
		}
	}
	if !ip.IsValid() || ip.IsUnspecified() {
		return ""
	}
	return "http://" + netip.AddrPortFrom(ip, at.Port()).String()
}
