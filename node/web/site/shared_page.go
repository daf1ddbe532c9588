package site

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"strconv"
	"strings"
)

// sharedPage is an answer that all visitors get, each with their own back link. Once filled, it does not change.
type sharedPage struct {
	stamp      stamp
	conditions []func() bool // see [Request.ValidWhile]
	back       backLink

	status   int
	header   http.Header
	body     gappedGzip
	reusable bool
}

// fill takes the handler's answer. Only a page without a cookie and a form's token may serve a second visitor.
func (p *sharedPage) fill(answer *recorder) {
	html := answer.Bytes()
	singleUse := answer.header["Set-Cookie"] != nil || bytes.Contains(html, []byte(`name="once"`))
	p.reusable = answer.status == http.StatusOK && !singleUse

	p.status, p.header = answer.status, answer.header
	p.header.Set("Content-Encoding", "gzip")

	const href = `href="`
	if i := bytes.Index(html, []byte(href+backLinkGap+`"`)); i >= 0 {
		p.body = zipAround(html[:i+len(href)], html[i+len(href+backLinkGap):])
	} else {
		p.body = gappedGzip{head: bytes.Clone(Zipped(html))}
	}
}

// pageOverhead is about what a page takes beside its body, in bytes. Most of it is the header.
const pageOverhead = 1500

func (p *sharedPage) size() int { return cap(p.body.head) + cap(p.body.tail) + pageOverhead }

func (p *sharedPage) isValid(now stamp) bool {
	if p.stamp != now {
		return false
	}

	for _, holds := range p.conditions {
		if !holds() {
			return false
		}
	}
	return true
}

func (p *sharedPage) write(w http.ResponseWriter, r *http.Request) {
	var link, trailer []byte
	if p.body.tail != nil {
		link, trailer = p.body.fill(escapeHref(p.back.address(r)))
	}
	parts := [...][]byte{p.body.head, link, p.body.tail, trailer}

	header := w.Header()
	maps.Copy(header, p.header)
	header["Content-Length"] = []string{strconv.Itoa(len(p.body.head) + len(link) + len(p.body.tail) + len(trailer))}
	w.WriteHeader(p.status)
	for _, part := range parts {
		w.Write(part)
	}
}

// escapeHref writes a local address as html/template does in a quoted href.
func escapeHref(address string) []byte {
	isHex := func(i int) bool {
		return i < len(address) && strings.IndexByte("0123456789abcdefABCDEF", address[i]) >= 0
	}

	out := make([]byte, 0, 2*len(address))
	for i, c := range []byte(address) {
		alphanumeric := 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9'
		switch {
		case c == '&':
			out = append(out, "&amp;"...)
		case c == '+':
			out = append(out, "&#43;"...)
		case alphanumeric, strings.IndexByte("!#$*,/:;=?@[]-._~", c) >= 0, c == '%' && isHex(i+1) && isHex(i+2):
			out = append(out, c)
		default:
			out = fmt.Appendf(out, "%%%02x", c)
		}
	}
	return out
}
