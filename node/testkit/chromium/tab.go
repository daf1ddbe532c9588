//go:build e2e

package chromium

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// A Tab is one person's window, with cookies of its own. One goroutine uses it at a time.
type Tab struct {
	// T is the test that fails when a step does. A subtest sets it, or uses a copy of the Tab.
	T testing.TB

	*session
}

// A session is what the copies of a Tab share.
type session struct {
	ctx        context.Context
	patience   time.Duration
	scriptsOff bool

	// Chromium's events change these.
	navigations atomic.Int64
	restored    atomic.Bool // the page came from the back/forward cache
	clicks      atomic.Int64
}

// NewPerson opens a tab that shares no cookies or storage with this one. It costs less than another Chromium.
func (b *Tab) NewPerson() *Tab {
	b.T.Helper()
	return newTab(b.T, b.ctx, chromedp.WithNewBrowserContext())
}

func newTab(t testing.TB, parent context.Context, options ...chromedp.ContextOption) *Tab {
	t.Helper()
	s := &session{patience: patience}
	ctx, cancel := chromedp.NewContext(parent, append(options, chromedp.WithListener(s.note))...)
	t.Cleanup(cancel)
	s.ctx = ctx

	// The tab lives as long as the context of its first action, which therefore cannot have a deadline.
	timeout := time.AfterFunc(patience, cancel)
	defer timeout.Stop()
	if err := chromedp.Do(ctx); err != nil {
		t.Fatalf("start Chromium: %v", err)
	}

	b := &Tab{T: t, session: s}
	call(b, css.Disable, cdp.Empty{}) // chromedp would keep a copy of each page, which the driver never reads
	call(b, dom.Disable, cdp.Empty{})
	call(b, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
	call(b, runtime.AddBinding, runtime.AddBindingParams{Name: clickBinding, ExecutionContextName: ownWorld})
	return b
}

// note records an event. It must not wait for Chromium.
func (s *session) note(event any) {
	switch e := event.(type) {
	case *page.EventFrameNavigated:
		if e.Frame.ParentID == "" {
			s.restored.Store(e.Type == page.NavigationTypeBackForwardCacheRestore)
			s.navigations.Add(1)
		}
	case *page.EventNavigatedWithinDocument:
		if e.FrameID == s.mainFrame() && e.NavigationType == page.NavigatedWithinDocumentNavigationTypeFragment {
			s.restored.Store(false)
			s.navigations.Add(1)
		}
	case *runtime.EventBindingCalled:
		s.clicks.Add(1)
	case *page.EventJavascriptDialogOpening: // the person leaves in spite of a warning
		go chromedp.Call(s.ctx, page.HandleJavaScriptDialog, page.HandleJavaScriptDialogParams{Accept: true})
	}
}

func (s *session) mainFrame() cdp.FrameID {
	return cdp.FrameID(chromedp.FromContext(s.ctx).Target.TargetID)
}

// step runs one step under the deadline. If it fails, so does the test.
func (b *Tab) step(what string, do func(context.Context) error) {
	b.T.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, b.patience)
	defer cancel()

	if err := do(ctx); err != nil {
		b.T.Fatalf("%s: %v\n%s", what, err, b.describe())
	}
}

// describe returns the page's address and text, whether or not it has loaded.
func (b *Tab) describe() string {
	ctx, cancel := context.WithTimeout(b.ctx, patience/4)
	defer cancel()

	const script = `location.href + " says:\n" + document.body?.innerText`
	said, err := evaluate(ctx, runtime.EvaluateParams{Expression: script})
	if err != nil {
		return fmt.Sprintf("the page cannot be read: %v", err)
	}
	return said
}

// call sends one command as a step.
func call[P, R any](b *Tab, command cdp.Command[P, R], params P) (result R) {
	b.T.Helper()
	b.step(command.Method, func(ctx context.Context) (err error) {
		result, err = chromedp.Call(ctx, command, params)
		return err
	})
	return result
}
