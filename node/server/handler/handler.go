// Package handler wires the HTTP handler of a node: its pages and its API.
package handler

import (
	"net/http"
	"net/netip"

	"motcua/directory"
	"motcua/node/catalogue/finder"
	"motcua/node/office"
	"motcua/node/server"
	"motcua/node/web"
	"motcua/node/web/api"
	"motcua/node/web/middleware"
	"motcua/node/web/site"
)

// Of makes the pages of a node, reached through some reverse proxies or by browsers themselves.
func Of(proxies []netip.Prefix) func(*office.Office, *server.Server) (http.Handler, error) {
	return pages(proxies, true)
}

// WithoutReading is [Of] for a node that reads no scans, because it shares its machine with many others.
func WithoutReading() func(*office.Office, *server.Server) (http.Handler, error) {
	return pages(nil, false)
}

func pages(proxies []netip.Prefix, reads bool) func(*office.Office, *server.Server) (http.Handler, error) {
	return func(o *office.Office, n *server.Server) (http.Handler, error) {
		t := n.Replica()
		found := finder.New(t, o.Log)
		node := site.Node{Edition: t, Offices: t, Procedures: t, Finder: found, Signer: n, Line: n, Sticks: n, Jobs: n}
		if reads {
			node.OCR = n
		}
		h, err := web.New(o, node)
		h = api.New(o, searchOf(found), h)
		if err == nil && len(proxies) > 0 {
			h = middleware.TrustProxies(h, proxies, o.Log)
		}
		return h, err
	}
}

// searchOf finds procedures for programs. They get only what fits, and their searches are not counted.
func searchOf(f *finder.Finder) api.Search {
	return func(on directory.Date, words, field string) []directory.Procedure {
		if r := f.At(on).Search(words, field); !r.Near {
			return r.Procedures
		}
		return nil
	}
}
