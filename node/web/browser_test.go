package web

import (
	"cmp"
	"html"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	webclient "motcua/node/testkit/browser"
)

// browser is a person with a browser that runs no script: it follows links and fills in the forms that pages show.
type browser struct {
	t      *testing.T
	base   string
	client *http.Client
	path   string // of the page shown
	status int
	header http.Header
	body   string
	forms  []formSeen
	links  []string
	around int // so many links stand before the main part
	mended int // forms that it has filled in
}

// formSeen is a form of the page shown.
type formSeen struct {
	action    string
	post      bool
	multipart bool
	values    url.Values
	file      string   // the control of a draft's document; "" stands for the control "file"
	afterFile []string // the controls that stand behind the first for a file
}

func (n *node) browser(t *testing.T) *browser {
	jar, err := cookiejar.New(nil)
	must(t, err)
	return &browser{t: t, base: n.url, client: &http.Client{Jar: jar}}
}

// at is the same browser at another node: cookies know hosts, not ports, so the session goes along.
func (b *browser) at(n *node) *browser {
	return &browser{t: b.t, base: n.url, client: b.client}
}

func (b *browser) do(r *http.Request) *browser {
	b.t.Helper()
	page, err := webclient.Load(b.client, r)
	must(b.t, err)

	b.path = page.URL.RequestURI()
	b.status = page.Status
	b.header = page.Header
	b.body = page.Body
	b.read(page.Root())
	return b
}

func (b *browser) get(path string) *browser {
	b.t.Helper()
	r, err := http.NewRequestWithContext(b.t.Context(), http.MethodGet, b.base+path, nil)
	must(b.t, err)
	return b.do(r)
}

// read collects forms and links.
func (b *browser) read(page webclient.Element) {
	b.forms, b.links, b.around = nil, nil, 0
	for e := range page.All("main", "a", "form") {
		switch e.Tag() {
		case "main":
			b.around = len(b.links)
		case "a":
			b.links = append(b.links, e.Get("href"))
		case "form":
			b.forms = append(b.forms, newFormSeen(e.AsForm()))
		}
	}
}

func newFormSeen(f webclient.Form) formSeen {
	seen := formSeen{action: f.Action, post: f.Posts, multipart: f.Multipart, values: f.Values, afterFile: f.AfterFile}
	isDocument := func(control string) bool { return strings.HasPrefix(control, "file-") }
	if i := slices.IndexFunc(f.FileControls, isDocument); i >= 0 {
		seen.file = f.FileControls[i]
	}
	return seen
}

func (b *browser) last() *formSeen { return &b.forms[len(b.forms)-1] }

// form finds the POST form whose action ends so.
func (b *browser) form(action string) formSeen {
	b.t.Helper()
	for _, f := range b.forms {
		if f.post && strings.HasSuffix(f.action, action) {
			return f
		}
	}
	b.t.Fatalf("%s (%d) has no form %s: %s", b.path, b.status, action, b.text())
	return formSeen{}
}

// fill sends a form with some values typed.
func (b *browser) fill(action string, typed ...string) *browser {
	b.t.Helper()
	return b.send(b.form(action), "", nil, typed...)
}

// attach sends a form with a file.
func (b *browser) attach(f formSeen, name string, file []byte, typed ...string) *browser {
	b.t.Helper()
	return b.send(f, name, file, typed...)
}

func (b *browser) send(f formSeen, name string, file []byte, typed ...string) *browser {
	b.t.Helper()
	form := webclient.Form{Action: f.action, Multipart: f.multipart, Values: f.values, AfterFile: f.afterFile}
	form.Fill(typed...)

	chosen := webclient.File{Control: cmp.Or(f.file, "file"), Name: name, Content: file}
	r, err := form.Request(b.t.Context(), b.base, chosen)
	must(b.t, err)
	return b.do(r)
}

// sees fails unless the page says all of it, with the status 200.
func (b *browser) sees(words ...string) *browser {
	b.t.Helper()
	if b.status != http.StatusOK {
		b.t.Fatalf("%s: status %d: %s", b.path, b.status, b.text())
	}
	return b.says(words...)
}

func (b *browser) says(words ...string) *browser {
	b.t.Helper()
	text := sync.OnceValue(b.text)
	for _, w := range words {
		if !strings.Contains(text(), w) {
			b.t.Fatalf("%s (%d) does not say %q: %s", b.path, b.status, w, text())
		}
	}
	return b
}

// text is what the page says, without marks.
func (b *browser) text() string { return html.UnescapeString(webclient.Text(b.body)) }

// link follows the first link whose address contains part. The page's own links come before those around it.
func (b *browser) link(part string) *browser {
	b.t.Helper()
	for _, l := range slices.Concat(b.links[b.around:], b.links[:b.around]) {
		if strings.Contains(l, part) {
			return b.get(l)
		}
	}
	b.t.Fatalf("%s has no link to %s: %v", b.path, part, b.links)
	return b
}

func (b *browser) isAt(path string) *browser {
	b.t.Helper()
	if !strings.HasPrefix(b.path, path) {
		b.t.Fatalf("at %s, want %s: %s", b.path, path, b.text())
	}
	return b
}
