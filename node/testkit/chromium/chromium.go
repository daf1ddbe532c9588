//go:build e2e

// Package chromium drives a real Chromium for the end-to-end tests. No other package starts one, or imports chromedp.
//
// A test never has to sleep or repeat a step. A click waits until its target stands still and is on top. A check waits
// until it holds. Whatever does not happen within two minutes ends the test, with the page's address and text.
//
// The driver's own scripts run in an isolated world, so it works the same while a page's scripts are off.
package chromium

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"motcua/crypto/testenv"
)

// patience is how long the start and each step may take.
const patience = 2 * time.Minute

// LANHost stands for a name in an office's network, and leads to 127.0.0.1. Browsers trust that address as they trust
// HTTPS, and send other headers to a name.
const LANHost = "office.test"

// hostRules resolve only the loopback. Like Safari, this browser finds no name below localhost.
const hostRules = "MAP " + LANHost + " 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.*"

// unusedFeatures take processor time, or hold input back, and change nothing in a page.
var unusedFeatures = []string{
	"AutofillServerCommunication", "MediaRouter", "OptimizationHints", "PaintHolding", "Translate",
	"PreloadTopChromeWebUI", "InitialWebUI", "WebUIReloadButton", "WebUIOmniboxPopup", "WebUIOmniboxAimPopup",
	"SpareRendererForSitePerProcess",
}

// An Option changes how Chromium is started.
type Option = chromedp.ExecAllocatorOption

// Home gives Chromium a home folder. It trusts the authorities in that folder's .pki/nssdb.
func Home(dir string) Option { return chromedp.Env("HOME=" + dir) }

// TrustKey accepts a server's certificate by the SHA-256 of its public key, in base64.
func TrustKey(digest string) Option {
	return chromedp.Flag("ignore-certificate-errors-spki-list", digest)
}

// Camera gives Chromium a camera that shows a film in the format Y4M. Pages may use it without asking.
func Camera(film string) Option {
	return func(a *chromedp.ExecAllocator) {
		chromedp.Flag("use-fake-device-for-media-stream", true)(a)
		chromedp.Flag("use-fake-ui-for-media-stream", true)(a)
		chromedp.Flag("use-file-for-fake-video-capture", film)(a)
	}
}

// Start starts a Chromium that ends with the test, and returns its tab. Scripts are on.
func Start(t testing.TB, more ...Option) *Tab {
	t.Helper()
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(testenv.Program(t, "chromium")),
		chromedp.Flag("no-sandbox", os.Geteuid() == 0),
		chromedp.Flag("host-resolver-rules", hostRules),
		chromedp.Flag("no-proxy-server", true),
		chromedp.Flag("disable-quic", true),
		chromedp.Flag("disable-component-update", true),
		chromedp.Flag("disable-component-extensions-with-background-pages", true),
		chromedp.Flag("disable-features", strings.Join(unusedFeatures, ",")),
		chromedp.Flag("allow-pre-commit-input", true),
		chromedp.Flag("force-prefers-reduced-motion", true),
		chromedp.Flag("disable-smooth-scrolling", true),
		chromedp.Flag("disable-software-rasterizer", true),
		chromedp.DisableGPU,
	)

	// The test's cleanups close the tabs first, and then Chromium.
	ctx, stop := chromedp.NewExecAllocator(context.WithoutCancel(t.Context()), append(options, more...)...)
	t.Cleanup(stop)
	return newTab(t, ctx)
}
