//go:build e2e

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"motcua/crypto/testdata/testenv"
)

// A browser drives a real Chromium the way a person does: by what the page says, never by ids or classes.
// Scripts are off unless a test asks for them.
type browser struct {
	t   *testing.T
	ctx context.Context
	axe string // source of axe-core
	n   int
	lan bool // it opens the nodes under lanHost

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

// lanHost stands for a name in an office's network; Chromium maps it to the loopback. Browsers trust 127.0.0.1 as they
// trust HTTPS, and send other headers to a name.
const lanHost = "dien-an.test"

// newBrowser starts Chromium.
func newBrowser(t *testing.T, more ...chromedp.ExecAllocatorOption) *browser {
	t.Helper()
	exe, axe := testenv.Program(t, "chromium"), testenv.Axe(t)
	o := append([]chromedp.ExecAllocatorOption{}, chromedp.DefaultExecAllocatorOptions[:]...)
	o = append(o, chromedp.ExecPath(exe), chromedp.Flag("no-sandbox", os.Geteuid() == 0),
		chromedp.Flag("disable-quic", true), chromedp.UserDataDir(t.TempDir()), chromedp.WSURLReadTimeout(patience))
	// Like Safari, this browser finds no name below localhost.
	o = append(o, chromedp.Flag("host-resolver-rules", "MAP "+lanHost+" 127.0.0.1, MAP *.localhost ~NOTFOUND"),
		chromedp.Flag("no-proxy-server", true))
	// A click would miss while a page scrolls smoothly to its anchor.
	o = append(o, chromedp.Flag("force-prefers-reduced-motion", true))
	ctx, cancel := chromedp.NewExecAllocator(t.Context(), append(o, more...)...)
	t.Cleanup(cancel)
	b := &browser{t: t, axe: axe, downloads: http.DefaultClient}
	return b.tab(ctx)
}

// person returns a browser with cookies of its own: another person at another machine.
func (b *browser) person() *browser {
	return b.tab(b.ctx, chromedp.WithNewBrowserContext())
}

func (b *browser) tab(parent context.Context, o ...chromedp.ContextOption) *browser {
	b.t.Helper()
	ctx, cancel := chromedp.NewContext(parent, o...)
	b.t.Cleanup(cancel)
	next := &browser{
		t: b.t, ctx: ctx, axe: b.axe, lan: b.lan,
		scripted: b.scripted, screen: desktopScreen, downloads: b.downloads,
	}
	if err := chromedp.Do(ctx); err != nil { // the browser lives as long as the context of its first action
		b.t.Fatalf("start Chromium: %v", err)
	}
	next.do("switch scripts on or off",
		chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error { return scripts(ctx, next.scripted) }))
	next.resize(next.screen)
	return next
}

func (b *browser) resize(s screen) {
	b.t.Helper()
	var options []chromedp.EmulateViewportOption
	if s.touch {
		options = append(options, chromedp.EmulateMobile, chromedp.EmulateTouch)
	}
	b.do("resize", chromedp.EmulateViewport(s.width, s.height, options...))
}

func scripts(ctx context.Context, on bool) error {
	_, err := chromedp.Call(ctx, emulation.SetScriptExecutionDisabled,
		emulation.SetScriptExecutionDisabledParams{Value: !on})
	return err
}

func (b *browser) do(what string, a chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	if err := chromedp.Do(ctx, a); err != nil {
		b.t.Fatalf("%s: %v\non %s:\n%s", what, err, b.eval("location.href"), b.text())
	}
}

func (b *browser) eval(js string) string {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	s, err := chromedp.Run(ctx, chromedp.Evaluate[string](js))
	if err != nil {
		b.t.Fatalf("evaluate: %v", err)
	}
	return s
}

// text is what a person can read on the page.
func (b *browser) text() string {
	b.t.Helper()
	return b.eval("document.body ? document.body.innerText : ''")
}

func (b *browser) open(url string) {
	b.t.Helper()
	if b.lan {
		url = strings.NewReplacer("//127.0.0.1:", "//"+lanHost+":", "//localhost:", "//"+lanHost+":").Replace(url)
	}
	b.do("open "+url, chromedp.Navigate(url))
	if b.lan && b.eval("String(isSecureContext)") != "false" {
		b.t.Fatalf("the browser trusts %s: that is no name in an office's network", url)
	}
}

// reloadUntil opens a page until it says a phrase: what comes from another office takes a moment.
func (b *browser) reloadUntil(url, phrase string) {
	b.t.Helper()
	eventually(b.t, func() error {
		b.open(url)
		b.unfold()
		if text := b.text(); !strings.Contains(strings.ToLower(text), strings.ToLower(phrase)) {
			return fmt.Errorf("%s never says %q; it says:\n%s", url, phrase, text)
		}
		return nil
	})
}

// back presses the browser's Back button. It reports whether the page came from the back/forward cache.
func (b *browser) back() (cached bool) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()

	// A page from the cache fires no load event, so chromedp.NavigateBack would wait for ever.
	isTopFrame := func(e page.EventFrameNavigated) bool { return e.Frame.ParentID == "" }
	goBack := chromedp.Evaluate[string]("String(history.back())")
	arrival, err := chromedp.Run(ctx, chromedp.WaitEvent(page.FrameNavigated, isTopFrame, goBack))
	if err != nil {
		b.t.Fatalf("go back: %v", err)
	}

	eventually(b.t, func() error {
		if state := b.eval("document.readyState"); state != "complete" {
			return fmt.Errorf("after Back the page stays %s", state)
		}
		return nil
	})
	return arrival.Type == page.NavigationTypeBackForwardCacheRestore
}

// loseSession drops the citizen's cookie, as the browser does when it expires.
func (b *browser) loseSession() {
	b.t.Helper()
	cookie := network.DeleteCookiesParams{Name: "motcua-citizen", URL: b.eval("location.href")}
	if _, err := chromedp.Call(b.ctx, network.DeleteCookies, cookie); err != nil {
		b.t.Fatal(err)
	}
}

// sees fails unless the page says every phrase.
func (b *browser) sees(phrases ...string) {
	b.t.Helper()
	text := b.text()
	for _, p := range phrases {
		if !strings.Contains(strings.ToLower(text), strings.ToLower(p)) {
			b.t.Fatalf("the page %s does not say %q; it says:\n%s", b.eval("location.href"), p, text)
		}
	}
}

// unfolds opens all that the page has folded away.
func (b *browser) unfolds() {
	b.t.Helper()
	b.eval(`String(document.querySelectorAll('main details').forEach(d => d.open = true))`)
}

// mark finds the one visible element that a person would mean, marks it and returns a selector for it.
func (b *browser) mark(what, finder string, args ...string) chromedp.CSS {
	b.t.Helper()
	b.n++
	quoted := make([]string, len(args))
	for i, a := range args {
		j, _ := json.Marshal(a)
		quoted[i] = string(j)
	}
	js := fmt.Sprintf(`(() => { const norm = s => (s||'').normalize('NFC').replace(/\s+/g,' ').trim().toLowerCase();
		const el = (%s)(norm, %s); if (!el) return 'no'; el.setAttribute('data-test-mark', '%d'); return 'ok'; })()`,
		finder, strings.Join(quoted, ","), b.n)
	if b.eval(js) != "ok" {
		b.t.Fatalf("no %s on %s; it says:\n%s", what, b.eval("location.href"), b.text())
	}
	return chromedp.CSS(fmt.Sprintf(`[data-test-mark="%d"]`, b.n))
}

const byLabel = `(norm, label) => { const want = norm(label); const ls = [...document.querySelectorAll('label:not([for=find])')];
	const l = ls.find(l => norm(l.innerText) === want) || ls.find(l => norm(l.innerText).startsWith(want)) || ls.find(l => norm(l.innerText).includes(want));
	return l && l.control; }`

// byWords prefers what stands in the page's main part, and buttons to links.
const byWords = `(norm, words) => { const want = norm(words), says = e => norm(e.innerText || e.value);
	const all = q => [...document.querySelectorAll(q)].filter(e => e.offsetParent !== null);
	const es = [...all('main button'), ...all('main a, main summary'), ...all('button, a')];
	return es.find(e => says(e) === want) || es.find(e => says(e).startsWith(want)) || es.find(e => says(e).includes(want)); }`

// fill types into the field of a label, replacing what is there.
func (b *browser) fill(label, value string) {
	b.t.Helper()
	sel := b.mark("field labelled "+label, byLabel, label)
	b.setValue(sel, "")
	b.do("fill "+label, typeInto(sel, value))
}

func (b *browser) setValue(sel chromedp.CSS, value string) {
	b.t.Helper()
	quoted, _ := json.Marshal(value)
	b.eval(fmt.Sprintf(`document.querySelector('%s').value = %s`, sel, quoted))
}

// choose clicks the radio button or checkbox of a label until it is chosen: a click can fall beside it while the page
// still scrolls.
func (b *browser) choose(label string) {
	b.t.Helper()
	for range 5 {
		sel := b.mark("choice labelled "+label, byLabel, label)
		b.do("choose "+label, clickOn(sel))
		if b.eval(fmt.Sprintf(`String(document.querySelector('%s').checked)`, sel)) == "true" {
			return
		}
	}
	b.t.Fatalf("%s cannot be chosen on %s", label, b.eval("location.href"))
}

// attach picks a file for the field of a label.
func (b *browser) attach(label, path string) {
	b.t.Helper()
	sel := b.mark("file field labelled "+label, byLabel, label)
	b.do("attach "+label, pickFile(sel, path))
}

// press clicks the button or link with these words and waits for the page it leads to.
func (b *browser) press(words string) {
	b.t.Helper()
	sel := b.mark("button or link "+words, byWords, words)
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	if _, err := chromedp.RunResponse(ctx, clickOn(sel)); err != nil {
		b.t.Fatalf("press %s: %v\nthe page says:\n%s", words, err, b.text())
	}
}

// click clicks on something that opens within the page: a tab, a menu or a fold.
func (b *browser) click(words string) {
	b.t.Helper()
	b.do("click "+words, clickOn(b.mark("tab or menu "+words, byWords, words)))
}

// signOut signs out. At the desk that is in the menu under one's name.
func (b *browser) signOut() {
	b.t.Helper()
	if b.eval(`document.querySelector('.me') ? 'desk' : ''`) != "" {
		b.do("open one's own menu", clickOn(".me > summary"))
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
	sel := b.mark("link "+words+" under "+section, `(norm, words, section) => {
		const h = [...document.querySelectorAll('h2, summary')].find(h => norm(h.innerText) === norm(section));
		return h && [...h.parentElement.querySelectorAll('a')].find(a => norm(a.innerText).includes(norm(words))); }`, words, section)
	return b.fetch(b.eval(fmt.Sprintf(`document.querySelector('%s').href`, sel)))
}

// fetch downloads an address with the person's cookies.
func (b *browser) fetch(link string) string {
	b.t.Helper()
	req, err := http.NewRequestWithContext(b.ctx, http.MethodGet, strings.Replace(link, lanHost, "127.0.0.1", 1), nil)
	if err != nil {
		b.t.Fatal(err)
	}
	jar, err := chromedp.Call(b.ctx, network.GetCookies, network.GetCookiesParams{})
	if err != nil {
		b.t.Fatal(err)
	}
	for _, c := range jar.Cookies {
		req.AddCookie(&http.Cookie{Name: c.Name, Value: c.Value})
	}
	resp, err := b.downloads.Do(req)
	if err != nil {
		b.t.Fatalf("download %s: %v", link, err)
	}
	defer resp.Body.Close()
	got, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		b.t.Fatalf("download %s: %s, %v", link, resp.Status, err)
	}
	return string(got)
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
	if dir := os.Getenv("MOTCUA_SHOTS"); dir != "" {
		b.picture(filepath.Join(dir, name+"-"+s.name+".png"))
	}
	b.accessible(name + " on a " + s.name)
}

func (b *browser) picture(path string) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	png, err := chromedp.Run(ctx, chromedp.FullScreenshot(100))
	if err != nil {
		b.t.Fatalf("screenshot: %v", err)
	}
	if err := os.WriteFile(path, png, 0o644); err != nil {
		b.t.Fatal(err)
	}
}

// accessible runs axe with the rules of WCAG 2.0 to 2.2, A and AA.
func (b *browser) accessible(where string) {
	b.t.Helper()
	if b.axe == "" {
		return // newBrowser has seen to it that the gate never comes here
	}
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	if err := scripts(ctx, true); err != nil {
		b.t.Fatal(err)
	}
	defer scripts(ctx, b.scripted)
	run := b.axe + `; axe.run({runOnly:['wcag2a','wcag2aa','wcag21a','wcag21aa','wcag22aa']}).then(r =>
		r.violations.map(v => v.id + ': ' + v.help + ' ' + v.nodes.map(n => n.html).join(' | ')).join('\n'))`
	found, err := chromedp.Run(ctx, chromedp.Evaluate[string](run, chromedp.EvalAwaitPromise))
	if err != nil {
		b.t.Fatalf("axe: %v", err)
	}
	if found != "" {
		b.t.Errorf("%s: axe found:\n%s", where, found)
	}
}

// unfold opens the folded parts of an applicant's page of a dossier.
func (b *browser) unfold() {
	b.t.Helper()
	b.eval(`String(document.querySelectorAll('.mine-fold').forEach(part => part.open = true))`)
}
