package pilot

import (
	"net"
	"syscall"
)

// isLeased tells whether this machine has an IPv4 address for a limited time, as DHCP gives it.
func isLeased(address string) bool {
	const flagsAt = 2 // in struct ifaddrmsg, see rtnetlink(7)

	table, _ := syscall.NetlinkRIB(syscall.RTM_GETADDR, syscall.AF_INET) // without it, nobody is warned
	messages, _ := syscall.ParseNetlinkMessage(table)
	for _, m := range messages {
		attributes, _ := syscall.ParseNetlinkRouteAttr(&m)
		for _, a := range attributes {
			if a.Attr.Type == syscall.IFA_LOCAL && net.IP(a.Value).String() == address {
				return m.Data[flagsAt]&syscall.IFA_F_PERMANENT == 0
			}
		}
	}
	return false
}
