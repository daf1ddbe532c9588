//go:build e2e

package web

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/node/testkit/chromium"
	"motcua/node/testkit/scantest"
)

// TestPapersInABrowser scans from folder and phone over plain HTTP, and turns pages by key beside a form.
func TestPapersInABrowser(t *testing.T) {
	p, _, desk, at := scanningDesk(t)
	k, dir := desk.inChromium(chromium.LANHost), t.TempDir()
	p.nodes[commune].Trays.Folder.Path = dir
	at = strings.Replace(at, "/en/", "/vi/", 1)
	k.open(at + "/scan").focus("#f-number").Press("12/TLKT")

	stack, photo := filepath.Join(dir, "scan0001.pdf"), filepath.Join(t.TempDir(), "image.jpg")
	pages := scantest.PDF(scantest.Typed("Ban dich"), scantest.Written("Trich luc khai tu"), scantest.Written(""))
	nothingMovesUnderTheMouse(k, func() {
		must(t, os.WriteFile(stack, pages, 0o600), os.Chtimes(stack, time.Time{}, p.clock().Add(-time.Minute)),
			os.WriteFile(photo, scantest.Written("Chup bang dien thoai"), 0o600))
	})
	k.Click(chromium.CSS("[name=found]:enabled")) // it appears by itself
	k.Click(chromium.CSS("#open"))
	k.Await(`document.querySelector(".qr")`)

	k.Resize(360, 700)
	k.Open(k.EvalOn(chromium.CSS("#link"), "e.href"))
	k.Upload(chromium.CSS("#f-file"), photo)
	k.sees("Đã gửi 1 trang").Shot("phone")

	k.Resize(1366, 768)
	k.open(at + "/scan").sees("Trang 3: trang trắng").Shot("scan")
	k.Click(chromium.CSS("#f-keep"))
	k.focus("#f-date").Press("04032020\n")
	k.Sees("4 trang · 12/TLKT · 04/03/2020")

	const viewer = "frames.viewer.document"
	opensScan := func(page string) {
		k.open(page).Click(chromium.CSS("#papers [target=viewer]"))
		k.Await(`frames.viewer?.document.readyState == "complete" && frames.viewer.document.querySelector("#next")`)
	}
	opensScan(at)
	k.Press(chromium.ArrowRight)
	k.Await(viewer + ".body.innerText.includes('trang 1/4')")
	k.Shot("dossier")
	opensScan(at + "/step")
	k.focus("textarea").Press("ro rang")
	k.Eval("document.activeElement.blur()")
	k.Press(strings.Repeat(chromium.ArrowRight, 3) + chromium.ArrowLeft + "r")
	k.Await("(m => m.naturalWidth > m.naturalHeight)(" + viewer + ".querySelector('main img'))")
	k.Await(viewer + ".body.innerText.includes('trang 2/4') && document.querySelector('textarea').value == 'ro rang'")
	k.Shot("step")
}

// nothingMovesUnderTheMouse stops the page's clock at a move of the mouse, and has the scanner deliver a file.
func nothingMovesUnderTheMouse(k *keyboard, scan func()) {
	staysPut := k.StaysPut(chromium.CSS("#f-pages button"))
	k.Eval(`window.clock = Date.now, Date.now = (now => () => now)(clock()), dispatchEvent(new Event("pointermove"))`)
	k.Eval(`window.real = fetch, window.told = 0, window.fetch = (...all) => real(...all).then(async answer =>
		(told += (await answer.clone().text()).includes("scan0001"), answer))`)

	scan()
	k.Await("told >= 2")
	staysPut("while the mouse moves")
	if strings.Contains(k.Text(), "scan0001") {
		k.t.Error("the tray has changed while the mouse moves")
	}
	k.Eval("Date.now = clock")
}
