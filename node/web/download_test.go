package web

import (
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"motcua/node/web/site"
)

func (b *browser) getRange(bytes, tag string) *browser {
	b.t.Helper()
	r, err := http.NewRequestWithContext(b.t.Context(), http.MethodGet, b.base+b.path, nil)
	must(b.t, err)
	r.Header.Set("Range", "bytes="+bytes)
	r.Header.Set("If-Range", tag)
	return b.do(r)
}

func TestADownloadGoesOn(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[commune].registered(t, "hai")
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + file(t, hai, "")).fill("/accept")
	p.carry()
	desk, mine, away := xa.path, "/vi/dossiers/H32.22327-261125-0001", hai.at(p.nodes[island])
	for _, c := range []struct {
		b          *browser
		page, link string
	}{
		{hai, mine, "/files/"}, {away, mine, "/files/"}, {xa, desk, "/files/"}, {xa, "/vi/desk/figures", "/table"},
		{hai, mine, "/evidence"}, {away, mine, "/whole"}, {xa, desk, "/whole"},
	} {
		b := c.b.get(c.page).link(c.link)
		whole, tag := b.body, b.header.Get("ETag")
		p.later(time.Minute)
		for _, r := range []struct {
			bytes, tag string
			status     int
			want       string
		}{
			{"7-", tag, http.StatusPartialContent, whole[7:]},
			{"3-5", "", http.StatusPartialContent, whole[3:6]},
			{"7-", `"another"`, http.StatusOK, whole},
			{"7-8,1-2", tag, http.StatusOK, whole},
		} {
			if b.getRange(r.bytes, r.tag); b.status != r.status || b.body != r.want || tag == "" {
				t.Errorf("%s, bytes %s: status %d, %d of %d bytes", b.path, r.bytes, b.status, len(b.body), len(r.want))
			}
		}
	}
	p.later(site.DownloadLife)
	if xa.getRange("7-", ""); xa.status != http.StatusOK || len(unzipped(t, xa.body)) != 2 {
		t.Errorf("a part of a file that was made anew: status %d", xa.status)
	}
	xa.loseSession().getRange("7-", "").sees("Đăng nhập")
}

// hungUp is a visitor who has gone: each write fails as package net has it.
type hungUp struct{ http.ResponseWriter }

func (hungUp) Write([]byte) (int, error) {
	visitor := &net.TCPAddr{IP: net.IPv4(203, 0, 113, 7), Port: 51234}
	return 0, &net.OpError{Op: "write", Net: "tcp", Addr: visitor, Err: net.ErrClosed}
}

func TestABrokenDownloadLogsNoAddress(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	xa := n.officer(t, "xa").get("/vi/desk/submissions/" + file(t, n.registered(t, "hai"), "")).fill("/accept")
	pages, err := p.pagesOf(n)
	must(t, err)
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		pages.ServeHTTP(hungUp{w}, r)
	}))
	if res, err := xa.client.Get(srv.URL + xa.link("/whole").path); err == nil {
		res.Body.Close()
	}
	srv.Close()
	if log := p.log.String(); !strings.Contains(log, "download broken off") || strings.Contains(log, "203.0.113.7") {
		t.Error(log)
	}
}
