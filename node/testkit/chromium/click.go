//go:build e2e

package chromium

import (
	"context"
	_ "embed"
	"errors"
	"fmt"

	"github.com/chromedp/chromedp"
)

//go:embed aim.js
var aim string

// clickBinding is the function by which aim.js reports that its target has got the click.
const clickBinding = "gotClick"

// Click scrolls to an element, waits until it is enabled, stands still and is on top, and clicks it with the mouse.
// A click that misses all the same reaches nothing else, and is repeated. The element gets exactly one.
// If the click starts a navigation, later steps see the next page. For one that a script starts later, use Navigates.
func (b *Tab) Click(e Element) {
	b.T.Helper()
	b.step("click "+e.Name, func(ctx context.Context) error {
		before := b.clicks.Load()
		return poll(ctx, func() error {
			err := b.clickOnce(ctx, e)
			if b.clicks.Load() > before {
				return nil
			}
			if err == nil {
				return errors.New("it moves away from the mouse")
			}
			return err
		})
	})
}

// clickOnce makes one attempt. When it returns, the page's report of the click has arrived, if there is one.
func (s *session) clickOnce(ctx context.Context, e Element) error {
	point, err := s.inOwnWorld(ctx, fmt.Sprintf("%s%s(%s)(() => %s)", unlessLoading, unlessBusy, aim, e.Find))
	if err != nil {
		return err
	}
	var x, y float64
	if _, err := fmt.Sscan(point, &x, &y); err != nil {
		return fmt.Errorf("read the point %q: %w", point, err)
	}

	err = chromedp.Do(ctx, chromedp.MouseClickXY(x, y))
	return errors.Join(err, s.afterInput(ctx))
}
