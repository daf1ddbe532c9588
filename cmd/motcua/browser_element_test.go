//go:build e2e

package main

import (
	"context"
	"fmt"
	"time"

	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// onElement is an action on the element of a selector. It asks the page for the element. The selectors of chromedp
// search its own copy of the document, which it lacks for a page that came from the back/forward cache.
func onElement(sel chromedp.CSS, do func(context.Context, runtime.RemoteObjectID) error) browserAction {
	return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		query := fmt.Sprintf("document.querySelector(%q)", sel)
		element, err := chromedp.Run(ctx, chromedp.Evaluate[*runtime.RemoteObject](query))
		if err != nil {
			return fmt.Errorf("find %s: %w", sel, err)
		}
		return do(ctx, element.ObjectID)
	})
}

type browserAction = chromedp.Action[chromedp.Void]

// clickOn waits until an element is shown, and clicks its centre.
func clickOn(sel chromedp.CSS) browserAction {
	return onElement(sel, func(ctx context.Context, id runtime.RemoteObjectID) error {
		for {
			x, y, err := scrollTo(ctx, id)
			if err == nil {
				return chromedp.Do(ctx, chromedp.MouseClickXY(x, y))
			}

			select {
			case <-ctx.Done():
				return fmt.Errorf("the element is not shown: %w", err)
			case <-time.After(50 * time.Millisecond):
			}
		}
	})
}

// scrollTo brings an element into view, and returns the centre of its first box.
func scrollTo(ctx context.Context, id runtime.RemoteObjectID) (x, y float64, err error) {
	_, err = chromedp.Call(ctx, dom.ScrollIntoViewIfNeeded, dom.ScrollIntoViewIfNeededParams{ObjectID: id})
	if err != nil {
		return 0, 0, err
	}

	boxes, err := chromedp.Call(ctx, dom.GetContentQuads, dom.GetContentQuadsParams{ObjectID: id})
	if err != nil {
		return 0, 0, err
	}
	if len(boxes.Quads) == 0 {
		return 0, 0, chromedp.ErrInvalidDimensions
	}

	corners := boxes.Quads[0] // x and y of each, clockwise
	return (corners[0] + corners[4]) / 2, (corners[1] + corners[5]) / 2, nil
}

// typeInto focuses a field, and presses a key for each character.
func typeInto(sel chromedp.CSS, text string) browserAction {
	return onElement(sel, func(ctx context.Context, id runtime.RemoteObjectID) error {
		if _, err := chromedp.Call(ctx, dom.Focus, dom.FocusParams{ObjectID: id}); err != nil {
			return err
		}
		return chromedp.Do(ctx, chromedp.KeyEvent(text))
	})
}

// pickFile chooses the file of a file field.
func pickFile(sel chromedp.CSS, path string) browserAction {
	return onElement(sel, func(ctx context.Context, id runtime.RemoteObjectID) error {
		_, err := chromedp.Call(ctx, dom.SetFileInputFiles, dom.SetFileInputFilesParams{ObjectID: id, Files: []string{path}})
		return err
	})
}
