package province_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/htmlpage"
	"motcua/directory"
)

// A browser is somebody at the Vietnamese pages of one office. Its move passes where a page does not offer what it
// looks for, and the story fails where a page has an internal error.
type browser struct {
	t      *turn
	office directory.OfficeCode
	client *http.Client

	url    *url.URL // of the page shown
	status int
	body   string
	page   htmlpage.Element
}

// guest is somebody who has not signed in.
func (t *turn) guest(code directory.OfficeCode) *browser {
	if !t.isOn(code) {
		t.pass("%s is off", code)
	}
	t.visits++
	from := fmt.Sprintf("10.1.%d.%d:1", t.visits/250%250, 1+t.visits%250)
	jar, _ := cookiejar.New(nil) // it has no error
	return &browser{
		t: t, office: code, url: &url.URL{Scheme: "http", Host: t.machines[string(code)].addr},
		client: &http.Client{Jar: jar, Timeout: 2 * time.Minute, Transport: t.transportFrom(from)},
	}
}

func (s *simulation) transportFrom(addr string) *http.Transport {
	dial := s.lan.DialTCP(addr)
	return &http.Transport{
		DialContext:        func(ctx context.Context, _, to string) (net.Conn, error) { return dial(ctx, to) },
		DisableKeepAlives:  true,
		DisableCompression: true,
	}
}

// desk is a member of staff who has just signed in.
func (t *turn) desk(code directory.OfficeCode, p post) *browser {
	return t.guest(code).signIn("motcua-desk-"+string(code), p.at(code).ID)
}

// portal is a citizen who has just signed in.
func (t *turn) portal(code directory.OfficeCode, p *person) *browser {
	return t.guest(code).signIn("motcua-citizen", p.ID)
}

// signIn takes a session from the node, because hashing passwords would take most of a story's time.
func (b *browser) signIn(cookie string, id directory.AccountID) *browser {
	n := b.t.machines[string(b.office)].node
	a, err := n.Office().Accounts.Account(b.t.t.Context(), id)
	if err != nil {
		b.t.pass("%s cannot sign in at %s: %v", id, b.office, err)
	}
	token, err := n.Issue(a)
	b.t.fatal(err)
	if a.SecondFactor() {
		session, err := n.Session(token)
		b.t.fatal(err)
		token, err = n.Prove(session)
		b.t.fatal(err)
	}
	b.client.Jar.SetCookies(b.url, []*http.Cookie{{Name: cookie, Value: token, Path: "/"}})
	return b
}

// lostCodes stand above every page of the desk after a loss. They are not what the page is about.
var lostCodes = regexp.MustCompile(`(?:,? <span class="code">[^<]*</span>)+(?: …)?( <a href="/vi/desk/data">)`)

// request sends anything to an address, with pairs of header names and values.
func (b *browser) request(method, address string, body []byte, header ...string) *browser {
	to, err := b.url.Parse(address)
	b.t.fatal(err)
	r, err := http.NewRequestWithContext(b.t.t.Context(), method, to.String(), bytes.NewReader(body))
	b.t.fatal(err)
	for pair := range slices.Chunk(header, 2) {
		r.Header.Set(pair[0], pair[1])
	}
	b.t.touched[b.office] = true
	answer, err := b.client.Do(r)
	if err != nil {
		b.t.fail("%s does not answer: %v", b.office, err)
	}
	defer answer.Body.Close()
	read, err := io.ReadAll(answer.Body)
	b.t.fatal(err)
	b.url, b.status, b.body, b.page = answer.Request.URL, answer.StatusCode, string(read), htmlpage.Parse("")
	if strings.HasPrefix(answer.Header.Get("Content-Type"), "text/html") {
		b.page = htmlpage.Parse(lostCodes.ReplaceAllString(b.body, "$1"))
	}
	if os.Getenv("MOTCUA_TEST_PAGES") != "" {
		fmt.Printf("%s: %s %s\n", b.t.name, method, address)
		fmt.Printf("\t%d %s %s\n\t%v\n", b.status, b.url, b.text(), b.page.Main().Forms())
	}
	if b.status == http.StatusInternalServerError {
		b.t.fail("%s %s: %v", method, address, b)
	}
	if method == http.MethodPost { // some rows last only until the next click
		b.t.fatal(b.t.reach.noteTables(b.t.node(b.office)))
	}
	return b
}

// get opens a page, such as "/desk/list".
func (b *browser) get(path string) *browser {
	return b.request(http.MethodGet, "/vi"+strings.TrimPrefix(path, "/vi"), nil)
}

// links are the addresses in the page's main part that contain some text.
func (b *browser) links(part string) []string { return b.page.Main().Addresses("a", "href", part) }

// link follows the first of [browser.links].
func (b *browser) link(part string) *browser {
	found := b.links(part)
	if len(found) == 0 {
		b.t.pass("no link to %s: %v", part, b)
	}
	return b.request(http.MethodGet, found[0], nil)
}

// form is the first in the page's main part whose action contains some text.
func (b *browser) form(action string) htmlpage.Form {
	forms := b.page.Main().Forms()
	i := slices.IndexFunc(forms, func(f htmlpage.Form) bool { return strings.Contains(f.Action, action) })
	if i < 0 {
		b.t.pass("no form for %s: %v", action, b)
	}
	return forms[i]
}

// fill sends a form of the page, with pairs of names and values typed in.
func (b *browser) fill(action string, typed ...string) *browser {
	return b.send(b.form(action), nil, typed...)
}

// An upload is a file in a control of a form.
type upload struct {
	control, name string
	content       []byte
}

// send sends a form, which may be that of an earlier page. The file may be nil.
func (b *browser) send(f htmlpage.Form, file *upload, typed ...string) *browser {
	for pair := range slices.Chunk(typed, 2) {
		f.Values.Set(pair[0], pair[1])
	}
	if !f.Multipart {
		const plain = "application/x-www-form-urlencoded"
		return b.request(http.MethodPost, f.Action, []byte(f.Values.Encode()), "Content-Type", plain)
	}
	var body bytes.Buffer // writing to it cannot fail
	w := multipart.NewWriter(&body)
	for name, values := range f.Values {
		for _, v := range values {
			w.WriteField(name, v)
		}
	}
	if file != nil {
		part, _ := w.CreateFormFile(file.control, file.name)
		part.Write(file.content)
	}
	w.Close()
	return b.request(http.MethodPost, f.Action, body.Bytes(), "Content-Type", w.FormDataContentType())
}

// text is what the page's main part says.
func (b *browser) text() string { return b.page.Main().Text() }

func (b *browser) says(words string) bool { return strings.Contains(b.text(), words) }

// find returns the first group of a pattern in the page's text, "" if it is not there.
func (b *browser) find(pattern string) string {
	if found := regexp.MustCompile(pattern).FindStringSubmatch(b.text()); found != nil {
		return found[1]
	}
	return ""
}

// refused tells whether the page says no, or asks to sign in or to confirm the time.
func (b *browser) refused() bool {
	return b.status >= http.StatusBadRequest || strings.HasSuffix(b.url.Path, "/sign-in") ||
		strings.HasSuffix(b.url.Path, clockPage) || strings.Contains(b.body, `id="errors-title"`)
}

// ok passes if the page is a refusal.
func (b *browser) ok() *browser {
	if b.refused() {
		b.t.pass("refused: %v", b)
	}
	return b
}

// shows fails the story unless the page is no refusal, and says all of the words.
func (b *browser) shows(words ...string) *browser {
	if b.refused() || slices.ContainsFunc(words, func(w string) bool { return !b.says(w) }) {
		b.t.fail("%s %s (%d) does not show %q: %.2000s", b.office, b.url.RequestURI(), b.status, words, b.text())
	}
	return b
}

func (b *browser) String() string {
	return fmt.Sprintf("%s %s (%d) %.300s", b.office, b.url.RequestURI(), b.status, b.text())
}
