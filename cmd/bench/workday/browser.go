package workday

import (
	"context"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"slices"
	"strings"
	"time"

	"motcua/node/base/httpclient"
	webclient "motcua/node/testkit/browser"
)

// browser is one person at one portal. After an error it does nothing more.
type browser struct {
	client *http.Client
	portal string

	page *webclient.Page // that it shows; empty after a request without an answer
	path string          // of that page
	err  error

	waited func(Request) // is told of each request; may be nil
}

func (o *Office) newBrowser() *browser {
	jar, _ := cookiejar.New(nil) // it has no error
	options := httpclient.Options{
		Timeout: time.Minute, Redirects: true, Cookies: jar, Connections: httpclient.Connections{Direct: true},
		Transport: o.Transport,
	}
	return &browser{portal: o.Portal, client: options.Client(), page: &webclient.Page{}}
}

// load times a request, and fails if it is refused or leads to the sign-in page.
func (b *browser) load(r *http.Request) error {
	began := time.Now()
	page, err := webclient.Load(b.client, r)
	if err != nil {
		b.page = &webclient.Page{}
		return err
	}
	if b.waited != nil {
		b.waited(Request{routeOf(r.Method, r.URL.Path), time.Since(began)})
	}

	b.page = page
	b.path = page.URL.Path
	signedOut := strings.HasSuffix(b.path, "/sign-in") && b.path != r.URL.RequestURI()
	if page.Status != http.StatusOK || signedOut {
		return fmt.Errorf("%s %s: %d %s: %.300s", r.Method, r.URL, page.Status, http.StatusText(page.Status), b.text())
	}
	return nil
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

// text is what the page says from its main part on, or all of an answer without one.
func (b *browser) text() string {
	main := max(strings.Index(b.page.Body, "<main"), 0)
	return webclient.Text(b.page.Body[main:])
}

func (b *browser) open(ctx context.Context, path string) {
	if b.err != nil {
		return
	}

	r, err := http.NewRequestWithContext(ctx, http.MethodGet, b.portal+path, nil)
	if err != nil {
		b.page = &webclient.Page{}
		b.err = err
		return
	}
	b.err = b.load(r)
}

// finds opens a page, and tells whether it is there yet.
func (b *browser) finds(ctx context.Context, path string) bool {
	if b.err != nil {
		return false
	}

	b.open(ctx, path)
	if b.page.Status == http.StatusNotFound || b.page.Status == http.StatusConflict {
		b.err = nil
	}
	return b.page.Status == http.StatusOK
}

// submit sends the page's form that posts to an address. The address may add a query to the form's own, as a button
// does.
func (b *browser) submit(ctx context.Context, action string, typed []string, files ...webclient.File) error {
	bare, _, _ := strings.Cut(action, "?")
	forms := b.page.Root().Forms()
	i := slices.IndexFunc(forms, func(f webclient.Form) bool { return f.Action == action || f.Action == bare })
	if i < 0 {
		return fmt.Errorf("%s%s has no form for %s: %.300s", b.portal, b.path, action, b.text())
	}

	form := forms[i]
	if len(files) > 0 && !form.Multipart {
		return fmt.Errorf("%s%s takes no file for %s", b.portal, b.path, action)
	}
	form.Action = action
	form.Fill(typed...)

	r, err := form.Request(ctx, b.portal, files...)
	if err != nil {
		return err
	}
	return b.load(r)
}

// send sends a form of the page, with pairs of names and values typed in.
func (b *browser) send(ctx context.Context, action string, typed ...string) {
	if b.err == nil {
		b.err = b.submit(ctx, action, typed)
	}
}

// upload is like send, with a file in a control.
func (b *browser) upload(ctx context.Context, action, control string, file []byte, typed ...string) {
	if b.err == nil {
		b.err = b.submit(ctx, action, typed, webclient.File{Control: control, Name: "giay-to.pdf", Content: file})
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
