package server

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"net/url"
	"slices"

	"motcua/directory/health"
	"motcua/directory/provision"
	"motcua/directory/settings"
	"motcua/node/mail"
	"motcua/node/office"
	"motcua/node/office/config"
	"motcua/node/server/https"
	"motcua/replication/transfer"
	"motcua/replication/transport"
)

// HTTPS is how a node serves it by itself. The caller closes the listeners.
type HTTPS struct {
	// TLS and Redirect are the ports 443 and 80. Without the first, browsers come only through the province.
	TLS, Redirect net.Listener
	Problems      []string // why a port could not be had
	// ACME is an authority in place of the province's choice, or "none". Certificate is https.Config.File.
	ACME, Certificate string
	Account           string // see https.Config
	Proxied           bool   // see https.Config
}

// common returns the province's settings with the office's choice of ACME, and when to ask again.
func (n *folder) common() (settings.Settings, <-chan struct{}) {
	changed := n.replica.Watch()
	s := settings.In(n.replica.Annex(settings.Annex, n.today()))
	switch h := n.cfg.HTTPS; {
	case h == nil, h.ACME == "":
	case h.ACME == config.None:
		s.ACME = settings.ACME{}
	default:
		s.ACME = settings.ACME{URL: h.ACME}
	}
	return s, changed
}

// openSetup puts the settings in force.
func (n *folder) openSetup(
	l *transport.Transport, o *office.Office, c *transfer.Service, post *mail.Post,
) (*config.Service, error) {
	s := &config.Service{
		Dir: n.cfg.Dir, Office: n.enrolment.Office, Common: n.common, Ask: n.province(l).Ask, Log: n.log,
		UseLimits:  c.SetLimits,
		UseNotices: func(s mail.Settings) { post.Set(s); o.Notifier.Wake() },
	}
	return s, s.Load()
}

// openHTTPS reads the certificates. It returns nil where the node does not serve HTTPS itself.
func (n *folder) openHTTPS(l *transport.Transport) (*https.Keeper, error) {
	host := settings.Host(n.enrolment.Portal)
	if n.cfg.HTTPS == nil || host == "" {
		return nil, nil
	}

	hosted := hostOf(n.cfg.Dir)
	return https.Open(https.Config{
		Dir: n.path("https"), Host: host, File: cmp.Or(n.cfg.HTTPS.Certificate, hosted.Certificate), Settings: n.common,
		Province: n.province(l).Ask, Addresses: net.InterfaceAddrs, Now: n.cfg.Now, Log: n.log,
		Account: n.cfg.HTTPS.Account, Aliases: hosted.Aliases[n.enrolment.Office], Proxied: n.cfg.HTTPS.Proxied,
	})
}

func (n *folder) province(l *transport.Transport) provision.Client {
	return provision.Client{Link: l, Servers: n.servers}
}

// entrances are the listeners of browsers, each with what it serves.
func entrances(n *Server, pages http.Handler) map[net.Listener]http.Handler {
	all := map[net.Listener]http.Handler{n.cfg.HTTP: pages}
	if n.cfg.Phones != nil {
		all[n.cfg.Phones] = n.cfg.PhonePages(pages)
	}
	switch h := n.cfg.HTTPS; {
	case n.https != nil:
		passage := https.NewPassage()
		n.link.Handle(provision.PagesProtocol, transport.Known,
			func(ctx context.Context, from transport.Caller, s *transport.Stream) {
				if slices.Contains(n.servers(), from.Peer.Name) {
					passage.Take(ctx, s)
				}
			})
		all[n.https.Listener(passage)], all[h.Redirect] = pages, n.https.Redirect(n.enrolment.Portal)
		if h.TLS != nil {
			all[n.https.Listener(h.TLS)] = n.https.RedirectAliases(n.enrolment.Portal, pages)
		}
	case h != nil:
		if h.TLS != nil {
			h.TLS.Close() // a browser that tries HTTPS first must not wait
		}
		if all[h.Redirect] = http.NotFoundHandler(); h.Redirect != nil && isPortal(h.Redirect, n.enrolment.Portal) {
			all[h.Redirect] = pages
		}
	}
	delete(all, nil)
	return all
}

// isPortal tells whether the office has chosen plain HTTP at the port of a listener.
func isPortal(l net.Listener, portal string) bool {
	_, port, _ := net.SplitHostPort(l.Addr().String())
	u, err := url.Parse(portal)
	return err == nil && u.Scheme == "http" && cmp.Or(u.Port(), "80") == port
}

// httpsStatus is nil where the node does not serve HTTPS itself.
func httpsStatus(n *parts) *https.Status {
	if n.https == nil {
		return nil
	}
	s := n.https.Status()
	s.Problems = append(s.Problems, n.cfg.HTTPS.Problems...)
	return &s
}

func pulseOfHTTPS(n *parts, p *health.Pulse) {
	if s := httpsStatus(n); s != nil && s.Source != https.FromProxy {
		p.HTTPS = &health.HTTPS{Ends: unix(s.Ends), Late: s.Late}
	}
}
