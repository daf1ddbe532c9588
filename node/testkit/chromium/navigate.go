//go:build e2e

package chromium

import (
	"context"
	"errors"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// Open goes to an address, and waits until the page has loaded and its autofocus has been applied.
func (b *Tab) Open(url string) {
	b.T.Helper()
	b.step("open "+url, func(ctx context.Context) error { return b.open(ctx, url) })
}

// TryOpen is Open for a server that may be down.
func (b *Tab) TryOpen(url string) error {
	ctx, cancel := context.WithTimeout(b.ctx, b.patience)
	defer cancel()
	return b.open(ctx, url)
}

func (s *session) open(ctx context.Context, url string) error {
	before := s.navigations.Load()
	answer, err := chromedp.Call(ctx, page.Navigate, page.NavigateParams{URL: url})
	if err != nil {
		return err
	}
	if answer.ErrorText != "" {
		return errors.New(answer.ErrorText)
	}
	return s.arrive(ctx, before)
}

// Navigates runs an action that leads to another page or to an anchor, at once or later, and waits as Open does.
func (b *Tab) Navigates(action func()) {
	b.T.Helper()
	before := b.navigations.Load()
	action()
	b.step("wait for the next page", func(ctx context.Context) error { return b.arrive(ctx, before) })
}

// Reload loads the page again.
func (b *Tab) Reload() {
	b.T.Helper()
	b.Navigates(func() { call(b, page.Reload, page.ReloadParams{}) })
}

// Back presses the Back button. It reports whether the page came from the back/forward cache.
func (b *Tab) Back() (cached bool) {
	b.T.Helper()
	b.Navigates(func() { b.Eval("history.back()") })
	return b.restored.Load()
}

// loaded waits for the load event. A browser applies autofocus with the frame after that.
const loaded = `(async () => {
	if (document.readyState != "complete") await new Promise(done => addEventListener("load", done));
	const awaitsFocus = document.activeElement == document.body && document.querySelector("[autofocus]");
	if (awaitsFocus) await new Promise(requestAnimationFrame);
})()`

// arrive waits until there have been more navigations than before, and the last one's page has loaded.
func (s *session) arrive(ctx context.Context, before int64) error {
	return poll(ctx, func() error {
		if s.navigations.Load() == before {
			return errors.New("the tab stays on its page")
		}
		_, err := s.inOwnWorld(ctx, loaded)
		return err
	})
}

// afterInput lets the page do what a click or key has queued, such as sending a form. If that starts a navigation,
// Chromium knows of it afterwards, and no later script reaches the old page.
func (s *session) afterInput(ctx context.Context) error {
	return poll(ctx, func() error {
		_, err := s.inOwnWorld(ctx, `scheduler.postTask(() => {})`) // setTimeout needs the page's scripts on
		return err
	})
}
