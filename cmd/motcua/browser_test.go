//go:build e2e

package main

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"motcua/node/testkit/chromium"
)

// A browser drives a real Chromium the way a person does: by what the page says, never by ids or classes.
// Scripts are off unless a test asks for them.
type browser struct {
	*chromium.Tab
	t   *testing.T
	lan bool // it opens the nodes under chromium.LANHost

	scripted  bool // pages run their scripts
	screen    screen
	downloads *http.Client
}

// A screen is a viewport in CSS pixels.
type screen struct {
	name          string
	width, height int64
	touch         bool // the browser also lays pages out as a phone does
}

var (
	desktopScreen = screen{name: "desktop", width: 1280, height: 900}
	narrowScreen  = screen{name: "phone", width: 360, height: 800}
	touchScreen   = screen{name: "phone", width: 360, height: 800, touch: true}
)

func newBrowser(t *testing.T, options ...chromium.Option) *browser {
	t.Helper()
	return browser{t: t, downloads: http.DefaultClient}.inTab(chromium.Start(t, options...))
}

// person returns a browser with cookies of its own: another person at another machine.
func (b *browser) person() *browser {
	b.t.Helper()
	return b.inTab(b.NewPerson())
}

// inTab returns a browser with the same settings, at a desktop.
func (b browser) inTab(tab *chromium.Tab) *browser {
	b.Tab, b.screen = tab, desktopScreen
	b.SetScripts(b.scripted)
	b.resize(b.screen)
	return &b
}

// inSubtest returns the same browser, whose failures end a subtest.
func (b browser) inSubtest(t *testing.T) *browser {
	tab := *b.Tab
	b.Tab, b.t, tab.T = &tab, t, t
	return &b
}

func (b *browser) resize(s screen) {
	b.t.Helper()
	if s.touch {
		b.ResizeAsPhone(s.width, s.height)
	} else {
		b.Resize(s.width, s.height)
	}
}

func (b *browser) eval(js string) string {
	b.t.Helper()
	return b.Eval(js)
}

// text is what a person can read on the page, once that has settled.
func (b *browser) text() string {
	b.t.Helper()
	return b.Text()
}

func (b *browser) open(url string) {
	b.t.Helper()
	if b.lan {
		const host = "//" + chromium.LANHost + ":"
		url = strings.NewReplacer("//127.0.0.1:", host, "//localhost:", host).Replace(url)
	}
	b.Open(url)
	if b.lan && b.eval("String(isSecureContext)") != "false" {
		b.t.Fatalf("the browser trusts %s: that is no name in an office's network", url)
	}
}

// reloadUntil opens a page until it says a phrase: what comes from another office takes a moment.
func (b *browser) reloadUntil(url, phrase string) {
	b.t.Helper()
	b.Until(func() error {
		b.open(url)
		b.unfold()
		return b.says(phrase)
	})
}

// sees waits until the page says every phrase.
func (b *browser) sees(phrases ...string) {
	b.t.Helper()
	b.Until(func() error { return b.says(phrases...) })
}

// says names the first phrase that the page lacks. Case does not count, and line breaks do.
func (b *browser) says(phrases ...string) error {
	b.t.Helper()
	text := strings.ToLower(b.Text())
	for _, phrase := range phrases {
		if !strings.Contains(text, strings.ToLower(phrase)) {
			return fmt.Errorf("the page does not say %q", phrase)
		}
	}
	return nil
}

// unfolds opens all that the page has folded away.
func (b *browser) unfolds() {
	b.t.Helper()
	b.eval(`String(document.querySelectorAll('main details').forEach(d => d.open = true))`)
}

// fill types into the field of a label, replacing what is there.
func (b *browser) fill(label, value string) {
	b.t.Helper()
	field := chromium.Labelled(label)
	b.EvalOn(field, `e.value = ""`)
	b.Focus(field)
	if b.scripted {
		b.Press(value)
	} else {
		b.Type(value) // no script listens for the keys
	}
}

func (b *browser) setValue(selector, value string) {
	b.t.Helper()
	b.EvalOn(chromium.CSS(selector), fmt.Sprintf("e.value = %q", value))
}

// choose ticks the radio button or checkbox of a label.
func (b *browser) choose(label string) {
	b.t.Helper()
	choice := chromium.Labelled(label)
	if b.EvalOn(choice, "e.checked") != "true" {
		b.Click(choice)
	}
	b.Await(choice.Find + ".checked")
}

// attach picks a file for the field of a label.
func (b *browser) attach(label, path string) {
	b.t.Helper()
	b.Upload(chromium.Labelled(label), path)
}

// press clicks the button or link with these words and waits for the page it leads to.
func (b *browser) press(words string) {
	b.t.Helper()
	b.Navigates(func() { b.click(words) })
}

// click clicks on something that opens within the page: a tab, a menu or a fold.
func (b *browser) click(words string) {
	b.t.Helper()
	b.Click(chromium.Saying(words))
}

// signOut signs out. At the desk that is in the menu under one's name.
func (b *browser) signOut() {
	b.t.Helper()
	if b.eval(`document.querySelector('.me') ? 'desk' : ''`) != "" {
		b.Click(chromium.CSS(".me > summary"))
	}
	b.press("Đăng xuất")
}

// act presses an act of a dossier: its main button, or an entry of its menu.
func (b *browser) act(words string) {
	b.t.Helper()
	if !strings.HasPrefix(b.eval(`document.querySelector('.case-main')?.innerText ?? ''`), words) {
		b.click("Thao tác")
	}
	b.press(words)
}

// download fetches a link of the section with a heading, with the person's cookies, and returns the bytes.
func (b *browser) download(words, section string) string {
	b.t.Helper()
	b.unfold()
	const find = `[...[...document.querySelectorAll("h2, summary")].find(h => h.innerText.trim() == %q)
		.parentElement.querySelectorAll("a")].find(a => a.innerText.toLowerCase().includes(%q))`
	link := chromium.Element{Name: words + " under " + section, Find: fmt.Sprintf(find, section, strings.ToLower(words))}
	return b.fetch(b.EvalOn(link, "e.href"))
}

// fetch downloads an address with the person's cookies.
func (b *browser) fetch(link string) string {
	b.t.Helper()
	return string(b.Download(b.downloads, link))
}

// shot judges the page at the widths of a desktop and of a small phone.
func (b *browser) shot(name string) {
	b.t.Helper()
	for _, s := range []screen{desktopScreen, narrowScreen} {
		b.resize(s)
		b.judge(name, s)
	}
	b.resize(b.screen)
}

// judge checks that the page fits a phone's screen, and that axe finds nothing. With MOTCUA_SHOTS it keeps a picture.
func (b *browser) judge(name string, s screen) {
	b.t.Helper()
	if wide := b.eval("String(document.documentElement.scrollWidth)"); s.width == 360 && wide != "360" {
		b.t.Errorf("%s: the page is %s px wide on a phone of 360", name, wide)
	}
	b.Shot(name + "-" + s.name)
	if found := b.Violations(); found != "" {
		b.t.Errorf("%s on a %s: axe found:\n%s", name, s.name, found)
	}
}

// unfold opens the folded parts of an applicant's page of a dossier.
func (b *browser) unfold() {
	b.t.Helper()
	b.eval(`String(document.querySelectorAll('.mine-fold').forEach(part => part.open = true))`)
}
