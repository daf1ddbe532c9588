package enrol

import (
	"cmp"
	"net"
	"net/netip"
	"net/url"
	"strings"
)

// StartCommand returns the command that serves a data folder at the ports of the answers.
func (a Answers) StartCommand(dir string) string {
	if strings.ContainsAny(dir, " &'();") {
		dir = `"` + dir + `"` // as both sh and the prompt of Windows read it
	}
	host, addrPort, _ := net.SplitHostPort(a.Addr)
	line := "motcua node serve --data " + dir + " --listen " + listenAt(host, cmp.Or(addrPort, port))
	portal, err := url.Parse(a.Portal)
	if err != nil || portal.Host == "" {
		return line
	}
	if portal.Scheme == "http" {
		return line + " --http " + listenAt(portal.Hostname(), cmp.Or(portal.Port(), "80"))
	}
	line += " --https " + listenAt(portal.Hostname(), cmp.Or(portal.Port(), "443"))
	if cmp.Or(portal.Port(), "443") == "443" {
		line += " --redirect " + listenAt(portal.Hostname(), "80")
	}
	return line
}

// listenAt names all addresses of the machine, because the host may be that of a router. Loopback stays loopback.
func listenAt(host, port string) string {
	if ip, _ := netip.ParseAddr(host); !ip.IsLoopback() && host != "localhost" {
		host = ""
	}
	return net.JoinHostPort(host, port)
}

// FitService tells whether the answers name the ports on which the installed service listens.
func (a Answers) FitService() bool {
	portal, err := url.Parse(a.Portal)
	return strings.HasSuffix(a.Addr, ":"+port) &&
		err == nil && portal.Scheme != "http" && cmp.Or(portal.Port(), "443") == "443"
}
