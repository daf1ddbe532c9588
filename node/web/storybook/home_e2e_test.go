//go:build e2e

package storybook_test

import (
	"testing"

	"motcua/node/testkit/chromium"
)

// TestTheFullestHomePageFitsThreeScreens has what other features add to the page: two needs, and the figures.
func TestTheFullestHomePageFitsThreeScreens(t *testing.T) {
	base, b := serve(t, render(t)), chromium.Start(t)
	b.Resize(360, 680)
	for _, name := range []string{"vi-home-full", "en-home-full"} {
		b.Open(base + "/" + name)
		high := b.EvalInt(`document.documentElement.scrollHeight`)
		if t.Logf("%s: %d px", name, high); high < 2*680 || high > 3*680 {
			t.Errorf("%s: %d px, want two to three screens of 680", name, high)
		}
	}
}
