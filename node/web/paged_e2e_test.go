//go:build e2e

package web

import (
	"fmt"
	"strings"
	"testing"
)

// heightToButtons is how far down the buttons of a form end, in pixels.
func (h *handset) heightToButtons(path string) int {
	h.t.Helper()
	const bottom = `Math.round(document.querySelector("main form .do").getBoundingClientRect().bottom + scrollY)`
	return h.open(path).EvalInt(bottom)
}

func TestPagesFitTwoScreensOfAPhone(t *testing.T) {
	const twoScreens = 2 * 800
	p, n := officialProvince(t)
	hai := n.registered(t, "hai")
	h := n.handset(t)
	h.open("/vi/sign-in").signIn("hai")
	h.SetScripts(false)
	var birth string
	for _, code := range []string{businessCode, "2.000986"} {
		draft, _, _ := strings.Cut(hai.opensPages(code).path, "/questions/")
		var heights []int
		for strings.Contains(hai.path, "/questions/") {
			at := hai.path
			height := h.heightToButtons(at)
			hai.answersPage(p.sampleOf(code, ""))
			height = max(height, h.heightToButtons(at))
			if height > twoScreens {
				t.Errorf("%s: %s is %d px high, want at most %d", code, at, height, twoScreens)
			}
			heights = append(heights, height)
		}
		t.Logf("%s: %d px on one page, %v page by page", code, h.heightToButtons(draft+"/form"), heights)
		birth = draft
	}
	for i, page := range []string{"/questions/8", "/check"} {
		h.open(birth + page).shot(fmt.Sprint("paged-", i))
		h.meetsBar()
	}
}

func TestPagesShowOneRowOfAHighTable(t *testing.T) {
	p, n := officialProvince(t)
	hai := n.registered(t, "hai").opensPages(businessCode)
	for !hai.hasControl("members.1.name") {
		hai.answersPage(p.sampleOf(businessCode, ""))
	}
	h := n.handset(t)
	h.open("/vi/sign-in").signIn("hai")
	h.SetScripts(true)
	shows := func(want string) {
		t.Helper()
		const rows = `[...document.querySelectorAll(".q-row [name$=name]")].map(e => e.checkVisibility()).join()`
		if got := h.eval(rows); got != want {
			t.Errorf("open rows = %s, want %s", got, want)
		}
	}
	h.open(hai.path).shot("paged-rows")
	shows("true,false")
	h.touch("[name=_add]", "")
	shows("true,false,true")
	hai.fill(hai.path, "members.1.name", "Võ Mai").says("Có nội dung cần sửa")
	if !strings.Contains(hai.body, " open><summary>Võ Mai") {
		t.Error("the row that lacks answers is not open")
	}
}
