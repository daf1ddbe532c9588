// Package browser reads pages and fills in their forms, as a browser without scripts does. Tests, the simulator and
// the benchmarks use it. It lies below testdata so that node and cmd can both import it, and none of its names is
// promised. Its tests are in cmd/browser_test.go, because go test ./... leaves this folder out.
package browser

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
)

// A Page is the answer to a request. It is not safe for concurrent use.
type Page struct {
	URL    *url.URL // after all redirects
	Status int
	Header http.Header
	Body   string

	root Element
}

// Load sends a request and reads the whole answer, whatever its status. The client keeps the cookies, and decides
// which redirects are followed.
func Load(client *http.Client, r *http.Request) (*Page, error) {
	answer, err := client.Do(r)
	if err != nil {
		return nil, err // it names the request
	}
	defer answer.Body.Close()

	body, err := io.ReadAll(answer.Body)
	if err != nil {
		return nil, fmt.Errorf("read the answer to %s %s: %w", r.Method, r.URL.Path, err)
	}
	return &Page{URL: answer.Request.URL, Status: answer.StatusCode, Header: answer.Header, Body: string(body)}, nil
}

// Root returns the whole document, which is empty unless the answer is HTML. The first call parses the body.
func (p *Page) Root() Element {
	if p.root.node == nil {
		markup := ""
		if strings.HasPrefix(p.Header.Get("Content-Type"), "text/html") {
			markup = p.Body
		}
		p.root = parse(markup)
	}
	return p.root
}

// Main returns the main part of the page, or all of a page without one.
func (p *Page) Main() Element {
	for main := range p.Root().All("main") {
		return main
	}
	return p.Root()
}
