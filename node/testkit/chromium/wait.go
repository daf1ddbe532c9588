//go:build e2e

package chromium

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"
)

// poll repeats an attempt until it succeeds. At the deadline it returns why the last whole attempt failed.
func poll(ctx context.Context, attempt func() error) error {
	const firstPause, longestPause = 10 * time.Millisecond, 200 * time.Millisecond

	var reason error
	for pause := firstPause; ; pause = min(pause*3/2, longestPause) {
		err := attempt()
		if err == nil {
			return nil
		}
		if reason == nil || ctx.Err() == nil {
			reason = err
		}

		select {
		case <-ctx.Done():
			return reason
		case <-time.After(pause):
		}
	}
}

// Until repeats a check until it returns no error.
func (b *Tab) Until(check func() error) {
	b.T.Helper()
	b.step("wait", func(ctx context.Context) error { return poll(ctx, check) })
}

// Await waits until an expression is true of a loaded page: this one, or one that follows. An exception counts as
// false. The expression is evaluated many times, so it must change nothing.
func (b *Tab) Await(expression string) {
	b.T.Helper()
	b.step("await "+expression, func(ctx context.Context) error {
		return poll(ctx, func() error {
			holds, err := evaluate(ctx, onLoadedPage("Boolean("+expression+")"))
			if err == nil && holds != "true" {
				return errors.New("it is false")
			}
			return err
		})
	})
}

// Text returns what a person can read on the page, once it has settled: it is loaded, and no part is aria-busy.
// A check that the page does not say something reads this.
func (b *Tab) Text() (text string) {
	b.T.Helper()
	b.step("read the page", func(ctx context.Context) error {
		return poll(ctx, func() (err error) {
			text, err = evaluate(ctx, onLoadedPage(unlessBusy+`document.body?.innerText ?? ""`))
			return err
		})
	})
	return text
}

// Sees waits until the page says all phrases. Each run of white space in the page counts as one blank.
func (b *Tab) Sees(phrases ...string) {
	b.T.Helper()
	b.Until(func() error {
		text := strings.Join(strings.Fields(b.Text()), " ")
		for _, phrase := range phrases {
			if !strings.Contains(text, phrase) {
				return fmt.Errorf("the page does not say %q", phrase)
			}
		}
		return nil
	})
}
