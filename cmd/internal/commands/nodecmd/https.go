package nodecmd

import (
	"log/slog"
	"net"
	"net/netip"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/host"
	"motcua/directory/settings"
	"motcua/node/office/config"
	"motcua/node/server"
)

// addProxyFlags returns a function that reads which proxies a node believes.
func addProxyFlags(c *cli.Command) func() ([]netip.Prefix, error) {
	list := serving.EnvFlag(c, "trusted-proxies", host.ProxiesVariable, host.ProxiesHelp)
	local := c.Flags.Bool("behind-proxy", false, "trust a reverse proxy on this machine too")

	return func() ([]netip.Prefix, error) {
		proxies, err := host.ParseProxies(*list)
		if err != nil {
			return nil, cli.Usagef("--trusted-proxies: %v", err)
		}
		if *local {
			proxies = append(proxies, netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128"))
		}
		return proxies, nil
	}
}

type httpsFlags struct{ at, redirect, acme, certificate, hosted *string }

func addHTTPSFlags(c *cli.Command) httpsFlags {
	return httpsFlags{
		serving.EnvFlag(c, "https", "MOTCUA_HTTPS",
			"TCP `host:port` for HTTPS, with certificates that the node gets itself"),
		serving.EnvFlag(c, "redirect", "MOTCUA_REDIRECT", "with --https: `host:port` where plain HTTP leads to the portal"),
		serving.EnvFlag(c, "acme", "MOTCUA_ACME", "`URL` of an ACME authority in place of the province's choice, or none"),
		serving.EnvFlag(c, "certificate", "MOTCUA_CERTIFICATE", "PEM `file` with the office's own certificate and its key"),
		c.Flags.String("hosted", "", "`path` at which motcua host serve hands browsers over, in place of --https"),
	}
}

// open opens the ports; it returns nil without --https. A port that is taken is no reason to close the counter.
func (f httpsFlags) open(log *slog.Logger) (h *server.HTTPS, closeAll func(), err error) {
	switch {
	case *f.at+*f.hosted == "" && *f.acme+*f.certificate != "":
		return nil, nil, cli.Usagef("node serve: --acme and --certificate need --https")
	case *f.at+*f.hosted == "":
		return nil, func() {}, nil
	case *f.acme != "" && *f.acme != config.None && settings.Host(*f.acme) == "":
		return nil, nil, cli.Usagef("node serve: --acme: want the https address of the authority's directory, or none")
	}
	for _, addr := range []string{*f.at, *f.redirect} {
		if _, _, err := net.SplitHostPort(addr); addr != "" && err != nil {
			return nil, nil, cli.Usagef("node serve: %q: want HOST:PORT or :PORT, as in --https :443 --redirect :80", addr)
		}
	}
	h = &server.HTTPS{ACME: *f.acme, Certificate: *f.certificate}
	if *f.hosted != "" {
		h.Account = host.AccountKey(*f.hosted)
		h.TLS, h.Redirect, err = host.Browsers(*f.hosted)
		return h, func() { h.TLS.Close(); h.Redirect.Close() }, err
	}
	var open []net.Listener
	listen := func(addr string) net.Listener {
		l, err := serving.ListenForBrowsers(addr, log)
		if err != nil {
			h.Problems = append(h.Problems, err.Error())
		} else if l != nil {
			open = append(open, l)
		}
		return l
	}
	h.TLS, h.Redirect = listen(*f.at), listen(*f.redirect)
	return h, func() {
		for _, l := range open {
			l.Close()
		}
	}, nil
}
