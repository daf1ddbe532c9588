package site

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/node/web/ui"
)

// shownPages holds the pages that have answered browsers' posts, such as a form with a mistake. A browser may not
// store our pages, so it could neither go back to such a page nor reload it. It is redirected, and gets the page by a
// GET. Only that browser gets it, and only while the same person is signed in and the desk is not locked. A page
// with a secret is served once.
type shownPages struct {
	auth *Auth

	mu    sync.Mutex
	pages []*shownPage // oldest first
	bytes int
}

type shownPage struct {
	id, browser, reader string
	until               time.Time
	fetched, secret     bool

	status int
	header http.Header
	body   []byte
}

const (
	shownParam    = "_shown"
	browserCookie = "motcua-browser" // signing out deletes it

	shownLife        = 30 * time.Minute
	visitorShownLife = 3 * time.Minute // who is not signed in cannot sign out
	maxShownBytes    = 16 << 20
)

// answersBrowsersPost reports whether a page would stand in a browser's history as the answer to a post.
func answersBrowsersPost(c *Request, status int, p ui.Page) bool {
	posted := c.R.Method == http.MethodPost || c.showsResent()
	navigates := strings.Contains(c.R.Header.Get("Accept"), "application/xhtml+xml") // no program or script says so
	leadsOn := c.W.Header().Get("Refresh") != ""
	reloadRetries := status >= http.StatusTooManyRequests && !ui.Wrong(p)
	return posted && navigates && !leadsOn && !reloadRetries
}

// showsSecret reports whether a page has a secret: one that was just made, or one that its form has sent.
func showsSecret(c *Request) bool {
	resetsByCode := c.R.PostForm.Has("code") && c.R.PostForm.Has("new")
	return c.ShowsSecret || resetsByCode || c.R.PostForm.Has("secret")
}

// redirect holds a page whose headers are set, and leads the browser to it.
func (s *shownPages) redirect(c *Request, status int, body []byte) {
	header := c.W.Header()
	name := NewOnce()
	p := &shownPage{
		id: PathOf(c) + "?" + name, browser: browserOf(c), reader: s.readerOf(c), until: c.Now().Add(shownLife),
		status: status, header: header.Clone(), body: body, secret: showsSecret(c),
	}
	p.header.Del("Set-Cookie")
	if p.reader == "" || p.secret {
		p.until = c.Now().Add(visitorShownLife)
	}
	if p.browser == "" {
		p.browser = NewOnce()
		http.SetCookie(c.W, c.NewCookie(browserCookie, p.browser, 0))
	}
	s.add(p, c.Now())

	query := c.R.URL.Query()
	query.Set(shownParam, name)
	header.Del("Content-Encoding")
	header.Del("Content-Length")
	http.Redirect(c.W, c.R, c.R.URL.EscapedPath()+"?"+query.Encode(), http.StatusSeeOther)
}

func (s *shownPages) add(p *shownPage, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.bytes += len(p.body)
	s.pages = slices.DeleteFunc(s.pages, func(old *shownPage) bool {
		goes := s.bytes > maxShownBytes || now.After(old.until)
		if goes {
			s.bytes -= len(old.body)
		}
		return goes
	})
	s.pages = append(s.pages, p)
}

// serve sends the page that the address names. If that is gone or somebody else's, it leads to the form's own page.
func (s *shownPages) serve(c *Request) error {
	in, ok := s.auth.Session(c)
	letsIn := slices.Contains([]string{UnlockPath, "/desk/sign-in", "/desk/reset"}, PathOf(c))
	if ok && !letsIn && s.auth.Locked(c, in) {
		return c.SendToSignIn(UnlockPath)
	}

	query := c.R.URL.Query()
	p := s.fetch(PathOf(c)+"?"+query.Get(shownParam), browserOf(c), s.readerOf(c), c.Now())
	if p == nil {
		query.Del(shownParam)
		return c.Redirect(strings.TrimSuffix(c.Unsent.pageOf(c)+"?"+query.Encode(), "?"))
	}

	maps.Copy(c.W.Header(), p.header.Clone())
	c.W.WriteHeader(p.status)
	c.W.Write(p.body)
	return nil
}

func (s *shownPages) fetch(id, browser, reader string, now time.Time) *shownPage {
	s.mu.Lock()
	defer s.mu.Unlock()

	i := slices.IndexFunc(s.pages, func(p *shownPage) bool { return p.id == id && !now.After(p.until) })
	if i < 0 {
		return nil
	}

	p := s.pages[i]
	isOwn := p.browser == browser && p.reader == reader
	takesNoCookies := !p.fetched && browser == "" && p.reader == ""
	if !isOwn && !takesNoCookies {
		return nil
	}
	p.fetched = true
	if p.secret {
		s.pages = slices.Delete(s.pages, i, i+1)
		s.bytes -= len(p.body)
	}
	return p
}

// readerOf names the guest and the account whose sessions have not ended. It is "" for a visitor.
func (s *shownPages) readerOf(c *Request) (reader string) {
	if guest, ok := s.auth.Guest(c); ok {
		reader = string(guest.ID)
	}
	if in, ok := s.auth.Session(c); ok && !s.auth.hasEnded(in) {
		reader += "/" + string(in.Account)
	}
	return reader
}

func browserOf(c *Request) string {
	browser := c.Cookie(browserCookie)
	if len(browser) > MaxOnce {
		return ""
	}
	return strings.Clone(browser)
}
