//go:build e2e

package web

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"motcua/crypto/testdata/testenv"
	"motcua/node/scan/scantest"
)

// scriptedTab is Chromium with scripts on.
type scriptedTab struct {
	t   *testing.T
	ctx context.Context
}

func newScriptedTab(t *testing.T, more ...chromedp.ExecAllocatorOption) scriptedTab {
	exe := testenv.Program(t, "chromium")
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewExecAllocator(ctx, append(slices.Concat(chromedp.DefaultExecAllocatorOptions[:], more),
		chromedp.ExecPath(exe), chromedp.Flag("no-sandbox", os.Geteuid() == 0), chromedp.DisableGPU,
		chromedp.Flag("host-resolver-rules", "MAP office.test 127.0.0.1"), chromedp.Flag("no-proxy-server", true))...)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewContext(ctx)
	t.Cleanup(cancel)
	return scriptedTab{t, ctx}
}

func (b scriptedTab) do(steps ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	must(b.t, chromedp.Do(b.ctx, steps...))
}

// until evaluates an expression until it gives a value, on this page or a later one that has loaded.
func (b scriptedTab) until(js string) string {
	b.t.Helper()
	js = `String(document.readyState == 'complete' && (` + js + `) || '')`
	for range time.Tick(100 * time.Millisecond) {
		s, _ := chromedp.Run(b.ctx, chromedp.Evaluate[string](js))
		if s != "" {
			return s
		}
		if b.ctx.Err() != nil {
			break
		}
	}
	b.t.Fatalf("never: %s", js)
	return ""
}

func (b scriptedTab) sees(words string) {
	b.until(fmt.Sprintf("document.body.innerText.includes(%q)", words))
}

func (b scriptedTab) click(selector string) {
	b.until(fmt.Sprintf("!document.querySelector(%q).click()", selector))
}

// shot keeps a picture where MOTCUA_SHOTS names a folder.
func (b scriptedTab) shot(name string) {
	if dir := os.Getenv("MOTCUA_SHOTS"); dir != "" {
		png, err := chromedp.Run(b.ctx, chromedp.CaptureScreenshot())
		must(b.t, err, os.WriteFile(filepath.Join(dir, name+".png"), png, 0o644))
	}
}

// TestPapersInABrowser scans from folder and phone over plain HTTP, and turns pages by key beside a form.
func TestPapersInABrowser(t *testing.T) {
	b, dir := newScriptedTab(t), t.TempDir()
	p, _, desk, at := scanningDesk(t)
	p.nodes[commune].Trays.Folder.Path = dir
	base := strings.Replace(desk.base, "127.0.0.1", "office.test", 1)
	at = base + strings.Replace(at, "/en/", "/vi/", 1)
	b.do(chromedp.EmulateViewport(1366, 768), chromedp.Navigate(base+"/vi/"))
	for _, c := range desk.client.Jar.Cookies(&url.URL{Scheme: "http", Host: "127.0.0.1"}) {
		b.until(fmt.Sprintf("document.cookie = '%s; path=/'", c))
	}
	b.do(chromedp.Navigate(at+"/scan"), chromedp.SendKeys(chromedp.CSS("#f-number"), "12/TLKT"))
	stack, photo := filepath.Join(dir, "scan0001.pdf"), filepath.Join(t.TempDir(), "image.jpg")
	pages := scantest.PDF(scantest.Typed("Ban dich"), scantest.Written("Trich luc khai tu"), scantest.Written(""))
	must(t, os.WriteFile(stack, pages, 0o600), os.Chtimes(stack, time.Time{}, p.clock().Add(-time.Minute)),
		os.WriteFile(photo, scantest.Written("Chup bang dien thoai"), 0o600))
	b.click("[name=found]:enabled") // it appears by itself
	b.click("#open")
	link := b.until("document.querySelector('.qr') && document.getElementById('link').href")
	b.do(chromedp.EmulateViewport(360, 700), chromedp.Navigate(link),
		chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{photo}))
	b.sees("Đã gửi 1 trang")
	b.shot("phone")
	b.do(chromedp.EmulateViewport(1366, 768), chromedp.Navigate(at+"/scan"))
	b.sees("Trang 3: trang trắng")
	b.shot("scan")
	b.click("#f-keep")
	b.do(chromedp.SendKeys(chromedp.CSS("#f-date"), "04032020"+kb.Enter))
	b.sees("4 trang · 12/TLKT · 04/03/2020")

	const viewer = "frames.viewer.document"
	b.do(chromedp.Navigate(at), chromedp.KeyEvent(kb.ArrowRight))
	b.until(viewer + ".body.innerText.includes('trang 1/4')")
	b.shot("dossier")
	b.do(chromedp.Navigate(at+"/step#papers"), chromedp.SendKeys(chromedp.CSS("textarea"), "ro rang"))
	b.until("!document.activeElement.blur()")
	b.do(chromedp.KeyEvent(strings.Repeat(kb.ArrowRight, 3) + kb.ArrowLeft + "r"))
	b.until("(m => m.naturalWidth > m.naturalHeight)(" + viewer + ".querySelector('main img'))")
	b.until(viewer + ".body.innerText.includes('trang 2/4') && document.querySelector('textarea').value == 'ro rang'")
	b.shot("step")
}
