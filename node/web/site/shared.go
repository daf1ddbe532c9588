package site

import (
	"bytes"
	"cmp"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Shared mounts a GET page of the portal that is the same for all visitors, and serves it from the [pageCache].
//
// The cached page is rendered for a request without cookie, referrer, query, host and address, so it can hold nothing
// of a visitor. Whoever is signed in, has a notice waiting or sends a query gets a page of their own instead.
//
// The handler does not run for most visits, so it must have no effect. It may read the edition, the store and the
// time. It names any other source by [Request.ValidWhile].
func (h *Host) Shared(path string, serve Handler) {
	h.Portal("GET "+path, func(c *Request) error {
		if c.R.URL.RawQuery != "" && onlyTracks(c.R.URL.RawQuery) {
			c.R.URL = &url.URL{Path: c.R.URL.Path, RawPath: c.R.URL.RawPath}
		}
		personal := h.Auth.Greet(c) || c.Notice() != "" || c.showsResent()
		if personal || !isCacheable(c.R) {
			return serve(c)
		}
		if h.cache.serve(c.W, c.R) {
			return nil
		}

		page, err := h.renderShared(c, serve)
		if err != nil {
			return err
		}
		h.cache.put(keyOf(c.R), page)
		page.write(c.W, c.R)
		return nil
	})
}

// isCacheable reports whether a request asks for the form of a page that the cache holds.
func isCacheable(r *http.Request) bool {
	plainAddress := r.URL.RawPath == "" && onlyTracks(r.URL.RawQuery)
	return r.Method == http.MethodGet && plainAddress && Zips(r)
}

// onlyTracks reports whether a query has nothing but what social networks and search engines add to links.
func onlyTracks(query string) bool {
	for parameter := range strings.SplitSeq(query, "&") {
		switch name, _, _ := strings.Cut(parameter, "="); name {
		case "", "fbclid", "gclid", "gidzl", "zarsrc":
		default:
			if !strings.HasPrefix(name, "utm_") {
				return false
			}
		}
	}
	return true
}

// mayBePersonal reports whether a request may bear a citizen's session, a guest's visit or a notice.
func mayBePersonal(r *http.Request) bool {
	return mentionsCookie(r, CitizenCookie) || mentionsCookie(r, guestCookiePrefix) || mentionsCookie(r, noticeCookie)
}

// mentionsCookie is false only if the request has no cookie whose name begins with prefix. It parses none.
func mentionsCookie(r *http.Request, prefix string) bool {
	for _, line := range r.Header["Cookie"] {
		if strings.Contains(line, prefix) {
			return true
		}
	}
	return false
}

// renderShared runs a handler for nobody in particular, with the time and the connection of the present stamp.
func (h *Host) renderShared(visitor *Request, serve Handler) (*sharedPage, error) {
	r := visitor.R.WithContext(visitor.R.Context()) // the copy keeps the values of the path
	r.URL = &url.URL{Path: r.URL.Path}
	r.Header = http.Header{}
	r.Host, r.RemoteAddr, r.RequestURI = "", "", ""

	answer := &recorder{header: http.Header{"Cache-Control": {"no-store"}}, status: http.StatusOK}
	setSecurityHeaders(answer.header, r)

	page := &sharedPage{stamp: h.stamp()}
	c := h.newRequest(answer, r, visitor.Lang, ui.Portal)
	c.Now = func() time.Time { return page.stamp.minute }
	c.Clock = visitor.Clock
	c.shared = page
	if err := serve(c); err != nil {
		return nil, err
	}

	page.fill(answer)
	return page, nil
}

// recorder takes an answer that is not sent yet.
type recorder struct {
	bytes.Buffer
	header http.Header
	status int
}

func (r *recorder) Header() http.Header    { return r.header }
func (r *recorder) WriteHeader(status int) { r.status = status }

// ValidWhile ties a cached page to a source that is neither the edition, the store nor the time. Each visit asks
// holds, which must be quick and must not use the request.
func (c *Request) ValidWhile(holds func() bool) {
	if c.shared != nil {
		c.shared.conditions = append(c.shared.conditions, holds)
	}
}

// backLink is the rule by which a page links to the one before it.
type backLink struct {
	lang     i18n.Lang
	fallback string
	prefixes []string
}

// backLinkGap stands for the back link in a page that is rendered for the cache.
const backLinkGap = "/_back"

// BackLink is [CameFrom] with a path to fall back on. A [Host.Shared] page may have it in one href.
func BackLink(c *Request, fallback string, prefixes ...string) string {
	link := backLink{c.Lang, c.Base() + fallback, prefixes}
	if c.shared == nil {
		return link.address(c.R)
	}

	c.shared.back = link
	return backLinkGap
}

func (b backLink) address(r *http.Request) string {
	return cmp.Or(CameFrom(&Request{R: r, Lang: b.lang}, b.prefixes...), b.fallback)
}
