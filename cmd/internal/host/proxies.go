package host

import (
	"fmt"
	"net/netip"
	"strings"
)

// The flag --trusted-proxies has one help text in all commands, and a variable for the units.
const (
	ProxiesHelp     = "`addresses` and networks of the reverse proxies, separated by commas, or none"
	ProxiesVariable = "MOTCUA_TRUSTED_PROXIES"
)

// shortestPrefix keeps the whole Internet from being named as a proxy: any visitor could then choose an address.
const shortestPrefix = 7

// ParseProxies reads the value of --trusted-proxies. Both "" and "none" name no proxy.
func ParseProxies(list string) (proxies []netip.Prefix, _ error) {
	if list == "none" {
		return nil, nil
	}

	for text := range strings.FieldsSeq(strings.ReplaceAll(list, ",", " ")) {
		network, _ := netip.ParsePrefix(text) // an invalid one has -1 bits
		if a, err := netip.ParseAddr(text); err == nil && !a.IsUnspecified() {
			network = netip.PrefixFrom(a, a.BitLen())
		}
		if network.Bits() < shortestPrefix || network.Addr().Is4In6() || strings.Contains(text, "%") {
			return nil, fmt.Errorf("%q: want the proxy's own address or network, as in 10.0.0.5 or 10.0.0.0/28", text)
		}
		proxies = append(proxies, network.Masked())
	}
	return proxies, nil
}
