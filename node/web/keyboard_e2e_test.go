//go:build e2e

package web

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"motcua/node/testkit/chromium"
	"motcua/node/web/present"
)

// keyboard is an officer at a real Chromium, without a mouse.
type keyboard struct {
	*chromium.Tab
	t       *testing.T
	base    string
	strokes int
}

// keyboard signs an officer in and opens the counter.
func (n *node) keyboard(t *testing.T, login string) *keyboard {
	return n.inChromium(t).open(counterPath).signIn(login)
}

// inChromium starts a browser for the pages of a node.
func (n *node) inChromium(t *testing.T) *keyboard {
	return n.inTab(t, chromium.Start(t))
}

func (n *node) inTab(t *testing.T, tab *chromium.Tab) *keyboard {
	tab.Resize(1366, 768)
	return &keyboard{Tab: tab, t: t, base: n.url}
}

// inChromium goes on with a session in Chromium, which finds the node under a host's name.
func (b *browser) inChromium(host string, options ...chromium.Option) *keyboard {
	n := &node{url: strings.Replace(b.base, "127.0.0.1", host, 1)}
	k := n.inTab(b.t, chromium.Start(b.t, options...))
	k.SetCookies(k.base, b.client.Jar.Cookies(&url.URL{Scheme: "http", Host: "127.0.0.1"}))
	return k
}

// reportsTo names the test that fails when a step does.
func (k *keyboard) reportsTo(t *testing.T) { k.t, k.T = t, t }

func (k *keyboard) signIn(login string) *keyboard {
	return k.tabTo("login").types(login + "\t" + password + "\n")
}

func (k *keyboard) eval(js string) string {
	k.t.Helper()
	return k.Eval(js)
}

func (k *keyboard) await(js string) {
	k.t.Helper()
	k.Await(js)
}

func (k *keyboard) open(path string) *keyboard {
	k.t.Helper()
	k.Open(k.base + path)
	return k
}

// press presses keys and counts them as Telex needs them: one more for each mark, each đ and each Shift.
func (k *keyboard) press(keys string) *keyboard {
	k.t.Helper()
	for _, r := range norm.NFD.String(keys) {
		k.strokes += 1 + present.OneIf(unicode.IsUpper(r)) + present.OneIf(unicode.ToLower(r) == 'đ')
	}
	k.Type(keys)
	return k
}

const answered = `!document.querySelector("main").old && !document.querySelector("[aria-busy]") &&
	(document.activeElement != document.body || !document.querySelector("[autofocus]"))`

// getsAnswer does something to which the server answers, and waits for the next page or for a script to show it.
func (k *keyboard) getsAnswer(action func()) *keyboard {
	k.t.Helper()
	k.Eval(`document.querySelector("main").old = true`)
	action()
	k.Await(answered)
	return k
}

// asks presses keys to which the server answers, and waits for that.
func (k *keyboard) asks(keys string) *keyboard {
	k.t.Helper()
	return k.getsAnswer(func() { k.press(keys) })
}

// holdsAnswers keeps back what the page's scripts fetch, until the function that it returns is called.
func (k *keyboard) holdsAnswers() (release func()) {
	k.Eval(`window.real = fetch, window.held = new Promise(go => window.go = go),
		window.fetch = (...all) => held.then(() => real(...all))`)
	return func() { k.Eval("go()") }
}

// types types lines, and looks at the page after each Enter.
func (k *keyboard) types(lines string) *keyboard {
	k.t.Helper()
	for line := range strings.Lines(lines) {
		k.asks(line)
	}
	return k
}

func (k *keyboard) tabTo(name string) *keyboard {
	k.t.Helper()
	return k.reach("[name=" + name + "]")
}

// reach presses Tab, or Shift and Tab, until an element has the focus.
func (k *keyboard) reach(selector string) *keyboard {
	k.t.Helper()
	k.Await(chromium.CSS(selector).Find)
	for range 60 {
		switch k.eval(fmt.Sprintf(`document.activeElement.matches(%q) || Node.DOCUMENT_POSITION_PRECEDING &
			document.activeElement.compareDocumentPosition(document.querySelector(%[1]q))`, selector)) {
		case "true":
			return k
		case "2":
			k.strokes += 2
			k.PressShift("\t")
		default:
			k.press("\t")
		}
	}
	k.t.Fatalf("Tab does not reach %s", selector)
	return k
}

func (k *keyboard) sees(words ...string) *keyboard {
	k.t.Helper()
	k.Sees(words...)
	return k
}

// shot keeps pictures of the page in the folder MOTCUA_SHOTS, if that is set.
func (k *keyboard) shot(name string) *keyboard {
	if chromium.KeepsShots() {
		k.Resize(360, 768)
		k.Shot(name + "-phone")
		k.Resize(1366, 768)
		k.Shot(name)
	}
	return k
}
