//go:build e2e

package web

import (
	"strings"
	"testing"

	"motcua/node/testkit/chromium"
)

// TestAnswersAreCopiedByOneKey pastes what the script has copied, over plain HTTP as in an office.
func TestAnswersAreCopiedByOneKey(t *testing.T) {
	p, n := officialProvince(t)
	hai := n.registered(t, "hai.nguyen").opensForm(birthAlone)
	hai.fill("/form", p.sampleOf(birthAlone, "")...).fill("/papers", "continue", "true").fill("/submit")
	p.carry()
	desk := n.officer(t, "xa").get("/vi/desk/submissions/" + strings.TrimPrefix(hai.path, "/vi/submissions/"))
	at := "/vi/desk/dossiers/" + desk.fill("/accept").first(`/desk/dossiers/(\w+)`)
	desk.get(at+"/register").sees("Người mẹ", "bằng chữ", "Nơi cư trú – Tỉnh, thành phố").omits("Ở nước ngoài")

	k := desk.inChromium(chromium.LANHost)
	k.Resize(1366, 1400)
	k.open(at + "/register").focus("[data-copies] button")
	k.Eval(`addEventListener("copy", () => window.copied = (window.copied || "") + getSelection() + "|")`)
	k.press("\n").Await(`document.querySelectorAll(".copied").length == 1`)
	k.press("\n").Await(`document.querySelectorAll(".copied").length == 2`)

	const firstTwo = `[...document.querySelectorAll("dd > span")].slice(0, 2).map((v) => v.textContent + "|").join("")`
	if got, want := k.Eval("window.copied"), k.Eval(firstTwo); got != want {
		t.Errorf("copied %q, want %q", got, want)
	}
	k.Shot("entry")
}
