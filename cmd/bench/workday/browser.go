package workday

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"time"

	"motcua/node/https"
)

// browser is one person at one portal. After an error it does nothing more.
type browser struct {
	client *http.Client
	portal string

	path, page string // that it shows
	status     int
	err        error

	waited func(Request) // is told of each request; may be nil
}

func (o *Office) newBrowser() *browser {
	jar, _ := cookiejar.New(nil) // it has no error
	options := https.ClientOptions{
		Timeout: time.Minute, Redirects: true, Cookies: jar, Connections: https.Connections{Direct: true},
		Transport: o.Transport,
	}
	return &browser{portal: o.Portal, client: options.Client()}
}

func (b *browser) request(ctx context.Context, method, path, mediaType string, body io.Reader) error {
	b.status = 0
	req, err := http.NewRequestWithContext(ctx, method, b.portal+path, body)
	if err != nil {
		return err
	}
	if body != nil {
		req.Header.Set("Content-Type", mediaType)
	}
	began := time.Now()
	resp, err := b.client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	page, err := io.ReadAll(resp.Body)
	if b.waited != nil {
		b.waited(Request{routeOf(method, req.URL.Path), time.Since(began)})
	}
	b.path, b.page, b.status = resp.Request.URL.Path, string(page), resp.StatusCode
	if err == nil && (b.status != http.StatusOK || strings.HasSuffix(b.path, "/sign-in") && b.path != path) {
		return fmt.Errorf("%s %s: %s: %.300s", method, req.URL, resp.Status, b.text())
	}
	return err
}

// routeOf names a request without the codes and digests in its path.
func routeOf(method, path string) string {
	parts := strings.Split(path, "/")
	for i, part := range parts {
		if strings.ContainsAny(part, "0123456789") {
			parts[i] = "…"
		}
	}
	return method + " " + strings.Join(parts, "/")
}

var tags = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(?s)^.*<main[^>]*>|(<[^>]*>|\s)+`) })

func (b *browser) text() string { return tags().ReplaceAllString(b.page, " ") }

func (b *browser) open(ctx context.Context, path string) {
	if b.err == nil {
		b.err = b.request(ctx, http.MethodGet, path, "", nil)
	}
}

// finds opens a page, and tells whether it is there yet.
func (b *browser) finds(ctx context.Context, path string) bool {
	if b.err != nil {
		return false
	}
	if b.open(ctx, path); b.status == http.StatusNotFound || b.status == http.StatusConflict {
		b.err = nil
	}
	return b.status == http.StatusOK
}

// fill returns the fields of the page's form as a browser would send them, with pairs of names and values typed in.
func (b *browser) fill(action string, typed []string) url.Values {
	values, ok := formOn(b.page, action)
	if !ok && b.err == nil {
		b.err = fmt.Errorf("%s%s has no form for %s: %.300s", b.portal, b.path, action, b.text())
	}
	for i := 0; i < len(typed); i += 2 {
		values.Set(typed[i], typed[i+1])
	}
	return values
}

// send sends a form of the page.
func (b *browser) send(ctx context.Context, action string, typed ...string) {
	if body := strings.NewReader(b.fill(action, typed).Encode()); b.err == nil {
		b.err = b.request(ctx, http.MethodPost, action, "application/x-www-form-urlencoded", body)
	}
}

// upload sends a form of the page that takes a file; nil is none.
func (b *browser) upload(ctx context.Context, action, field string, file []byte, typed ...string) {
	var body bytes.Buffer // writing to it cannot fail
	w := multipart.NewWriter(&body)
	for name, values := range b.fill(action, typed) {
		w.WriteField(name, values[0])
	}
	if file != nil {
		part, _ := w.CreateFormFile(field, "giay-to.pdf")
		part.Write(file)
	}
	if w.Close(); b.err == nil {
		b.err = b.request(ctx, http.MethodPost, action, w.FormDataContentType(), &body)
	}
}

// do opens the page of a form and sends it.
func (b *browser) do(ctx context.Context, path string, typed ...string) {
	b.open(ctx, path)
	b.send(ctx, path, typed...)
}

// between returns what stands after the first start, up to the next end.
func between(s, start, end string) string {
	_, s, _ = strings.Cut(s, start)
	s, _, _ = strings.Cut(s, end)
	return s
}
