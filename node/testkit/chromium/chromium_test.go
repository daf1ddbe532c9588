//go:build e2e

package chromium

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
)

// The pages of these tests are slow on purpose. A test's result does not depend on how slow.
const delay = 300 * time.Millisecond

// site serves one page, and a slow second page at /next.
type site struct {
	*Tab
	visits atomic.Int64 // of /next
}

func (s *site) show(html string) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		if r.URL.Path != "/next" {
			io.WriteString(w, "<!doctype html>"+html)
			return
		}

		s.visits.Add(1)
		<-time.After(delay)
		io.WriteString(w, "<!doctype html><p>second")
		w.(http.Flusher).Flush()
		<-time.After(delay)
		io.WriteString(w, " page")
	}))
	s.T.Cleanup(server.Close)
	s.Open(server.URL)
}

func (s *site) wants(script, want string) {
	s.T.Helper()
	if got := s.Eval(script); got != want {
		s.T.Errorf("%s = %q, want %q", script, got, want)
	}
}

// failure runs steps, and returns the message with which they end the test.
func (s *site) failure(steps func(*Tab)) string {
	doomed := &doomedTest{TB: s.T}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		steps(&Tab{T: doomed, session: s.session})
	}()
	<-ended
	return doomed.message
}

type doomedTest struct {
	testing.TB
	message string
}

func (t *doomedTest) Fatalf(format string, args ...any) {
	t.message = fmt.Sprintf(format, args...)
	runtime.Goexit()
}

// notesClicks lists the ids of all elements that get a click.
const notesClicks = `<script>clicked = []; addEventListener("click", e => clicked.push(e.target.id))</script>`

func TestTheDriver(t *testing.T) {
	tab := Start(t)
	call(tab, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: 4})

	for name, test := range map[string]func(*site){
		"moving button": movingButton, "covered button": coveredButton, "dodging button": dodgingButton,
		"hidden control": hiddenControl, "late text": lateText, "busy page": busyPage,
		"slow navigation": slowNavigation, "late navigation": lateNavigation, "lost script": lostScript,
		"failure": failureNamesThePage,
	} {
		t.Run(name, func(t *testing.T) { test(&site{Tab: &Tab{T: t, session: tab.session}}) })
	}
}

func movingButton(s *site) {
	s.show(`<button id=b style="height:200px" onclick="window.clickedAt = steps">b</button><script>steps = 0
		move = () => { b.style.marginTop = ++steps + "px"; if (steps < 40) requestAnimationFrame(move) }</script>`)
	s.Eval("move()")
	s.Click(CSS("#b"))
	s.wants("clickedAt", "40")
}

func coveredButton(s *site) {
	s.show(`<script>addEventListener("mousedown", e => window.first ??= e.target.id, true)</script>
		<button id=b style="margin-top:200vh">b</button><div id=cover style="position:fixed;inset:0"></div>`)
	s.Eval("setTimeout(() => cover.remove(), 600)")
	s.Click(CSS("#b"))
	s.wants("first", "b")
}

// dodgingButton moves after the driver has aimed, and another button takes its place.
func dodgingButton(s *site) {
	s.show(notesClicks + `<button id=other hidden style="width:100%">other</button><button id=b>b</button>
		<script>addEventListener("pointerdown", () => other.hidden = false, true)</script>`)
	s.Click(CSS("#b"))
	s.wants("clicked.join()", "b")
}

func hiddenControl(s *site) {
	s.SetScripts(false)
	defer s.SetScripts(true)

	s.show(`<input id=c type=checkbox style="position:absolute;clip:rect(0,0,0,0)"><label for=c>Tick me</label>`)
	s.Click(Labelled("tick"))
	s.wants("c.checked", "true")
}

func lateText(s *site) {
	s.show(`<p id=p>early`)
	s.Eval(`setTimeout(() => p.textContent = "late", 600)`)
	s.Sees("late")
}

func busyPage(s *site) {
	s.show(`<p id=p aria-busy=true>nothing yet`)
	s.Eval(`setTimeout(() => p.outerHTML = "secret", 600)`)
	if text := s.Text(); text != "secret" {
		s.T.Errorf("text = %q, want that of the settled page", text)
	}
}

func slowNavigation(s *site) {
	defer s.SetScripts(true)
	ways := []func(){
		func() { s.Click(Saying("link")) },
		func() { s.Click(Saying("send")) },
		func() { s.Focus(CSS("input")); s.Press("a\n") },
	}

	for _, scripts := range []bool{true, false} {
		s.SetScripts(scripts)
		for _, leave := range ways {
			s.show(`<a href=/next>link</a><form method=post action=/next><input><button>send</button></form>`)
			leave()
			s.wants("document.body.innerText", "second page")
		}
	}
	if got := s.visits.Load(); got != 6 {
		s.T.Errorf("visits = %d, want 6", got)
	}
}

func lateNavigation(s *site) {
	s.show(`<button onclick="setTimeout(() => location = '/next', 600)">go</button>`)
	s.Navigates(func() { s.Click(Saying("go")) })
	s.wants("document.body.innerText", "second page")
}

// lostScript runs a script whose page goes before it has answered.
func lostScript(s *site) {
	s.show(`<p>first`)
	message := s.failure(func(b *Tab) {
		b.Eval(`sessionStorage.runs += "|"; location = "/next"; new Promise(() => {})`)
	})
	if message == "" {
		s.T.Error("the test goes on without the script's answer")
	}
	s.wants("sessionStorage.runs", "undefined|")
}

func failureNamesThePage(s *site) {
	s.show(`<p>all there is`)
	s.patience = time.Second
	defer func() { s.patience = patience }()

	message := s.failure(func(b *Tab) { b.Sees("more") })
	for _, want := range []string{"http://127.0.0.1", "all there is"} {
		if !strings.Contains(message, want) {
			s.T.Errorf("the message lacks %q: %s", want, message)
		}
	}
}
