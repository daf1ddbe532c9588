//go:build e2e

package web

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// TestAnswersAreCopiedByOneKey pastes what the script has copied, over plain HTTP as in an office.
func TestAnswersAreCopiedByOneKey(t *testing.T) {
	b := newScriptedTab(t)
	p, n := officialProvince(t)
	hai := n.registered(t, "hai.nguyen").opensForm(birthAlone)
	hai.fill("/form", p.sampleOf(birthAlone, "")...).fill("/papers", "continue", "true").fill("/submit")
	p.carry()
	desk := n.officer(t, "xa").get("/vi/desk/submissions/" + strings.TrimPrefix(hai.path, "/vi/submissions/"))
	at := "/vi/desk/dossiers/" + desk.fill("/accept").first(`/desk/dossiers/(\w+)`)
	desk.get(at+"/register").sees("Người mẹ", "bằng chữ", "Nơi cư trú – Tỉnh, thành phố").omits("Ở nước ngoài")
	base := strings.Replace(desk.base, "127.0.0.1", "office.test", 1)
	b.do(chromedp.EmulateViewport(1366, 1400), chromedp.Navigate(base+"/vi/"))
	for _, c := range desk.client.Jar.Cookies(&url.URL{Scheme: "http", Host: "127.0.0.1"}) {
		b.until(fmt.Sprintf("document.cookie = '%s; path=/'", c))
	}
	b.do(chromedp.Navigate(base + at + "/register"))
	b.until(`!document.querySelector("[data-copies] button").hidden`)
	b.until(`!addEventListener("copy", () => window.copied = (window.copied || "") + getSelection() + "|")`)
	b.until(`!document.querySelector("[data-copies] button").focus()`)
	const firstTwo = `[...document.querySelectorAll("dd > span")].slice(0, 2).map((v) => v.textContent + "|").join("")`
	b.do(chromedp.KeyEvent("\r"))
	b.until(`document.querySelectorAll(".copied").length == 1`)
	b.do(chromedp.KeyEvent("\r"))
	b.until(`document.querySelectorAll(".copied").length == 2`)
	if got, want := b.until("window.copied"), b.until(firstTwo); got != want {
		t.Errorf("copied %q, want %q", got, want)
	}
	b.shot("entry")
}
