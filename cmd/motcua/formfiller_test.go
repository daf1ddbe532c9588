//go:build e2e

package main

import (
	"cmp"
	"crypto/rand"
	"net/http"
	"net/http/cookiejar"
	"slices"
	"strings"
	"testing"
	"time"

	webclient "motcua/node/testkit/browser"
)

// A formFiller is somebody at the Vietnamese pages of a node of either version.
type formFiller struct {
	t      *testing.T
	client *http.Client
	portal string

	path   string // of the page shown
	status int
	page   webclient.Element // its main part
}

func newFormFiller(t *testing.T, addr string) *formFiller {
	jar, _ := cookiejar.New(nil) // it has no error
	client := &http.Client{Jar: jar, Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true}}
	return &formFiller{t: t, client: client, portal: "http://" + addr}
}

func (b *formFiller) fail(why string) {
	b.t.Fatalf("%s%s (%d) %s: %.2000s", b.portal, b.path, b.status, why, b.page.Text())
}

func (b *formFiller) load(r *http.Request) {
	page, err := webclient.Load(b.client, r)
	noError(b.t, err)

	b.path = page.URL.Path
	b.status = page.Status
	b.page = page.Main()
	if b.status >= http.StatusInternalServerError {
		b.fail("has an error")
	}
}

func (b *formFiller) finds(path string) bool {
	address := b.portal + "/vi" + strings.TrimPrefix(path, "/vi")
	r, err := http.NewRequestWithContext(b.t.Context(), http.MethodGet, address, nil)
	noError(b.t, err)
	b.load(r)
	return b.status == http.StatusOK
}

func (b *formFiller) get(path string) *formFiller {
	if !b.finds(path) {
		b.fail("does not open")
	}
	return b
}

// awaitWords opens a page until it is there and has some words.
func (b *formFiller) awaitWords(path, words string) *formFiller {
	deadline := time.Now().Add(patience)
	for !b.finds(path) || !strings.Contains(b.page.Text(), words) {
		if time.Now().After(deadline) {
			b.fail("never says " + words)
		}
		time.Sleep(200 * time.Millisecond)
	}
	return b
}

// linkBeside returns the dossier's address in the row of a list that has a code.
func (b *formFiller) linkBeside(code string) string {
	for row := range b.page.All("tr") {
		if links := row.Addresses("a", "href", "/dossiers/"); len(links) > 0 && strings.Contains(row.Text(), code) {
			address, _, _ := strings.Cut(links[0], "?")
			return address
		}
	}
	b.fail("has no row for " + code)
	return ""
}

func (b *formFiller) form(action string) webclient.Form {
	f, found := b.page.FindForm(action)
	if !found {
		b.fail("has no form for " + action)
	}
	return f
}

// fill sends a form with pairs of names and values typed in, and answers what the page objects to.
func (b *formFiller) fill(action string, typed ...string) *formFiller {
	for range 8 {
		f := b.form(action)
		f.Fill(typed...)
		for _, link := range b.objections() {
			control := strings.TrimPrefix(link.Get("href"), "#f-")
			f.Values.Set(control, plausibleAnswer(control, f.Choices[control]))
		}
		b.send(f, "giay-to.pdf", "%PDF-1.7\n1 0 obj\n<<>>\nendobj\n%"+rand.Text()+"\n")
		if b.status == http.StatusOK && len(b.objections()) == 0 {
			return b
		}
	}
	b.fail("refuses " + action)
	return b
}

// objections are the links from the errors above a form to its controls.
func (b *formFiller) objections() []webclient.Element {
	for box := range b.page.All("div") {
		if box.Get("class") == "errors" {
			return slices.Collect(box.All("a"))
		}
	}
	return nil
}

func plausibleAnswer(control string, choices []string) string {
	byLastWord := map[string]string{
		"born": "01/01/1990", "sex": "female", "ethnicity": "Kinh", "nationality": "Việt Nam", "commune": "22651",
		"identity": "056190009999", "phone": "0905009999", "issued": "15/04/2021", "day": "15/04/2021",
		"serial": "CS 990001", "area": "90", "copies": "1", "number": "12", "sheet": "7", "way": "cash",
	}
	answer := byLastWord[control[strings.LastIndexAny(control, ".-_")+1:]]
	if len(choices) > 0 && !slices.Contains(choices, answer) {
		return choices[0]
	}
	return cmp.Or(answer, "Theo hồ sơ")
}

// send attaches a file wherever the page takes one.
func (b *formFiller) send(f webclient.Form, fileName, content string) {
	var files []webclient.File
	for _, control := range b.page.Addresses("input", "name", "file") {
		files = append(files, webclient.File{Control: control, Name: fileName, Content: []byte(content)})
	}

	r, err := f.Request(b.t.Context(), b.portal, files...)
	noError(b.t, err)
	b.load(r)
}
