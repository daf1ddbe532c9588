package web

import (
	"cmp"
	"compress/gzip"
	"crypto/rand"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/node/testkit/officetest"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// pageVisit is a request for a page of the public.
type pageVisit struct {
	path, referrer, cookies, host string
	secure, plain                 bool // over TLS; without compression
}

func (v pageVisit) at(pages http.Handler) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodGet, v.path, nil)
	r.Host = cmp.Or(v.host, r.Host)
	r.Header.Set("Referer", v.referrer)
	r.Header.Set("Cookie", v.cookies)
	if !v.plain {
		r.Header.Set("Accept-Encoding", "gzip, deflate, br")
	}
	if v.secure {
		r.TLS = new(tls.ConnectionState)
	}

	w := httptest.NewRecorder()
	pages.ServeHTTP(w, r)
	return w
}

// pageText returns the text of a compressed answer. It checks the checksum and both lengths.
func pageText(t *testing.T, w *httptest.ResponseRecorder) string {
	t.Helper()
	if got, want := w.Header().Get("Content-Length"), fmt.Sprint(w.Body.Len()); got != want {
		t.Fatalf("Content-Length = %s, want %s", got, want)
	}

	z, err := gzip.NewReader(strings.NewReader(w.Body.String()))
	must(t, err)
	text, err := io.ReadAll(z)
	must(t, err)
	return string(text)
}

// sharedTrial is a site with one shared page, /trial/{name}.
type sharedTrial struct {
	http.Handler
	p       *province
	renders int
}

func newSharedTrial(t *testing.T, page func(*site.Request) ui.Page) *sharedTrial {
	s := &sharedTrial{p: provinceOf(t, allOffices(), commune)}
	n := s.p.nodes[commune]
	h := officetest.MustOf(site.NewHost(n.Office, n.tables(nil)))
	h.Shared("/trial/{name}", func(c *site.Request) error {
		s.renders++
		return c.Show(page(c))
	})
	s.Handler = h.Handler()
	return s
}

// rendersFor tells whether a visit runs the handler.
func (s *sharedTrial) rendersFor(v pageVisit) bool {
	before := s.renders
	v.at(s)
	return s.renders > before
}

func TestAFinishedPageIsMadeOnceAMinute(t *testing.T) {
	t.Parallel()
	s := newSharedTrial(t, func(*site.Request) ui.Page { return ui.Board{} })
	s.p.setClock(s.p.clock().Truncate(time.Minute))

	for _, step := range []struct {
		what    string
		change  func()
		renders bool
	}{
		{"the first visit", func() {}, true},
		{"59 seconds", func() { s.p.later(59 * time.Second) }, false},
		{"an edition", func() { s.p.publish(func() {}) }, true},
		{"no change", func() {}, false},
		{"the next minute", func() { s.p.later(time.Second) }, true},
	} {
		step.change()
		if got := s.rendersFor(pageVisit{path: "/vi/trial/a"}); got != step.renders {
			t.Errorf("rendered after %s = %t, want %t", step.what, got, step.renders)
		}
	}
}

func TestVisitorsShareAPageThatHasNothingOfThem(t *testing.T) {
	t.Parallel()
	s := newSharedTrial(t, func(c *site.Request) ui.Page {
		return ui.Board{Heading: fmt.Sprint(c.R.Header, c.R.Host, c.R.URL, c.R.RequestURI, c.R.RemoteAddr)}
	})

	first := pageVisit{path: "/vi/trial/a?fbclid=mine", referrer: "/vi/mine", cookies: "mine=1", host: "mine"}
	if text := pageText(t, first.at(s)); strings.Contains(text, "mine") || strings.Contains(text, "192.0.2.1") {
		t.Errorf("the page has something of its first visitor: %s", text)
	}

	for i := range 1500 { // more than the cache has room for
		madeUp := fmt.Sprint("x", i)
		pageVisit{path: "/vi/trial/a?" + madeUp}.at(s)
		cookies := []string{"", site.CitizenCookie, "motcua-guest-" + string(commune), "motcua-done"}
		v := pageVisit{
			path: "/vi/trial/a?utm_source=" + madeUp, referrer: "/vi/search?q=" + madeUp, host: madeUp,
			cookies: "_ga=1; " + cookies[i%len(cookies)] + "=" + madeUp,
		}
		if s.rendersFor(v) {
			t.Fatalf("%+v is rendered", v)
		}
	}

	if other := (pageVisit{path: "/vi/trial/b"}); !s.rendersFor(other) || s.rendersFor(other) {
		t.Error("made-up requests have filled the cache")
	}
}

func TestTheBackLinkOfACachedPageIsEscapedAsByATemplate(t *testing.T) {
	t.Parallel()
	s := newSharedTrial(t, func(c *site.Request) ui.Page { return ui.Board{Back: site.BackLink(c, "/", "/search")} })

	queries := []string{"%", "%2", "%2f", "%2G", strings.Repeat("&", 480), strings.Repeat("a", 600)}
	for c := range 256 {
		queries = append(queries, string([]byte{'a', byte(c), 'z'}))
	}
	for _, query := range queries {
		v := pageVisit{path: "/vi/trial/a", referrer: "/vi/search?q=" + query}
		got := pageText(t, v.at(s))
		v.plain = true
		if want := v.at(s).Body.String(); got != want {
			t.Fatalf("from %q:\n%s\nwant\n%s", v.referrer, got, want)
		}
	}

	if v := (pageVisit{path: "/vi/trial/a", referrer: "/vi/search?q=b"}); !strings.Contains(pageText(t, v.at(s)), "q=b") {
		t.Error("the page has no back link")
	}
}

func TestAPageWithATokenOrACookieIsNotShared(t *testing.T) {
	t.Parallel()
	s := newSharedTrial(t, func(c *site.Request) ui.Page {
		if c.R.PathValue("name") == "token" {
			return ui.Ask{Once: site.NewOnce()}
		}
		c.SetNotice("/vi/", "kept")
		return ui.Board{}
	})

	for _, v := range []pageVisit{{path: "/vi/trial/token"}, {path: "/vi/trial/cookie"}} {
		if v.at(s); !s.rendersFor(v) {
			t.Errorf("%s is served twice", v.path)
		}
	}
}

func TestAFullCacheKeepsItsPages(t *testing.T) {
	t.Parallel()
	const pages, limit = 24, 4 << 20
	var large strings.Builder
	for large.Len() < 400<<10 {
		large.WriteString(rand.Text())
	}
	s := newSharedTrial(t, func(*site.Request) ui.Page { return ui.Board{Answer: large.String()} })
	visit := func(i int) pageVisit { return pageVisit{path: fmt.Sprint("/vi/trial/", i)} }

	sizes := make([]int, pages)
	for i := range sizes {
		sizes[i] = visit(i).at(s).Body.Len()
	}
	cached := 0
	for i := 0; i < pages && !s.rendersFor(visit(i)); i++ {
		cached += sizes[i]
	}

	if cached > limit || cached < limit/2 {
		t.Errorf("bytes of the first pages that are cached = %d, want nearly %d", cached, limit)
	}
	if !s.rendersFor(visit(pages - 1)) {
		t.Error("the last page is cached")
	}
}

func TestAFinishedPageFollowsTheLineAndTheClock(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	b, path := p.nodes[commune].browser(t), "/vi/procedures/1.001776"
	morning := b.get(path).sees("25/11/2026").body
	p.setLine(commune, false)
	if b.get(path).sees("đang gián đoạn"); b.status != 200 {
		t.Fatal(b.status)
	}
	p.setLine(commune, true)
	if b.get(path).body != morning {
		t.Error("with the line back the page is another")
	}
	p.later(24 * time.Hour)
	b.get(path).sees("26/11/2026")
}

func TestAFinishedPageFollowsItsFormAndLanguage(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	b, path := n.browser(t), "/procedures/"+birthCode
	b.get("/vi" + path).omits("Bên nữ; Bên nam")
	marriage, _ := p.full.Procedure("1.000894")
	changed := slices.Clone(p.full.Procedures)
	for i := range changed {
		changed[i].Form = marriage.Form
	}
	p.publish(func() { p.full.Procedures = changed })
	b.get("/vi" + path).sees("Bên nữ; Bên nam")
	b.get("/en" + path).sees("Several people")
}
