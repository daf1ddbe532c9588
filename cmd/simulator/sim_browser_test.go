package simulator_test

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	webclient "motcua/node/testkit/browser"
)

// A browser is somebody at the Vietnamese pages of one office. Its move passes where a page does not offer what it
// looks for, and the story fails where a page has an internal error.
type browser struct {
	t      *turn
	office directory.OfficeCode
	client *http.Client

	officer post // "" outside the desk

	url    *url.URL // of the page shown
	status int
	body   string
	page   *webclient.Page // without lostCodes
	sent   url.Values      // the last form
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
	t.compareNumbers(code)
	b := t.guest(code)
	b.officer = p
	return b.signIn("motcua-desk-"+string(code), p.at(code).ID)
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
	b.t.fatal(n.Office().Accounts.NoteUse(b.t.t.Context(), id)) // a story plays only some of their working days
	token, err := n.Issue(a)
	b.t.fatal(err)
	session, err := n.Session(token)
	b.t.fatal(err)
	if a.SecondFactor() {
		token, err = n.Prove(session)
		b.t.fatal(err)
	}
	b.client.Jar.SetCookies(b.url, []*http.Cookie{
		{Name: cookie, Value: token, Path: "/"},
		{Name: strings.Replace(cookie, "motcua", "motcua-voucher", 1), Value: b.t.voucher(a, session), Path: "/"},
	})
	if n.Office().Accounts.Stale(a) { // a colleague confirms who works on offline
		b.t.fatal(n.Office().Accounts.ConfirmOffline(b.t.t.Context(), id))
	}
	return b
}

// lostCodes stand above every page of the desk after a loss. They are not what the page is about.
var lostCodes = regexp.MustCompile(`(?:,? <span class="code">[^<]*</span>)+(?: …)?` + lossLink)

const lossLink = ` <a href="/vi/desk/data">`

// request sends anything to an address, with pairs of header names and values.
func (b *browser) request(method, address string, body []byte, header ...string) *browser {
	to, err := b.url.Parse(address)
	b.t.fatal(err)
	r, err := http.NewRequestWithContext(b.t.t.Context(), method, to.String(), bytes.NewReader(body))
	b.t.fatal(err)
	for pair := range slices.Chunk(header, 2) {
		r.Header.Set(pair[0], pair[1])
	}
	return b.load(r)
}

// load shows the answer to a request, and records what the request has reached.
func (b *browser) load(r *http.Request) *browser {
	page, err := webclient.Load(b.client, r)
	if b.showAnswer(r, page, err).waitsForColleague() && b.t.confirmAll(b.office) {
		again := r.Clone(r.Context())
		again.Header.Del("Cookie") // the jar adds them
		again.Body, err = r.GetBody()
		b.t.fatal(err)
		page, err = webclient.Load(b.client, again)
		b.showAnswer(again, page, err)
	}
	return b
}

func (b *browser) showAnswer(r *http.Request, page *webclient.Page, err error) *browser {
	b.t.touched[b.office] = true
	if err != nil {
		b.t.fail("%s does not answer: %v", b.office, err)
	}

	b.url = page.URL
	b.status = page.Status
	b.body = page.Body
	b.page = page
	if strings.Contains(page.Body, lossLink) { // the pattern is slow
		page.Body = lostCodes.ReplaceAllString(page.Body, lossLink)
	}

	method, address := r.Method, r.URL.RequestURI()
	if os.Getenv("MOTCUA_TEST_PAGES") != "" {
		fmt.Printf("%s: %s %s\n", b.t.name, method, address)
		fmt.Printf("\t%d %s %s\n\t%v\n", b.status, b.url, b.text(), b.page.Main().Forms())
	}
	if b.status == http.StatusInternalServerError {
		b.t.fail("%s %s: %v", method, address, b)
	}
	if method == http.MethodPost && b.t.reach != nil { // some rows last only until the next click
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
func (b *browser) form(action string) webclient.Form {
	f, found := b.page.Main().FindForm(action)
	if !found {
		b.t.pass("no form for %s: %v", action, b)
	}
	return f
}

// fill sends a form of the page, with pairs of names and values typed in.
func (b *browser) fill(action string, typed ...string) *browser {
	return b.send(b.form(action), nil, typed...)
}

// upload returns a file for a control of a form.
func upload(control, name string, content []byte) *webclient.File {
	return &webclient.File{Control: control, Name: name, Content: content}
}

// send sends a form, which may be that of an earlier page. The file may be nil.
func (b *browser) send(f webclient.Form, file *webclient.File, typed ...string) *browser {
	f.Fill(typed...)
	return b.load(b.postOf(f, file))
}

// postOf returns the request that sends a form.
func (b *browser) postOf(f webclient.Form, file *webclient.File) *http.Request {
	b.sent = maps.Clone(f.Values)
	var files []webclient.File
	if file != nil {
		files = append(files, *file)
	}

	r, err := f.Request(b.t.t.Context(), b.url.String(), files...)
	b.t.fatal(err)
	return r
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
