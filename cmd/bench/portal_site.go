package bench

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"

	"motcua/node/https"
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
	return https.ClientOptions{Redirects: true, Connections: https.Connections{Direct: true, MaxIdle: callers}}.Client()
}

// get returns a page as it comes, compressed. From is the address of the page before, "" for none.
func (s *site) get(ctx context.Context, path, from string) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, s.base+path, nil)
	if err != nil {
		return nil, err
	}
	if r.Header.Set("Accept-Encoding", "gzip"); from != "" {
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

// visits go through some pages in turn. A page links back to the search that has led to it: where each visit comes
// from another, no two pages are the same.
func (s *site) visits(paths []string, searched bool) Op {
	return func(ctx context.Context, visitor int, n uint64) error {
		path, from := paths[(visitor*len(paths)/portalVisitors+int(n))%len(paths)], ""
		if searched {
			from = fmt.Sprintf("%s%s/search?q=%d+%d", s.base, path[:len("/vi")], visitor, n)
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
