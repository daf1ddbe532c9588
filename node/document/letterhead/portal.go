package letterhead

import (
	"net/netip"
	"net/url"
	"regexp"
	"strings"

	"motcua/node/base/i18n"
)

var (
	// localName matches a host name that only the office's own network resolves.
	localName = regexp.MustCompile(`(?i)^[^.]*$|\.(localhost|local|localdomain|lan|home|corp|internal|intranet|arpa)$`)
	// sharedRange is private to a carrier or a VPN (RFC 6598).
	sharedRange = netip.MustParsePrefix("100.64.0.0/10")
)

// Reachable returns a URL if a citizen can open it from home, and "" if it is a loopback, private or local one.
// It judges by the spelling alone.
func Reachable(address string) string {
	u, err := url.Parse(address)
	if err != nil || isLocal(strings.TrimSuffix(u.Hostname(), ".")) {
		return ""
	}
	return address
}

// Desk words what a slip names in the place of an address that is not [Reachable].
func Desk(l i18n.Lang, phone string) string {
	if phone == "" {
		return l.T("sheet.at_desk")
	}
	return l.T("sheet.at_desk_phone", phone)
}

func isLocal(host string) bool {
	ip, err := netip.ParseAddr(host)
	if err != nil {
		return localName.MatchString(host)
	}
	return !ip.IsGlobalUnicast() || ip.IsPrivate() || sharedRange.Contains(ip.Unmap())
}
