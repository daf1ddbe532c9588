package bench

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"

	"motcua/node/base/httpclient"
)

// site is a web server as its visitors see it.
type site struct {
	base   string
	client *http.Client
	close  func() error // of a copy
}

func newSite(base string) *site {
	return &site{base: base, client: loadClient(portalVisitors)}
}

// loadClient keeps a connection for each of so many callers.
func loadClient(callers int) *http.Client {
	return httpclient.Options{Redirects: true,
		Connections: httpclient.Connections{Direct: true, MaxIdle: callers}}.Client()
}

// browserHeader is what a phone's Chrome sends with a click, with a cookie of the portal and two of its domain.
func browserHeader() http.Header {
	return http.Header{
		"Accept":          {"text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,*/*;q=0.8"},
		"Accept-Encoding": {"gzip, deflate, br, zstd"},
		"Accept-Language": {"vi-VN,vi;q=0.9,en-US;q=0.8,en;q=0.7"},
		"Cookie":          {"_ga=GA1.1.1034522.1763971200; lang=vi; motcua-browser=5f0c9a7e41d2b8363c1e70a4d95b2f68"},
		"Sec-Fetch-Dest":  {"document"},
		"Sec-Fetch-Mode":  {"navigate"},
		"Sec-Fetch-Site":  {"same-origin"},
		"User-Agent": {
			"Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36",
		},
	}
}

// get returns a page as it comes, compressed. From is the address of the page before, "" for none.
func (s *site) get(ctx context.Context, path, from string) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, s.base+path, nil)
	if err != nil {
		return nil, err
	}
	r.Header = browserHeader()
	if from != "" {
		r.Header.Set("Referer", from)
	}

	answer, err := s.client.Do(r)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK || answer.Header.Get("Content-Encoding") != "gzip" || answer.ContentLength < 0 {
		return nil, fmt.Errorf("GET %s: %s, or no compressed page", r.URL, answer.Status)
	}
	body := make([]byte, answer.ContentLength)
	_, err = io.ReadFull(answer.Body, body)
	return body, err
}

// visits go through some pages in turn. Each comes from another search, to which its page links back. Uncached visits
// have a query of their own, which the page repeats in its links: the node renders each.
func (s *site) visits(paths []string, uncached bool) Op {
	return func(ctx context.Context, visitor int, n uint64) error {
		path := paths[(visitor*len(paths)/portalVisitors+int(n))%len(paths)]
		from := fmt.Sprintf("%s%s/search?q=%d+%d", s.base, path[:len("/vi")], visitor, n)
		if uncached {
			path += fmt.Sprintf("?visit=%d-%d", visitor, n)
		}

		_, err := s.get(ctx, path, from)
		return err
	}
}

// copyOfSite serves some pages of a site from memory. Close it.
func copyOfSite(ctx context.Context, of *site, paths []string) (_ *site, err error) {
	pages := map[string][]byte{}
	for _, path := range paths {
		if pages[path], err = of.get(ctx, path, ""); err != nil {
			return nil, err
		}
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, h := pages[r.URL.Path], w.Header()
		h.Set("Content-Type", "text/html; charset=utf-8")
		h.Set("Content-Encoding", "gzip")
		h.Set("Content-Length", strconv.Itoa(len(body)))
		w.Write(body)
	})}
	go server.Serve(l)
	s := newSite("http://" + l.Addr().String())
	s.close = server.Close
	return s, nil
}
