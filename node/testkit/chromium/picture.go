//go:build e2e

package chromium

import (
	"context"
	"os"
	"path/filepath"

	"github.com/chromedp/chromedp"
)

// KeepsShots reports whether MOTCUA_SHOTS names a folder for screenshots.
func KeepsShots() bool { return os.Getenv("MOTCUA_SHOTS") != "" }

// Shot keeps a picture of the whole page as NAME.png, if MOTCUA_SHOTS names a folder.
func (b *Tab) Shot(name string) {
	b.T.Helper()
	if !KeepsShots() {
		return
	}

	b.step("keep the picture "+name, func(ctx context.Context) error {
		png, err := chromedp.Run(ctx, chromedp.FullScreenshot(100))
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(os.Getenv("MOTCUA_SHOTS"), name+".png"), png, 0o644)
	})
}

// Screenshot returns what the window shows, as PNG.
func (b *Tab) Screenshot() (png []byte) {
	b.T.Helper()
	b.step("take a screenshot", func(ctx context.Context) (err error) {
		png, err = chromedp.Run(ctx, chromedp.CaptureScreenshot())
		return err
	})
	return png
}

// PDF prints the page, on the paper that its style sheet asks for.
func (b *Tab) PDF() (pdf []byte) {
	b.T.Helper()
	b.step("print", func(ctx context.Context) (err error) {
		pdf, err = chromedp.Run(ctx, chromedp.PrintToPDF(chromedp.PDFPreferCSSPageSize()))
		return err
	})
	return pdf
}
