package simulator_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"runtime/debug"
	"strings"
	"testing"
	"testing/synctest"

	"motcua/directory"
	"motcua/node/office"
	node "motcua/node/server"
	"motcua/node/server/handler"
	"motcua/node/server/https"
)

// portalOf founds the province with one office, and returns the handler that its listener serves.
func (w *world) portalOf(code directory.OfficeCode) (portal http.Handler) {
	w.offices = []directory.OfficeCode{code}
	w.configure = func(m *machine, c *node.Config) {
		c.HTTP = w.net.ListenTCP(m.addr)
		c.Pages = func(o *office.Office, n *node.Server) (http.Handler, error) {
			pages, err := handler.WithoutReading()(o, n)
			portal = https.WithHealth(pages, func(context.Context) bool { return true })
			return pages, err
		}
	}
	w.found()
	<-w.machines[string(code)].node.Ready()
	return portal
}

// fromSearch is the request of a browser that has searched, and has cookies of the portal and of others.
func fromSearch(path string) *http.Request {
	r := httptest.NewRequest(http.MethodGet, path, nil)
	r.Header.Set("Accept", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8")
	r.Header.Set("Accept-Encoding", "gzip, deflate, br, zstd")
	r.Header.Set("Cookie", "_ga=GA1.1.1034.1763; motcua-browser=5f0c")
	r.Header.Set("Referer", "http://"+r.Host+path[:len("/vi")]+"/search?q=mai+tang")
	return r
}

// pageRecorder takes one answer after another. Like a server, it gives each an empty header.
type pageRecorder struct {
	header http.Header
	status int
	body   bytes.Buffer
	first  *byte // where the first bytes of the body were in the node's memory
}

func (p *pageRecorder) Header() http.Header    { return p.header }
func (p *pageRecorder) WriteHeader(status int) { p.status = status }

func (p *pageRecorder) Write(b []byte) (int, error) {
	if p.first == nil {
		p.first = &b[0]
	}
	return p.body.Write(b)
}

func (p *pageRecorder) ask(h http.Handler, r *http.Request) {
	p.header, p.status, p.first = http.Header{}, http.StatusOK, nil
	p.body.Reset()
	h.ServeHTTP(p, r)
}

func (p *pageRecorder) text() (string, error) {
	z, err := gzip.NewReader(&p.body)
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(z)
	return string(text), err
}

// The counts are the means of both languages. Virtual time stands still, so nothing else allocates.
func TestCountsOfAPage(t *testing.T) {
	inWorld(t, "2026-11-24", func(w *world) {
		portal := w.portalOf(dienAn)
		synctest.Wait()
		defer debug.SetGCPercent(debug.SetGCPercent(-1)) // a collection empties the pools of buffers

		cached, uncached := 0, 0
		for _, path := range []string{"/vi/procedures/" + funeral, "/en/procedures/" + funeral} {
			cached += w.allocationsOf(portal, fromSearch(path), true)
			uncached += w.allocationsOf(portal, fromSearch(path+"?visit=1"), false)
		}
		t.Logf("count cached-page-allocations %d", cached/2)
		t.Logf("count uncached-page-allocations %d", uncached/2)
	})
}

// allocationsOf counts what one request for the funeral's page allocates, and checks the answer.
func (w *world) allocationsOf(portal http.Handler, r *http.Request, wantCached bool) int {
	var page pageRecorder
	page.ask(portal, r)
	first := page.first
	count := testing.AllocsPerRun(50, func() { page.ask(portal, r) })

	if cached := page.first == first; cached != wantCached {
		w.t.Errorf("%s: sent from the same memory = %t, want %t", r.URL, cached, wantCached)
	}
	if page.status != http.StatusOK {
		w.t.Errorf("%s: status = %d, want 200", r.URL, page.status)
	}

	text, err := page.text()
	w.fatal(err)
	for _, want := range []string{funeral, "24/11/2026", `/search?q=mai&#43;tang"`, "</html>"} {
		if !strings.Contains(text, want) {
			w.t.Errorf("%s lacks %q", r.URL, want)
		}
	}
	return int(count)
}
