//go:build e2e

package chromium

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// ownWorld names the isolated world of the driver's scripts.
const ownWorld = "driver"

// These statements end a script before it has done anything.
const (
	unlessLoading = `if (document.readyState != "complete") throw "` + stillLoading + `";`
	unlessBusy    = `if (document.querySelector("[aria-busy=true]")) throw "the page is busy";`

	stillLoading = "the page is loading"
)

// An exception is what a script has thrown.
type exception string

func (e exception) Error() string { return string(e) }

// Eval runs a script once, on a loaded page, and returns its last value as text. It awaits a promise.
func (b *Tab) Eval(script string) (value string) {
	b.T.Helper()
	b.step(fmt.Sprintf("evaluate %.200s", script), func(ctx context.Context) error {
		params := onLoadedPage(script)
		var outcome error
		err := poll(ctx, func() error {
			value, outcome = evaluate(ctx, params)
			_, hasThrown := errors.AsType[exception](outcome)
			switch {
			case hasNotRun(outcome):
				return outcome
			case outcome == nil || hasThrown:
				return nil
			}

			// The page has gone, perhaps after it ran the script. The next may run it only if that changes nothing.
			params.ThrowOnSideEffect = new(true)
			return outcome
		})
		return cmp.Or(err, outcome)
	})
	return value
}

// hasNotRun reports whether a script has met a page that was loading, or none at all.
func hasNotRun(err error) bool {
	return err == exception(stillLoading) || err != nil && strings.Contains(err.Error(), "Cannot find")
}

// EvalInt is Eval for a script whose value is a whole number.
func (b *Tab) EvalInt(script string) (n int) {
	b.T.Helper()
	value := b.Eval(script)
	b.step("evaluate "+script, func(context.Context) (err error) {
		n, err = strconv.Atoi(value)
		return err
	})
	return n
}

func onLoadedPage(script string) runtime.EvaluateParams {
	return runtime.EvaluateParams{Expression: unlessLoading + script}
}

// evaluate makes one attempt. While the tab is on its way to another page, Chromium holds the script back for that.
func evaluate(ctx context.Context, params runtime.EvaluateParams) (string, error) {
	value, err := evaluateObject(ctx, params)
	if err != nil {
		return "", err
	}
	return textOf(value), nil
}

func evaluateObject(ctx context.Context, params runtime.EvaluateParams) (*runtime.RemoteObject, error) {
	params.AwaitPromise = new(true)
	answer, err := chromedp.Call(ctx, runtime.Evaluate, params)
	if err != nil {
		return nil, err
	}
	if answer.ExceptionDetails != nil {
		return nil, exception(textOf(answer.ExceptionDetails.Exception))
	}
	return answer.Result, nil
}

func textOf(value *runtime.RemoteObject) string {
	var text string
	switch {
	case value == nil || value.Type == "undefined":
		return "undefined"
	case value.Subtype == "null":
		return "null"
	case len(value.Value) == 0:
		return value.Description
	case json.Unmarshal(value.Value, &text) == nil:
		return text
	}
	return string(value.Value)
}

// inOwnWorld is one attempt in the driver's world, where frames and listeners work even if the page's scripts are off.
func (s *session) inOwnWorld(ctx context.Context, script string) (string, error) {
	world, err := chromedp.Call(ctx, page.CreateIsolatedWorld,
		page.CreateIsolatedWorldParams{FrameID: s.mainFrame(), WorldName: ownWorld})
	if err != nil {
		return "", err
	}
	return evaluate(ctx, runtime.EvaluateParams{Expression: script, ContextID: world.ExecutionContextID})
}
