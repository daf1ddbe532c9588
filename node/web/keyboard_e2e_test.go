//go:build e2e

package web

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"golang.org/x/text/unicode/norm"

	"motcua/crypto/testdata/testenv"
	"motcua/node/internal/ui/present"
)

// keyboard is an officer at a real Chromium, without a mouse.
type keyboard struct {
	t       *testing.T
	ctx     context.Context
	base    string
	strokes int
}

// keyboard signs an officer in and opens the counter.
func (n *node) keyboard(t *testing.T, login string) *keyboard {
	return n.inChromium(t).open(counterPath).signIn(login)
}

// inChromium starts a browser for the pages of a node.
func (n *node) inChromium(t *testing.T) *keyboard {
	ctx, cancel := chromedp.NewExecAllocator(t.Context(), append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(testenv.Program(t, "chromium")), chromedp.Flag("no-sandbox", os.Geteuid() == 0),
		chromedp.Flag("no-proxy-server", true), chromedp.Flag("force-prefers-reduced-motion", true))...)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewContext(ctx)
	t.Cleanup(cancel)
	must(t, chromedp.Do(ctx)) // the browser lives as long as the context of its first action
	k := &keyboard{t: t, ctx: ctx, base: n.url}
	k.do(chromedp.EmulateViewport(1366, 768))
	return k
}

func (k *keyboard) signIn(login string) *keyboard {
	return k.tabTo("login").types(login + "\t" + password + "\n")
}

func (k *keyboard) do(a chromedp.Action[chromedp.Void]) {
	k.t.Helper()
	ctx, cancel := context.WithTimeout(k.ctx, time.Minute)
	defer cancel()
	must(k.t, chromedp.Do(ctx, a))
}

func (k *keyboard) eval(js string) string {
	k.t.Helper()
	s, err := chromedp.Run(k.ctx, chromedp.Evaluate[string]("String("+js+")"))
	must(k.t, err)
	return s
}

// await returns once something is true of the page, which may be on its way.
func (k *keyboard) await(js string) {
	k.t.Helper()
	ctx, cancel := context.WithTimeout(k.ctx, time.Minute)
	defer cancel()
	for tick := time.Tick(10 * time.Millisecond); ctx.Err() == nil; <-tick {
		if ok, _ := chromedp.Run(ctx, chromedp.Evaluate[bool]("Boolean("+js+")")); ok {
			return
		}
	}
	k.t.Fatalf("never true: %s\n%s", js, k.eval("document.body.innerText"))
}

const answered = `document.readyState == "complete" && !document.querySelector("main").old &&
	!document.querySelector("[aria-busy]") &&
	(document.activeElement != document.body || !document.querySelector("[autofocus]"))`

func (k *keyboard) open(path string) *keyboard {
	k.t.Helper()
	k.do(chromedp.Navigate(k.base + path))
	k.await(answered)
	return k
}

func (k *keyboard) scripts(on bool) {
	_, err := chromedp.Call(k.ctx, emulation.SetScriptExecutionDisabled,
		emulation.SetScriptExecutionDisabledParams{Value: !on})
	must(k.t, err)
}

// keyRuns are single keys, and longer texts. Those go to the focused field at once, which spares the processor.
var keyRuns = regexp.MustCompile(`\PC{8,}|.`)

// press presses keys and counts them as Telex needs them: one more for each mark, each đ and each Shift.
func (k *keyboard) press(keys string) *keyboard {
	k.t.Helper()
	for _, r := range norm.NFD.String(keys) {
		k.strokes += 1 + present.OneIf(unicode.IsUpper(r)) + present.OneIf(unicode.ToLower(r) == 'đ')
	}
	for _, run := range keyRuns.FindAllString(strings.ReplaceAll(keys, "\n", "\r"), -1) {
		switch {
		case run == kb.Enter:
			k.do(chromedp.Func(pressEnter))
		case utf8.RuneCountInString(run) == 1:
			k.do(chromedp.KeyEvent(run))
		default:
			_, err := chromedp.Call(k.ctx, input.InsertText, input.InsertTextParams{Text: run})
			must(k.t, err)
		}
	}
	return k
}

// pressEnter sends the key and its character as one event, as a keyboard does. chromedp sends the character even if
// the page has taken the key. On a busy machine it then arrives after the page's answer, as a second Enter.
func pressEnter(ctx context.Context, _ *chromedp.Target) error {
	events := kb.Encode('\r')
	down, up := *events[0], *events[len(events)-1]
	down.Text = kb.Enter

	if _, err := chromedp.Call(ctx, input.DispatchKeyEvent, down); err != nil {
		return err
	}
	_, err := chromedp.Call(ctx, input.DispatchKeyEvent, up)
	return err
}

// asks presses keys to which the server answers, and waits for that.
func (k *keyboard) asks(keys string) *keyboard {
	k.t.Helper()
	k.eval(`document.querySelector("main").old = true`)
	k.press(keys).await(answered)
	return k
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
	for range 60 {
		switch k.eval(fmt.Sprintf(`document.activeElement.matches(%q) || Node.DOCUMENT_POSITION_PRECEDING &
			document.activeElement.compareDocumentPosition(document.querySelector(%[1]q))`, selector)) {
		case "true":
			return k
		case "2":
			k.strokes += 2
			k.do(chromedp.KeyEvent("\t", chromedp.KeyModifiers(kb.ModifierShift)))
		default:
			k.press("\t")
		}
	}
	k.t.Fatalf("Tab does not reach %s", selector)
	return k
}

func (k *keyboard) sees(words ...string) *keyboard {
	k.t.Helper()
	text := strings.Join(strings.Fields(k.eval("document.body.innerText")), " ")
	for _, w := range words {
		if !strings.Contains(text, w) {
			k.t.Fatalf("the page does not say %q: %s", w, text)
		}
	}
	return k
}

// shot keeps pictures of the page in the folder MOTCUA_SHOTS, if that is set.
func (k *keyboard) shot(name string) *keyboard {
	dir := os.Getenv("MOTCUA_SHOTS")
	if dir == "" {
		return k
	}
	for i, suffix := range []string{"-phone.png", ".png"} {
		k.do(chromedp.EmulateViewport([]int64{360, 1366}[i], 768))
		png, err := chromedp.Run(k.ctx, chromedp.FullScreenshot(100))
		must(k.t, err, os.WriteFile(filepath.Join(dir, name+suffix), png, 0o644))
	}
	return k
}
