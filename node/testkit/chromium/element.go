//go:build e2e

package chromium

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// An Element says how to find something on a page. It is looked for afresh at each attempt.
type Element struct {
	Name string // for messages
	Find string // an expression that gives the element, or nothing
}

// CSS is the first element that matches a selector.
func CSS(selector string) Element {
	return Element{selector, fmt.Sprintf("document.querySelector(%q)", selector)}
}

// bestMatch is a function that picks the element whose text equals some words, else begins with them, else has them.
const bestMatch = `((elements, words) => {
	const plain = s => (s || "").normalize("NFC").replace(/\s+/g, " ").trim().toLowerCase();
	const want = plain(words), all = elements.map(e => [e, plain(e.innerText || e.value)]);
	return (all.find(([, s]) => s == want) || all.find(([, s]) => s.startsWith(want)) ||
		all.find(([, s]) => s.includes(want)))?.[0];
})`

// Labelled is the control of a label. The desk's search box is left out.
func Labelled(label string) Element {
	const labels = `[...document.querySelectorAll("label:not([for=find])")]`
	return Element{"the field " + label, fmt.Sprintf("%s(%s, %q)?.control", bestMatch, labels, label)}
}

// Saying is the visible button, link or summary with some words. It prefers the main part, and buttons to links.
func Saying(words string) Element {
	const candidates = `["main button", "main a, main summary", "button, a"]
		.flatMap(selector => [...document.querySelectorAll(selector)]).filter(e => e.offsetParent)`
	return Element{"the button or link " + words, fmt.Sprintf("%s(%s, %q)", bestMatch, candidates, words)}
}

// found is a script whose value is the element. It throws unless the page has settled and has the element.
func (e Element) found() string {
	return unlessLoading + unlessBusy + `(` + e.Find + `) || (() => { throw "it is not on the page" })()`
}

// withElement waits until the page has an element, and hands it to an attempt, which is repeated until it succeeds.
func (b *Tab) withElement(what string, e Element, attempt func(context.Context, runtime.RemoteObjectID) error) {
	b.T.Helper()
	b.step(what+" "+e.Name, func(ctx context.Context) error {
		return poll(ctx, func() error {
			element, err := evaluateObject(ctx, runtime.EvaluateParams{Expression: e.found()})
			if err != nil {
				return err
			}
			return attempt(ctx, element.ObjectID)
		})
	})
}

// EvalOn waits for an element, and is then Eval for an expression in which that is called e.
func (b *Tab) EvalOn(e Element, expression string) string {
	b.T.Helper()
	b.withElement("find", e, func(context.Context, runtime.RemoteObjectID) error { return nil })
	return b.Eval(fmt.Sprintf("(e => (%s))(%s)", expression, e.Find))
}

// StaysPut notes an element's box in the window. The function that it returns fails the test if that has changed.
func (b *Tab) StaysPut(e Element) func(when string) {
	b.T.Helper()
	const box = "(r => `${r.width}×${r.height} at ${r.x},${r.y}`)(e.getBoundingClientRect())"
	before := b.EvalOn(e, box)

	return func(when string) {
		b.T.Helper()
		if after := b.EvalOn(e, box); after != before {
			b.T.Errorf("%s: %s has moved from %s to %s", when, e.Name, before, after)
		}
	}
}

// Focus waits until an element can take the focus, and gives it that.
func (b *Tab) Focus(e Element) {
	b.T.Helper()
	b.withElement("focus", e, func(ctx context.Context, id runtime.RemoteObjectID) error {
		_, err := chromedp.Call(ctx, dom.Focus, dom.FocusParams{ObjectID: id})
		return err
	})
}

// Upload chooses files for a file field, in place of the system's dialogue.
func (b *Tab) Upload(e Element, paths ...string) {
	b.T.Helper()
	var files []string
	for _, path := range paths {
		file, err := filepath.Abs(path)
		if err != nil {
			b.T.Fatal(err)
		}
		files = append(files, file)
	}

	b.withElement("choose files for", e, func(ctx context.Context, id runtime.RemoteObjectID) error {
		_, err := chromedp.Call(ctx, dom.SetFileInputFiles, dom.SetFileInputFilesParams{ObjectID: id, Files: files})
		return err
	})
	b.step("choose files for "+e.Name, b.afterInput)
}
