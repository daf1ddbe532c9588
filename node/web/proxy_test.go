package web

import (
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"motcua/node/web/middleware"
)

// proxy is a reverse proxy's way to a node: it adds where each request comes from, and notes the cookies that are set.
type proxy struct {
	from    string
	cookies []*http.Cookie
}

func (p *proxy) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("X-Forwarded-For", p.from)
	r.Header.Set("X-Forwarded-Proto", "https")
	res, err := http.DefaultTransport.RoundTrip(r)
	if err == nil {
		p.cookies = append(p.cookies, res.Cookies()...)
	}
	return res, err
}

// TestBehindAProxy: one guesser does not slow down everybody behind the proxy, and cookies keep to encrypted lines.
func TestBehindAProxy(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	n := p.nodes[commune]
	n.registered(t, "hai")
	h, err := p.pagesOf(n)
	must(t, err)
	srv := httptest.NewServer(middleware.BehindProxy(h, slog.Default()))
	defer srv.Close()
	signIn := func(from, guess string) (*browser, *proxy) {
		way := &proxy{from: from}
		b := &browser{t: t, base: srv.URL, client: &http.Client{Transport: way}}
		return b.get("/vi/sign-in").fill("/sign-in", "login", "hai", "password", guess), way
	}
	for range 5 {
		b, _ := signIn("203.0.113.7", "sai mật khẩu này")
		b.says("không đúng")
	}
	slow, _ := signIn("203.0.113.7", password)
	slow.says("Quá nhiều lần thử")
	_, way := signIn("203.0.113.8", password) // it gets a session, its voucher, and the mark of its browser
	isPlain := func(c *http.Cookie) bool { return !c.Secure || c.Value == "" }
	if len(way.cookies) != 3 || slices.ContainsFunc(way.cookies, isPlain) {
		t.Errorf("from another address: %v", way.cookies)
	}
}

// TestQuestionsComeAtAPace: who asks for one code after the other is slowed, before the directory is asked, and nobody
// else.
func TestQuestionsComeAtAPace(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	h, err := p.pagesOf(p.nodes[commune])
	must(t, err)
	srv := httptest.NewServer(middleware.BehindProxy(h, slog.Default()))
	defer srv.Close()
	ask := func(from string, i int) *browser {
		b := &browser{t: t, base: srv.URL, client: &http.Client{Transport: &proxy{from: from}}}
		return b.get("/vi/track").fill("/track", "code", fmt.Sprintf("H32.22327-261124-%04d", i), "last", "0000")
	}
	i := 0
	for i = 1; i < 100; i++ {
		if strings.Contains(ask("203.0.113.7", i).text(), "Quá nhiều lần thử") {
			break
		}
	}
	if i < 20 || i == 100 {
		t.Errorf("slowed at question %d", i)
	}
	ask("203.0.113.8", 1).says("Không có hồ sơ nào khớp")
}
