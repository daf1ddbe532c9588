package server

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/http"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/common"
	"motcua/directory/gateway"
	"motcua/directory/health"
	"motcua/node/https"
	"motcua/node/notice"
	"motcua/node/setup"
	"motcua/replication/link"
)

// HTTPS is how a node serves it by itself. The caller closes the listeners.
type HTTPS struct {
	// TLS and Redirect are the ports 443 and 80. Without the first, browsers come only through the province.
	TLS, Redirect net.Listener
	Problems      []string // why a port could not be had
	// ACME is an authority in place of the province's choice, or "none". Certificate is https.Config.File.
	ACME, Certificate string
}

// common returns the province's settings with the office's choice of ACME, and when to ask again.
func (n *parts) common() (common.Settings, <-chan struct{}) {
	changed := n.replica.Watch()
	s := common.In(n.replica.Annex(common.Annex, directory.DateOf(n.cfg.Now())))
	switch h := n.cfg.HTTPS; {
	case h == nil, h.ACME == "":
	case h.ACME == setup.None:
		s.ACME = common.ACME{}
	default:
		s.ACME = common.ACME{URL: h.ACME}
	}
	return s, changed
}

// openSetup puts the settings in force, and reads the certificates.
func openSetup(n *Server) (err error) {
	province := gateway.Client{Link: n.link, Servers: n.servers}
	n.post.Up = n.link.Line
	n.setup = &setup.Setup{
		Dir: n.cfg.Dir, Office: n.enrolment.Office, Common: n.common, Ask: province.Ask, Log: n.log,
		UseLimits:  n.courier.SetLimits,
		UseNotices: func(s notice.Settings) { n.post.Set(s); n.office.Notifier.Wake() },
	}
	if host := common.Host(n.enrolment.Portal); n.cfg.HTTPS != nil && host != "" {
		n.https, err = https.Open(https.Config{
			Dir: n.path("https"), Host: host, File: n.cfg.HTTPS.Certificate, Settings: n.common,
			Province: province.Ask, Addresses: net.InterfaceAddrs, Now: n.cfg.Now, Log: n.log,
		})
	}
	return errors.Join(err, n.setup.Load())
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
		n.link.Handle(gateway.PagesProtocol, link.Known, func(ctx context.Context, from link.Caller, s *link.Stream) {
			if slices.Contains(n.servers(), from.Peer.Name) {
				passage.Take(ctx, s)
			}
		})
		all[n.https.Listener(passage)], all[h.Redirect] = pages, n.https.Redirect(n.enrolment.Portal)
		if h.TLS != nil {
			all[n.https.Listener(h.TLS)] = pages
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
	if s := httpsStatus(n); s != nil {
		p.HTTPS = &health.HTTPS{Ends: unix(s.Ends), Late: s.Late}
	}
}
